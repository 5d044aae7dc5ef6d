/* A node and the nodes it refers to, as a tree without cycles that can be written as nested JSON.
 * node/formats/dsp/frame.h builds it from an entry's statements. */
#ifndef FC_NODE_FORMATS_DSP_TREE_H
#define FC_NODE_FORMATS_DSP_TREE_H

#include "store/model/document/statements.h"
#include "store/util/arena.h"
#include "store/util/crypto.h"

enum fc_dsp_kind { FC_DSP_LITERAL, FC_DSP_NODE, FC_DSP_LIST };

/* A literal, a node or an ordered list. Only the members for its kind are set. */
struct fc_dsp_value {
    struct fc_dsp_value *next; /* the next value of the same property or list */
    enum fc_dsp_kind kind;
    /* NULL normally. If this value or one below it could not be represented faithfully, because of
     * an undefined term or a limit, this message says why. */
    const char *unknown;
    /* Literals: `text` for a string, else `raw` JSON (a number, a boolean or a JSON literal). */
    const char *text, *raw;
    const char *type, *language; /* either may be NULL */
    /* Nodes: an IRI or another string; NULL if it has no identifier outside the document. */
    const char *id;
    /* The odrl:uid, which is the node's id at the connector that it was harvested from, or NULL. */
    const char *uid;
    struct fc_dsp_value *types; /* a list of references to its classes */
    struct fc_dsp_property *properties;
    const struct fc_stmt_node *source; /* its node in the document; NULL for a reference */
    /* Lists. */
    struct fc_dsp_value *items;
};

struct fc_dsp_property {
    struct fc_dsp_property *next;
    const char *name;  /* its IRI, or NULL if no context defines it */
    const char *local; /* the name without its namespace */
    struct fc_dsp_value *values;
};

/* Returns the list of a property's values, or NULL. The property is matched by its local name,
 * because namespaces vary. `node` may be NULL. */
const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local);

/* Whether a word is in a NULL-terminated list. */
bool fc_dsp_is_any(const char *word, const char *const *list);

/* Whether the property with this local name links to policies. */
bool fc_dsp_is_policy(const char *local);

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
unsigned fc_dsp_nesting_depth(const struct fc_dsp_value *value);

/* A hash of what a value states. Order counts only inside lists. */
struct fc_hash fc_dsp_digest(const struct fc_dsp_value *value);

#endif
