/* Message catalogues (node/web/i18n) for server-rendered text. */
#ifndef FC_NODE_HTTP_I18N_MESSAGES_H
#define FC_NODE_HTTP_I18N_MESSAGES_H

#include "store/model/description/document.h"
#include "store/util/json/json.h"

struct fc_words; /* the messages of one language; never freed */

/* Lists the reader's language tags, the preferred one first: `asked` ("de"), then those of
 * Accept-Language by weight (RFC 9110, 12.5.4), as many as fit: "de,fr-CH,fr". Both arguments are
 * optional. */
void fc_languages_read(struct fc_span asked, const char *accept_language,
                       char out[FC_LANGUAGE_LIST_BYTES]);
/* The messages in the first of such a list's languages that has any, else the English ones. */
const struct fc_words *fc_words_choose(const char *languages);
/* Enumerates the languages in tag order; NULL after the last. */
const struct fc_words *fc_words_at(size_t index);
const char *fc_words_language(const struct fc_words *words); /* "de" */
/* The file of its names and formats; NULL if there is none. */
const struct fc_json_value *fc_words_names(const struct fc_words *words);
/* Looks up a message, falling back to English; NULL if the key is unknown. */
const char *fc_word(const struct fc_words *words, const char *key);

#endif
