/* What the words of a JSON-LD document mean where they stand (JSON-LD 1.1, 3.1 and 4.1): by
 * contexts in the document itself, by those that node/formats/dsp/vocabulary.h knows, and by others
 * that the scratch can find. None is fetched; a word that only such a one can explain is said to be
 * one.
 */
#ifndef FC_NODE_FORMATS_DSP_SCOPE_H
#define FC_NODE_FORMATS_DSP_SCOPE_H

#include "node/formats/dsp/scratch.h"
#include "store/json/json.h"

struct fc_dsp_scope; /* NULL: no context at all */

/* The scope of an object within `outer` that has this "@context". NULL as well when out of memory,
 * which the scratch remembers. */
const struct fc_dsp_scope *fc_dsp_scope_add(struct fc_dsp_scratch *scratch,
                                            const struct fc_dsp_scope *outer,
                                            const struct fc_json_value *context);
/* The same for a node whose type has a context of its own, and the scope for nodes within that one.
 */
const struct fc_dsp_scope *fc_dsp_scope_typed(struct fc_dsp_scratch *scratch,
                                              const struct fc_dsp_scope *outer,
                                              const struct fc_json_value *context);
const struct fc_dsp_scope *fc_dsp_scope_untyped(const struct fc_dsp_scope *scope);
/* The same scope within a policy: there ODRL's words need no context. */
const struct fc_dsp_scope *fc_dsp_scope_policy(struct fc_dsp_scratch *scratch,
                                               const struct fc_dsp_scope *outer);

enum fc_dsp_use {
    FC_DSP_USE_NAME, /* a node's own identifier: only what the document says of it counts */
    FC_DSP_USE_ID,   /* a reference to one */
    FC_DSP_USE_WORD, /* a property, a type, a term */
};
/* A text in full: an IRI, a keyword, a blank node ("_:x"), or the text itself where it is no more
 * than that. NULL: it means nothing; or, with `*strange` set to an address, what the context there
 * says, which is not known here. */
const char *fc_dsp_scope_expand(struct fc_dsp_scratch *scratch, const struct fc_dsp_scope *scope,
                                const char *text, enum fc_dsp_use use, const char **strange);

/* The name of a member. */
struct fc_dsp_term {
    const char *iri;      /* or a keyword; NULL: it means nothing */
    const char *strange;  /* as above */
    const char *type;     /* "@id", "@vocab", a datatype's IRI; NULL: its texts are texts */
    const char *language; /* of its texts; NULL: none */
    bool list, languages; /* @container */
    bool defined;         /* by a context, or with a prefix */
    bool odd;             /* its definition says more than is understood here */
    const struct fc_json_value *context; /* for what stands in it; NULL: no other */
};
struct fc_dsp_term fc_dsp_scope_term(struct fc_dsp_scratch *scratch,
                                     const struct fc_dsp_scope *scope, const char *name);

#endif
