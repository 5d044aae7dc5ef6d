/* Tracks the certificates that carry the mark "keys set by the governors".
 *
 * A certificate "imposes" keys if the participant did not choose them
 * (store/core/ledger/imposed.h). It is marked if it does so now, or if this node once saw it do so.
 * The node stores these marks. Governors therefore cannot hide what they did by handing the feed
 * back, or by leaving the certificate out of the next charter. A struct fc_imposition describes one
 * mark. */
#ifndef FC_STORE_CORE_LOCAL_IMPOSED_KEYS_H
#define FC_STORE_CORE_LOCAL_IMPOSED_KEYS_H

#include "store/core/ledger/imposed.h"
#include "store/core/replica/replica.h"

struct fc_imposition {
    const struct fc_held *certificate; /* borrowed from the ledger; NULL if there is no mark */
    enum fc_imposed what;
    uint64_t since_ms; /* when this node stored the mark; 0 if it has not yet */
};

/* Gets the mark of one stored certificate. Returns the store's errors. */
enum fc_err fc_imposition_of(struct fc_replica *replica, const struct fc_held *certificate,
                             struct fc_imposition *out);

/* Calls back for each marked certificate of a participant, oldest first. A return other than FC_OK
 * stops and is returned. */
typedef enum fc_err fc_imposition_visitor(void *ctx, const struct fc_imposition *imposition);
enum fc_err fc_impositions_each(struct fc_replica *replica, const struct fc_hash *participant,
                                fc_imposition_visitor *each, void *ctx);

/* The same for all participants. */
enum fc_err fc_impositions_all(struct fc_replica *replica, fc_imposition_visitor *each, void *ctx);

/* The participant's latest mark. Renewals of the same keys do not change its date. */
enum fc_err fc_imposition_latest(struct fc_replica *replica, const struct fc_hash *participant,
                                 struct fc_imposition *out);

/* Identifies the keys that a certificate sets. A renewal with the same keys has the same id. */
struct fc_hash fc_imposition_id(const struct fc_certificate *certificate);

/* Whether there is a mark that fc_impositions_remember has not stored yet. */
bool fc_impositions_are_new(struct fc_replica *replica);

/* Stores the new marks. Needs the write transaction, and returns the store's errors.
 *
 * Call it only while the records are in sync with the peers. A renewed certificate may name a key
 * that the owner chose in a recovery, and it looks imposed until that recovery arrives. */
enum fc_err fc_impositions_remember(struct fc_replica *replica, uint64_t now_ms);

#endif
