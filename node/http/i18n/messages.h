/* Message catalogues (node/web/i18n) for server-rendered text. */
#ifndef FC_NODE_HTTP_I18N_MESSAGES_H
#define FC_NODE_HTTP_I18N_MESSAGES_H

#include "store/util/bytes.h"

struct fc_words; /* the messages of one language; never freed */

/* Chooses the requested language ("de"), else the best match for Accept-Language (RFC 9110,
 * 12.5.4), else English. Both arguments are optional. */
const struct fc_words *fc_words_choose(struct fc_span asked, const char *accept_language);
/* Enumerates the languages in tag order; NULL after the last. */
const struct fc_words *fc_words_at(size_t index);
const char *fc_words_language(const struct fc_words *words); /* "de" */
/* Looks up a message, falling back to English; NULL if the key is unknown. */
const char *fc_word(const struct fc_words *words, const char *key);

#endif
