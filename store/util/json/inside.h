/* Functions shared by the files that read and write JSON. */
#ifndef FC_STORE_UTIL_JSON_INSIDE_H
#define FC_STORE_UTIL_JSON_INSIDE_H

#include "store/util/json/parser.h"
#include "store/util/json/view.h"

/* Appends a value on one line without spaces. FC_E_JSON when the bytes are none; FC_E_NOMEM. */
enum fc_err fc_json_compact(struct fc_span bytes, struct fc_buf *out);
/* The same over many lines, for people. */
enum fc_err fc_json_indent(struct fc_span bytes, struct fc_buf *out);

enum { FC_JSON_VALUE_DEPTH_MAX = 2048 }; /* nesting of a value of json.h, which counts scalars */

enum fc_json_tree {
    FC_JSON_TREE_IN_PLACE, /* view.h: the text is not changed */
    /* For the other two the parser reads a copy of the text, in which strings get their NUL. */
    FC_JSON_TREE_DOCUMENT, /* view_load.h */
    /* json.h: strings are checked for UTF-8 and U+0000, arrays get an index, and a scalar counts as
     * a level of nesting. A NUL must follow the copy. */
    FC_JSON_TREE_VALUE,
};
enum fc_json_duplicates {
    FC_JSON_REFUSE,
    FC_JSON_KEEP_FIRST,
    FC_JSON_KEEP_LAST, /* in the place of the first */
};
struct fc_json_loader {
    struct fc_json_parser parser;
    enum fc_json_tree tree;
    enum fc_json_duplicates duplicates;
    unsigned depth_max;
    size_t values_max;
    /* Results. */
    size_t values;
    const struct fc_json_view *last_duplicate; /* the latest member with a repeated name, or NULL */
    bool has_oversized; /* a value was refused for a number of store/util/json/numbers.h */
};
/* Reads one value of any kind into `top` and the parser's arena. On failure the parser's error is
 * FC_E_JSON, FC_E_BOUND or FC_E_NOMEM. */
bool fc_json_loader_read(struct fc_json_loader *loader, struct fc_json_view *top);
/* A value of json.h is a view; the separate type keeps the two sets of functions apart. */
static inline const struct fc_json_view *fc_json_value_view(const struct fc_json_value *value)
{
    return (const void *)value;
}

/* Reads one array or object into the parser's arena. Returns NULL and sets the parser's error,
 * which is FC_E_BOUND also for nesting deeper than FC_JSON_VIEW_DEPTH_MAX. */
const struct fc_json_view *fc_json_view_build(struct fc_json_parser *parser);
/* The length, without trailing white space, of an array or object that certainly passes
 * fc_strict_check and contains nothing `unwanted` (enum fc_json_seen); otherwise 0. FC_E_NOMEM. */
enum fc_err fc_json_regular_len(struct fc_span text, unsigned unwanted, size_t *len);

#endif
