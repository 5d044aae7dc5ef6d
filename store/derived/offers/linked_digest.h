/* The digest of the entries that an offer links, by which a register's row notices edits to them
 * (protocol.md, "Registers"). */
#ifndef FC_STORE_DERIVED_OFFERS_LINKED_DIGEST_H
#define FC_STORE_DERIVED_OFFERS_LINKED_DIGEST_H

#include "store/derived/offers/run.h"

/* Computes it from the supplement that a job has just assembled for an offer of the participant.
 * Returns FC_E_NOMEM or a store error. */
enum fc_err fc_linked_digest(struct fc_offer_run *run, const struct fc_hash *participant,
                             struct fc_span supplement, struct fc_hash *out);

/* Assembles an offer now, whether or not a batch has done so, and computes its digest. `*out` is
 * zero if the feed has no such document. */
enum fc_err fc_linked_digest_of_entry(struct fc_offer_run *run, const struct fc_hash *participant,
                                      const struct fc_hash *key_hash, struct fc_hash *out);

#endif
