/* A participant's own restricted offer, decrypted, as the verbs OWN_OFFERS and OWN_OFFER return it.
 */
#ifndef FC_NODE_CONTROL_RPC_GROUPS_OWN_OFFER_H
#define FC_NODE_CONTROL_RPC_GROUPS_OWN_OFFER_H

#include "node/control/rpc/message.h"

struct fc_own_offer {
    /* The key, key hash, media type, size and status are those of the decrypted offer. The version
     * and the commitment (the hash of the content) are those of the encrypted entry. */
    struct fc_message_entry entry;
    struct fc_hash encrypted_key_hash; /* H(key) of the encrypted entry; lists are in this order */
    struct fc_span group;
    struct fc_span document; /* empty in lists */
};

typedef enum fc_err fc_own_offer_visit(void *ctx, const struct fc_own_offer *offer);

void fc_own_offer_put(struct fc_buf *out, const struct fc_own_offer *offer);
void fc_own_offer_get(struct fc_unpack *in, struct fc_own_offer *out);

/* A client's state while it pages through the verb OWN_EXPORT (node/formats/restricted/exported.h).
 * Set `participant` and zero the rest. */
struct fc_own_export {
    /* `last` is the cursor: the key hash of the last encrypted entry that was exported. */
    struct fc_hash participant, last;
    bool is_done;
    uint64_t count, failed; /* lines so far, and those of them that are errors */
    /* Borrowed from the last response: its lines, and one of their errors if there are any. */
    struct fc_span lines, problem;
};

/* Appends the arguments of the request for the next page. */
void fc_own_export_ask(const struct fc_own_export *export, struct fc_buf *arguments);

/* Reads the response. Returns FC_E_FORMAT if it is malformed. */
enum fc_err fc_own_export_take(struct fc_own_export *export, struct fc_unpack *in);

#endif
