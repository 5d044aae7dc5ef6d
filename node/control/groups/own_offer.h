/* A participant's own restricted offer, decrypted, as the verbs OWN_OFFERS and OWN_OFFER return it.
 */
#ifndef FC_NODE_CONTROL_GROUPS_OWN_OFFER_H
#define FC_NODE_CONTROL_GROUPS_OWN_OFFER_H

#include "node/control/rpc/message.h"

struct fc_own_offer {
    /* The real key and its hash, media type, size and status. The version and the commitment are
     * those of the encrypted entry. */
    struct fc_message_entry entry;
    struct fc_hash stored; /* H(key) of the encrypted entry; lists are in this order */
    struct fc_span group;
    struct fc_span document; /* empty in lists */
};
typedef enum fc_err fc_own_offer_visit(void *ctx, const struct fc_own_offer *offer);

void fc_own_offer_put(struct fc_buf *out, const struct fc_own_offer *offer);
void fc_own_offer_get(struct fc_unpack *in, struct fc_own_offer *out);

#endif
