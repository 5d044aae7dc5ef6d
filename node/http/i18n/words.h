/* The page's messages (node/web/i18n), for what the server itself writes. */
#ifndef FC_NODE_HTTP_I18N_WORDS_H
#define FC_NODE_HTTP_I18N_WORDS_H

#include "store/base/bytes.h"

struct fc_words; /* those of one language; there for good */

/* In the language that is asked for ("de"), else the one that an Accept-Language (RFC 9110, 12.5.4)
 * wants most, else English. Either may be missing. */
const struct fc_words *fc_words_choose(struct fc_span asked, const char *accept_language);
/* All there are, by their tags; NULL behind the last. */
const struct fc_words *fc_words_at(size_t index);
const char *fc_words_language(const struct fc_words *words); /* "de" */
/* A message, English where the language lacks it; NULL: there is none of that name. */
const char *fc_word(const struct fc_words *words, const char *key);

#endif
