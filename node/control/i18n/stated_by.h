/* The words that say whose statement an entry is. Every interface takes them from here. */
#ifndef FC_NODE_CONTROL_I18N_STATED_BY_H
#define FC_NODE_CONTROL_I18N_STATED_BY_H

#include "node/control/i18n/messages.h"
#include "store/model/description/origin.h"

/* Appends "Stated by the provider" for its own offer, "Stated by SIGNER, not by the provider" for a
 * copy, and otherwise "Stated by SIGNER". It is plain text, without a full stop. */
void fc_stated_by_append(const struct fc_words *words, enum fc_offer_origin origin,
                         struct fc_span signer, struct fc_buf *out);

#endif
