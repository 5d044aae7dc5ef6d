/* Expanded form of a document's subject: the tree that JSON-LD expansion produces (JSON-LD 1.1 API,
 * 5.1), with referenced nodes embedded. Offers, distributions and the rest of a dataset are read
 * only from this tree, so any RDF reader could replace fc_dsp_meaning_read. */
#ifndef FC_NODE_FORMATS_DSP_MEANING_H
#define FC_NODE_FORMATS_DSP_MEANING_H

#include "node/formats/dsp/scratch.h"
#include "node/formats/input/statement.h"

enum {
    FC_DSP_VALUES_MAX = 16384,   /* per tree */
    FC_DSP_PROPERTIES_MAX = 512, /* per node */
    FC_DSP_NESTING_MAX = 24,
};
enum fc_dsp_kind { FC_DSP_LITERAL, FC_DSP_NODE, FC_DSP_LIST };

struct fc_dsp_value {
    struct fc_dsp_value *next; /* sibling */
    enum fc_dsp_kind kind;
    /* Message about the part that is not understood, or NULL. */
    const char *unknown;
    /* Literals: `text` for a string, else `raw` JSON (a number, a boolean, or any "@json" value).
     */
    const char *text, *raw;
    const char *type, *language; /* NULL: none */
    /* Nodes: an IRI or another string; NULL if it has no identifier outside the document. */
    const char *id;
    const char *uid; /* likewise, from odrl:uid (node/formats/dsp/upstream.h); else NULL */
    bool apart;      /* a top-level node, which others may refer to as well */
    struct fc_dsp_value *types; /* nodes */
    struct fc_dsp_property *properties;
    const struct fc_json_value *source; /* the JSON it was read from */
    /* list elements */
    struct fc_dsp_value *items;
};
struct fc_dsp_property {
    struct fc_dsp_property *next;
    const char *name;  /* its IRI; NULL: unknown, only `local` is available */
    const char *local; /* the name without its namespace */
    bool many;         /* written as an array, even with one element */
    struct fc_dsp_value *values;
};

/* `node` belongs to the statement; the tree borrows from both and from the scratch. NULL when out
 * of memory, which the scratch records. */
const struct fc_dsp_value *fc_dsp_meaning_read(struct fc_dsp_scratch *scratch,
                                               const struct fc_statement *statement,
                                               const struct fc_json_value *node);

/* The values of a property, matched by local name because namespaces vary; NULL: none. */
const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local);
/* Whether a word is in a NULL-terminated list. */
bool fc_dsp_is_any(const char *word, const char *const *list);
/* The only value; NULL if there are none or several. */
const struct fc_dsp_value *fc_dsp_only(const struct fc_dsp_value *values);
size_t fc_dsp_count(const struct fc_dsp_value *values);
/* The identifier of a node or the string of a literal, or NULL. */
const char *fc_dsp_name(const struct fc_dsp_value *value);
/* Whether a node has only an identifier. */
bool fc_dsp_is_reference(const struct fc_dsp_value *value);
/* Total bytes of the names and strings in the values, including nested ones. */
size_t fc_dsp_weight(const struct fc_dsp_value *values);
/* Upper limit on the JSON nesting depth of a value. */
unsigned fc_dsp_levels(const struct fc_dsp_value *value);

#endif
