/* The standing of a member that keeps a register or a mirror: whether its membership has expired,
 * its feed is silent, or the governors have set its keys. That changes with every heartbeat, so it
 * is never stored with an attestation, but looked up for each answer. `replica` is the public one.
 */
#ifndef FC_STORE_DERIVED_OFFERS_STANDING_H
#define FC_STORE_DERIVED_OFFERS_STANDING_H

#include "store/core/replica/replica.h"
#include "store/model/description/attestation.h"

/* Adds its issuer's standing to an attestation, and a mirror's name, which goes into the arena.
 * Does nothing for a label. Returns FC_E_NOMEM or a store error. */
enum fc_err fc_standing_apply(struct fc_replica *replica, struct fc_arena *arena,
                              struct fc_attestation *attestation);

/* Appends the tags (periods.h) of the issuers and mirrors that have a caveat at `now_ms`, sorted.
 * Lowers `*next_change_ms` to the time at which the next one gets a caveat. */
enum fc_err fc_standing_list_doubtful(struct fc_replica *replica, uint64_t now_ms,
                                      uint64_t *next_change_ms, struct fc_buf *tags);

#endif
