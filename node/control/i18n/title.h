/* Display titles of entries: the name, or a fallback built from other fields. */
#ifndef FC_NODE_CONTROL_I18N_TITLE_H
#define FC_NODE_CONTROL_I18N_TITLE_H

#include "node/control/i18n/messages.h"

/* Returns the name to show as an entry's provider: `provider` if that is a name, otherwise
 * `member`, the participant's certified name. An IRI, a DID or a host name is not a name. */
struct fc_span fc_title_provider(struct fc_span provider, struct fc_span member);

/* Returns a generic title if `key` is that of an encrypted offer, a group or a reading key, and
 * otherwise NULL. */
const char *fc_title_restricted(const struct fc_words *words, struct fc_span key);

/* The fields that a title is made from. Each may be empty. */
struct fc_title {
    struct fc_span name, kind, provider, key;
};

/* Appends the title as plain text: the name, else kind and provider ("Service · Acme Ltd"), else
 * the key. */
void fc_title_put(struct fc_buf *out, const struct fc_words *words, const struct fc_title *title);

#endif
