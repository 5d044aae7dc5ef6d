/* JSON-LD active context (JSON-LD 1.1, 3.1 and 4.1). Terms are resolved with embedded contexts,
 * those in node/formats/dsp/vocabulary.h, and those available through the scratch. Nothing is
 * fetched: a term that only an unknown context could define is reported as such. */
#ifndef FC_NODE_FORMATS_DSP_SCOPE_H
#define FC_NODE_FORMATS_DSP_SCOPE_H

#include "node/formats/dsp/scratch.h"
#include "store/json/json.h"

struct fc_dsp_scope; /* NULL: no context at all */

/* The scope of an object inside `outer` that has this "@context". Also NULL when out of memory,
 * which the scratch records. */
const struct fc_dsp_scope *fc_dsp_scope_add(struct fc_dsp_scratch *scratch,
                                            const struct fc_dsp_scope *outer,
                                            const struct fc_json_value *context);
/* Likewise for a node with a type-scoped context; and the scope for the nodes nested in it. */
const struct fc_dsp_scope *fc_dsp_scope_typed(struct fc_dsp_scratch *scratch,
                                              const struct fc_dsp_scope *outer,
                                              const struct fc_json_value *context);
const struct fc_dsp_scope *fc_dsp_scope_untyped(const struct fc_dsp_scope *scope);
/* The same scope inside a policy, where ODRL terms need no context. */
const struct fc_dsp_scope *fc_dsp_scope_policy(struct fc_dsp_scratch *scratch,
                                               const struct fc_dsp_scope *outer);

enum fc_dsp_use {
    FC_DSP_USE_NAME, /* a node's own identifier: only the document's definitions apply */
    FC_DSP_USE_ID,   /* a reference to a node */
    FC_DSP_USE_WORD, /* a property, type or term */
};
/* Expands a string to an IRI, a keyword or a blank node ("_:x"), or else returns it unchanged.
 * NULL: it is undefined or, if `*strange` is set, depends on the unknown context at that URL. */
const char *fc_dsp_scope_expand(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                                const char *text, enum fc_dsp_use use, const char **strange);

/* The definition of a member name. */
struct fc_dsp_term {
    const char *iri;      /* or a keyword; NULL: undefined */
    const char *strange;  /* as above */
    const char *type;     /* "@id", "@vocab" or a datatype IRI; NULL: plain strings */
    const char *language; /* default for its strings; NULL: none */
    bool list, languages; /* @container */
    bool defined;         /* by a context, or through a prefix */
    bool odd;             /* its definition uses unsupported features */
    const struct fc_json_value *context; /* property-scoped context, or NULL */
};
struct fc_dsp_term fc_dsp_scope_term(struct fc_dsp_scratch *scratch,
                                     const struct fc_dsp_scope *scope, const char *name);

#endif
