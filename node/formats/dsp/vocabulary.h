/* Words of JSON-LD contexts that are known here by their address, since none is fetched: ODRL's,
 * the Dataspace Protocol's, those of the connectors that speak it, and of credentials. */
#ifndef FC_NODE_FORMATS_DSP_VOCABULARY_H
#define FC_NODE_FORMATS_DSP_VOCABULARY_H

#include "store/base/bytes.h"

#define FC_ODRL "http://www.w3.org/ns/odrl/2/"
#define FC_EDC  "https://w3id.org/edc/v0.0.1/ns/"

struct fc_dsp_word {
    const char *ns, *local; /* its IRI in two parts; or a keyword: "", "@id" */
    const char *type; /* how its texts are read: "@id", "@vocab", "xsd:date"; NULL: as texts */
};
struct fc_dsp_vocabulary;

/* NULL: nothing is known of the context at that address. */
const struct fc_dsp_vocabulary *fc_dsp_vocabulary_at(const char *address);
/* What ODRL publishes. */
const struct fc_dsp_vocabulary *fc_dsp_vocabulary_odrl(void);
/* Whether the context has words beside those that are known. */
bool fc_dsp_vocabulary_open(const struct fc_dsp_vocabulary *vocabulary);
/* Where its other words lie ("@vocab"); NULL: nowhere. */
const char *fc_dsp_vocabulary_rest(const struct fc_dsp_vocabulary *vocabulary);
/* `policy`: in a policy, where the protocol's own context has more words; `address`: as the
 * document has it. False when it has not got the word. */
bool fc_dsp_vocabulary_find(const struct fc_dsp_vocabulary *vocabulary, const char *address,
                            const char *word, bool policy, struct fc_dsp_word *out);
/* The namespace that a prefix stands for everywhere, so that a document which forgot to say so is
 * understood; NULL. */
const char *fc_dsp_vocabulary_prefix(const char *prefix);
/* Whether a list of words, each between blanks, has the first `len` bytes of a text. */
bool fc_dsp_vocabulary_lists(const char *list, const char *word, size_t len);
/* Whether a text with a colon is an IRI by its scheme, and not a name with a prefix that nobody
 * explained: connectors refuse a page for one of those whose prefix they know. */
bool fc_dsp_vocabulary_is_iri(const char *text);

#endif
