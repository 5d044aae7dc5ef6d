/* Derived replicas: indexed entries that were computed from those of another replica, the source.
 *
 * Open one with `derived` in struct fc_replica_config. Its feeds have the source's participant ids
 * and versions, but no heads, state trees, arrivals or proofs, so it is never synced or verified.
 * It has no ledger either: it borrows the source's, which decides what is hidden or contested. */
#ifndef FC_STORE_DERIVED_VIEWS_DERIVED_H
#define FC_STORE_DERIVED_VIEWS_DERIVED_H

#include "store/core/replica/replica.h"

/* Lets `derived` borrow the ledger and the thesaurus of `source`, and look up the times of its
 * feeds there. Call it before each use of `derived`, because what is borrowed is valid only until
 * the source is next written. If the source is a read-only snapshot, it is valid until that
 * snapshot ends. Both replicas must belong to the calling thread. */
void fc_derived_attach(struct fc_replica *derived, struct fc_replica *source);

/* Adds or replaces an entry, using the key, media type, status, version and salt of `entry`. Needs
 * the write transaction, which must be aborted after a store error. */
enum fc_err fc_derived_put(struct fc_replica *derived, const struct fc_hash *participant,
                           const struct fc_entry *entry, struct fc_span document);

/* Deletes an entry, if it exists. Needs the write transaction. */
enum fc_err fc_derived_delete(struct fc_replica *derived, const struct fc_hash *participant,
                              const struct fc_hash *key_hash);

/* Attaches the source, and hides or shows a feed's entries as the source does. Needs the write
 * transaction. */
enum fc_err fc_derived_sync_visibility(struct fc_replica *derived, struct fc_replica *source,
                                       const struct fc_hash *participant);

#endif
