/* Message catalogues (node/web/i18n) for server-rendered text. */
#ifndef FC_NODE_CONTROL_I18N_MESSAGES_H
#define FC_NODE_CONTROL_I18N_MESSAGES_H

#include "store/model/description/document.h"
#include "store/util/json/json.h"

struct fc_words; /* the messages of one language; never freed */

/* Lists as many of the reader's language tags as fit, the preferred one first, such as
 * "de,fr-CH,fr". `requested` comes first, then the tags of Accept-Language by weight (RFC 9110,
 * 12.5.4). `requested` may be empty and `accept_language` NULL. */
void fc_languages_read(struct fc_span requested, const char *accept_language,
                       char out[FC_LANGUAGE_LIST_BYTES]);

/* Returns the messages of the first supported language in a list from fc_languages_read, or the
 * English ones if there is none. */
const struct fc_words *fc_words_choose(const char *languages);

/* Enumerates the languages in tag order; NULL after the last. */
const struct fc_words *fc_words_at(size_t index);
const char *fc_words_language(const struct fc_words *words); /* "de" */

/* Returns the language's locale data (node/web/names), or NULL if there is none. */
const struct fc_json_value *fc_words_locale_data(const struct fc_words *words);

/* Looks up a message, falling back to English; NULL if the key is unknown. */
const char *fc_word(const struct fc_words *words, const char *key);

/* Looks up "PREFIX.NAME", with "_" for each blank in the name. */
const char *fc_word_of(const struct fc_words *words, const char *prefix, struct fc_span name);

/* Looks up the form of a message for a plural category (fc_locale_plural). */
const char *fc_word_counted(const struct fc_words *words, const char *key, const char *category);

#endif
