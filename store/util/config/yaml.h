/* YAML parser for configuration and scenario files: one document, as a tree of maps, lists and
 * scalars with their positions. Duplicate keys are errors, and limits are checked before memory is
 * allocated. */
#ifndef FC_STORE_UTIL_CONFIG_YAML_H
#define FC_STORE_UTIL_CONFIG_YAML_H

#include "store/util/bytes.h"

enum {
    FC_YAML_DEPTH_MAX = 8,
    FC_YAML_NODES_MAX = 65536,
    FC_YAML_KEYS_MAX = 64, /* in one map */
};

enum fc_yaml_kind { FC_YAML_SCALAR, FC_YAML_LIST, FC_YAML_MAP };

struct fc_yaml_node {
    enum fc_yaml_kind kind;
    uint32_t line, column;      /* from 1 */
    bool quoted;                /* a quoted or block scalar */
    bool alias;                 /* shares its memory with the anchored node */
    char *text;                 /* of a scalar; UTF-8 without NUL characters */
    uint32_t count;             /* of a list or a map */
    struct fc_yaml_node *keys;  /* of a map: scalars */
    struct fc_yaml_node *nodes; /* values of a map, items of a list */
};

struct fc_yaml_fault {
    uint32_t line, column; /* where the parser stopped, from 1; 0 for the text as a whole */
    uint32_t cause_line;   /* the line to correct: an unclosed quote is noticed only later */
    char text[200];
};

/* Parses `text` into a tree, which the caller frees with fc_yaml_finish. Rejects anchors, aliases
 * and tags. An empty document is an empty map. Fails with FC_E_FORMAT, FC_E_BOUND or FC_E_NOMEM;
 * `root` is then empty. */
enum fc_err fc_yaml_parse(struct fc_span text, size_t bytes_max, struct fc_yaml_node *root,
                          struct fc_yaml_fault *error);

/* Like fc_yaml_parse, but accepts aliases, and ignores tags and empty documents after the first. An
 * alias shares the anchored node's children, which count towards the limits only once. A small text
 * can therefore stand for a huge tree, so do not walk all of it. */
enum fc_err fc_yaml_parse_lenient(struct fc_span text, struct fc_yaml_node *root,
                                  struct fc_yaml_fault *error);
void fc_yaml_finish(struct fc_yaml_node *root);

/* The value of a key; NULL if the key is missing or `map` is not a map. */
const struct fc_yaml_node *fc_yaml_find(const struct fc_yaml_node *map, const char *key);

/* Whether a node is `~`, `null` or empty, without quotes. */
bool fc_yaml_is_null(const struct fc_yaml_node *node);

/* Copies user input for a message: control characters and invalid UTF-8 become '?', and a text
 * that does not fit ends in "...". */
void fc_yaml_show(const char *text, char *out, size_t out_bytes);

#endif
