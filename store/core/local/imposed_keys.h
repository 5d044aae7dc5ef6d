/* The mark "keys set by the governors": the certificates that impose keys on a participant now
 * (store/core/ledger/imposed.h), and those that once did here. A node remembers them, so that
 * handing the feed back, or omitting the certificate in a rotation, hides nothing. */
#ifndef FC_STORE_CORE_LOCAL_IMPOSED_KEYS_H
#define FC_STORE_CORE_LOCAL_IMPOSED_KEYS_H

#include "store/core/ledger/imposed.h"
#include "store/core/replica/replica.h"

struct fc_imposition {
    const struct fc_held *certificate; /* borrowed from the ledger; NULL: there is none */
    enum fc_imposed what;
    uint64_t since_ms; /* when this node remembered it; 0: it has not yet */
};

/* Gets the mark of one stored certificate. Returns the store's errors. */
FC_MUST_USE enum fc_err fc_imposition_of(struct fc_replica *replica,
                                         const struct fc_held *certificate,
                                         struct fc_imposition *out);

/* Calls back for each marked certificate of a participant, oldest first. A return other than FC_OK
 * stops and is returned. */
typedef enum fc_err fc_imposition_visitor(void *ctx, const struct fc_imposition *imposition);
FC_MUST_USE enum fc_err fc_impositions_each(struct fc_replica *replica,
                                            const struct fc_hash *participant,
                                            fc_imposition_visitor *each, void *ctx);

/* The same for all participants. */
FC_MUST_USE enum fc_err fc_impositions_all(struct fc_replica *replica, fc_imposition_visitor *each,
                                           void *ctx);

/* The participant's latest mark. Renewals of the same keys do not change its date. */
FC_MUST_USE enum fc_err fc_imposition_latest(struct fc_replica *replica,
                                             const struct fc_hash *participant,
                                             struct fc_imposition *out);

/* Identifies the keys that a certificate sets. A renewal with the same keys has the same id. */
struct fc_hash fc_imposition_id(const struct fc_certificate *certificate);

/* Whether any mark is not remembered yet. */
bool fc_impositions_are_new(struct fc_replica *replica);

/* Stores the new marks. Needs the write transaction, and returns the store's errors. Call it only
 * while the records are in sync, because a renewal looks imposed until the recovery before it
 * arrives. */
FC_MUST_USE enum fc_err fc_impositions_remember(struct fc_replica *replica, uint64_t now_ms);

#endif
