/* Translates XPath regular expressions (XPath Functions 3.1, section 5.6.1) into ICU's syntax.
 * Common extensions that XPath forbids keep their usual meaning: lookaround, inline flags, \b,
 * \uXXXX and escaped punctuation. */
#ifndef FC_STORE_RDF_SHACL_LITERAL_REGEX_SYNTAX_H
#define FC_STORE_RDF_SHACL_LITERAL_REGEX_SYNTAX_H

#include "store/util/bytes.h"

/* Appends the translation. Returns NULL, or what is wrong with the pattern or its flags. */
const char *fc_regex_translate(const char *pattern, const char *flags, struct fc_buf *out);

/* An estimate of the work to compile a pattern, in steps. */
uint64_t fc_regex_compile_cost(const char *pattern, const char *flags);

#endif
