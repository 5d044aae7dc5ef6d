/* What a document states about the node it is about, every word in full: the tree that expanding
 * JSON-LD gives (JSON-LD 1.1 API, 5.1), with the nodes that it leads to in their places. Offers,
 * distributions and the rest of a dataset are read from here and nowhere else, so whatever reads
 * documents into statements can stand in for fc_dsp_meaning_read. */
#ifndef FC_NODE_FORMATS_DSP_MEANING_H
#define FC_NODE_FORMATS_DSP_MEANING_H

#include "node/formats/dsp/scratch.h"
#include "node/formats/input/statement.h"

enum {
    FC_DSP_VALUES_MAX = 16384,   /* in one tree */
    FC_DSP_PROPERTIES_MAX = 512, /* of one node */
    FC_DSP_NESTING_MAX = 24,
};
enum fc_dsp_kind { FC_DSP_LITERAL, FC_DSP_NODE, FC_DSP_LIST };

struct fc_dsp_value {
    struct fc_dsp_value *next; /* beside it */
    enum fc_dsp_kind kind;
    /* A sentence: what is in it that cannot be understood here; NULL: nothing. */
    const char *unknown;
    /* of a literal: a text; else what it is in JSON: a number, a truth value, any with "@json" */
    const char *text, *raw;
    const char *type, *language; /* NULL: none */
    /* of a node: an IRI, or a text that is none; NULL: it has no identifier that counts outside */
    const char *id;
    const char
        *uid;   /* the same where it is said as odrl:uid (node/formats/dsp/upstream.h); else NULL */
    bool apart; /* it stands by itself in the document, and others can refer to it as well */
    struct fc_dsp_value *types; /* nodes */
    struct fc_dsp_property *properties;
    const struct fc_json_value *source; /* what it was read from */
    /* of a list */
    struct fc_dsp_value *items;
};
struct fc_dsp_property {
    struct fc_dsp_property *next;
    const char *name;  /* its IRI; NULL: it is not known here, and `local` all there is */
    const char *local; /* what remains of the name without its namespace */
    bool many;         /* the document has a list of them, if only of one */
    struct fc_dsp_value *values;
};

/* `node` is one of the statement's; the tree borrows from both and from the scratch. NULL when out
 * of memory, which the scratch remembers. */
const struct fc_dsp_value *fc_dsp_meaning_read(struct fc_dsp_scratch *scratch,
                                               const struct fc_statement *statement,
                                               const struct fc_json_value *node);

/* The values of a property by its local name, as vocabularies drift; NULL: none. */
const struct fc_dsp_value *fc_dsp_values(const struct fc_dsp_value *node, const char *local);
/* Whether a word is one of a list that ends with NULL. */
bool fc_dsp_is_any(const char *word, const char *const *list);
/* The only value; NULL: there is none, or there are several. */
const struct fc_dsp_value *fc_dsp_only(const struct fc_dsp_value *values);
size_t fc_dsp_count(const struct fc_dsp_value *values);
/* The identifier of a node, or the text of a literal; NULL. */
const char *fc_dsp_name(const struct fc_dsp_value *value);
/* A node of which no more is said than its identifier. */
bool fc_dsp_is_reference(const struct fc_dsp_value *value);
/* How many bytes of names and texts there are in values, all that is within them counted. */
size_t fc_dsp_weight(const struct fc_dsp_value *values);
/* How many levels of JSON a value needs at most. */
unsigned fc_dsp_levels(const struct fc_dsp_value *value);

#endif
