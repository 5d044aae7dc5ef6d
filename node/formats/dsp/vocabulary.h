/* ODRL's terms, which policies may use without a context, and the prefixes that connectors use
 * without declaring them. */
#ifndef FC_NODE_FORMATS_DSP_VOCABULARY_H
#define FC_NODE_FORMATS_DSP_VOCABULARY_H

#include "store/util/bytes.h"

#define FC_ODRL "http://www.w3.org/ns/odrl/2/"
#define FC_EDC  "https://w3id.org/edc/v0.0.1/ns/"

/* Whether a word is the local name of an ODRL class, property, action, operand or operator. */
bool fc_dsp_vocabulary_is_odrl(const char *word);

/* Whether a word is the local name of an ODRL property whose values are nodes. */
bool fc_dsp_vocabulary_is_link(const char *word);

/* The conventional namespace of a prefix, for documents that forget to declare it; or NULL. */
const char *fc_dsp_vocabulary_prefix(const char *prefix, size_t len);

/* Whether `list` has the word that consists of the first `len` bytes of `word`. Each word in the
 * list must have a space before and after it. */
bool fc_dsp_vocabulary_contains(const char *list, const char *word, size_t len);

/* Whether a string is a real IRI, and not a prefixed name such as "edc:id" that was never expanded.
 * It must have "://" or a well-known scheme such as "urn". Connectors reject a page with an
 * unexpanded name whose prefix they know. */
bool fc_dsp_vocabulary_is_iri(const char *text);

#endif
