/* Built-in JSON-LD contexts, looked up by URL and never downloaded: those of ODRL, the
 * Dataspace Protocol, its connectors, and credentials. */
#ifndef FC_NODE_FORMATS_DSP_VOCABULARY_H
#define FC_NODE_FORMATS_DSP_VOCABULARY_H

#include "store/base/bytes.h"

#define FC_ODRL "http://www.w3.org/ns/odrl/2/"
#define FC_EDC  "https://w3id.org/edc/v0.0.1/ns/"

struct fc_dsp_word {
    const char *ns, *local; /* its IRI in two parts; or a keyword: "", "@id" */
    const char *type;       /* type coercion: "@id", "@vocab", "xsd:date"; NULL: plain strings */
};
struct fc_dsp_vocabulary;

/* NULL: the context at that URL is unknown. */
const struct fc_dsp_vocabulary *fc_dsp_vocabulary_at(const char *address);
/* The official ODRL context. */
const struct fc_dsp_vocabulary *fc_dsp_vocabulary_odrl(void);
/* Whether the context has more terms than the built-in ones. */
bool fc_dsp_vocabulary_open(const struct fc_dsp_vocabulary *vocabulary);
/* Its default namespace ("@vocab"), or NULL. */
const char *fc_dsp_vocabulary_rest(const struct fc_dsp_vocabulary *vocabulary);
/* Looks up a term; false if the context lacks it. `policy`: inside a policy, where the protocol's
 * context has more terms. `address`: the context's URL as the document writes it. */
bool fc_dsp_vocabulary_find(const struct fc_dsp_vocabulary *vocabulary, const char *address,
                            const char *word, bool policy, struct fc_dsp_word *out);
/* The conventional namespace of a prefix, for documents that forget to declare it; or NULL. */
const char *fc_dsp_vocabulary_prefix(const char *prefix);
/* Whether a space-delimited list contains the first `len` bytes of `word`. */
bool fc_dsp_vocabulary_lists(const char *list, const char *word, size_t len);
/* Whether a string with a colon has a real IRI scheme rather than an undefined prefix. Connectors
 * reject a page if they know such a prefix. */
bool fc_dsp_vocabulary_is_iri(const char *text);

#endif
