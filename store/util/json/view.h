/* Zero-copy JSON tree: names and strings are spans of the input unless they have escapes, and every
 * value records its position. For bulk input; store/util/json/json.h wraps it for small files.
 *
 * Strict (RFC 8259, RFC 7493): UTF-8, no duplicate names, no lone surrogates. Numbers of any size
 * are kept as written. */
#ifndef FC_STORE_UTIL_JSON_VIEW_H
#define FC_STORE_UTIL_JSON_VIEW_H

#include "store/util/arena.h"
#include "store/util/json/json.h"

enum { FC_JSON_VIEW_DEPTH_MAX = 128 }; /* nesting of arrays and objects */

struct fc_json_view {
    const struct fc_json_view *next; /* the next item or member */
    const uint8_t *at;               /* its first byte in the text */
    struct fc_span name;             /* of a member */
    uint32_t hash;                   /* of the name, from fc_json_view_hash */
    enum fc_json_kind kind;
    union {
        struct fc_span text; /* of a string; of a number, as written */
        bool truth;
        struct {
            const struct fc_json_view *first; /* item or member */
            uint32_t count;
            uint32_t source_len; /* its bytes from `at`; set only by store/util/json/view_load.h */
            /* For store/util/json/json.h: the items, or many members in the order of hashes. */
            const struct fc_json_view **index;
        };
    };
};

/* Parses the object or array at the start of the text; the view lives as long as the text and the
 * arena. `*used`: where it ends, including trailing white space; NULL: nothing may follow it.
 * FC_E_JSON with the fault; FC_E_BOUND with the fault, or without one if the arena is full;
 * FC_E_NOMEM. `fault` may be NULL. */
FC_MUST_USE enum fc_err fc_json_view_read(struct fc_arena *arena, struct fc_span text, size_t *used,
                                          const struct fc_json_view **value,
                                          struct fc_error *fault);
/* The same for a value in a text that was already validated as UTF-8. */
FC_MUST_USE enum fc_err fc_json_view_next(struct fc_arena *arena, struct fc_span text, size_t *used,
                                          const struct fc_json_view **value,
                                          struct fc_error *fault);
/* Appends the value on one line, numbers as they are written. */
void fc_json_view_write(const struct fc_json_view *value, struct fc_buf *out);
/* The 1-based line and column of a position in a text; 0: it is outside the text. */
void fc_json_view_place(struct fc_span text, const uint8_t *at, unsigned *line, unsigned *column);

/* Finds a member by name; NULL: there is none, or the value is not an object. */
const struct fc_json_view *fc_json_view_get(const struct fc_json_view *object, const char *name);
bool fc_json_view_is(const struct fc_json_view *value, const char *text); /* equals this string */
double fc_json_view_real(const struct fc_json_view *number);              /* the nearest double */
uint32_t fc_json_view_hash(struct fc_span name);

#endif
