/* Looks up the words that a service's cells may contain, in the EU's languages. service_words.txt
 * lists each word under a meaning, which is an English keyword. For example, the German "keine" has
 * the meaning "none". */
#ifndef FC_NODE_FORMATS_SHEET_WORDS_SERVICE_WORDS_H
#define FC_NODE_FORMATS_SHEET_WORDS_SERVICE_WORDS_H

#include "store/util/bytes.h"

/* Whether the text has this meaning in any language. */
bool fc_service_word_is(struct fc_span text, const char *meaning);

/* Whether the text is "and" in any language. Case counts: "IN" and "ET" are countries. */
bool fc_service_word_is_and(struct fc_span text);

/* Returns the word that exports use for a meaning, as static text. It is empty if the table lacks
 * the language or the meaning. */
struct fc_span fc_service_word(const char *language, const char *meaning);

#endif
