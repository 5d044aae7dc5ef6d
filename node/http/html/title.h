/* Display titles of entries: the name, or a fallback built from other fields. */
#ifndef FC_NODE_HTTP_HTML_TITLE_H
#define FC_NODE_HTTP_HTML_TITLE_H

#include "node/http/i18n/messages.h"

/* Who offers an entry: `provider` if that is a name, else `member`, the participant's certified
 * name. An IRI, a DID or a host name is not a name. The page's offeredBy does the same. */
struct fc_span fc_title_provider(struct fc_span provider, struct fc_span member);
/* The label of a restricted offer, group or reading key as it is stored; NULL for other keys. */
const char *fc_title_restricted(const struct fc_words *words, struct fc_span key);
/* Appends plain text: the name, else kind and provider ("Service · Acme Ltd"), else the key.
 * Each may be empty. */
struct fc_title {
    struct fc_span name, kind, provider, key;
};
void fc_title_put(struct fc_buf *out, const struct fc_words *words, const struct fc_title *title);

#endif
