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

/* Whether a space-delimited list contains the first `len` bytes of `word`. */
bool fc_dsp_vocabulary_contains(const char *list, const char *word, size_t len);

/* Whether a string with a colon has a real IRI scheme rather than an undefined prefix. Connectors
 * reject a page if they know such a prefix. */
bool fc_dsp_vocabulary_is_iri(const char *text);

#endif
