/* Negotiation details: the values that a buyer's connector needs to negotiate for an entry, namely
 * the provider's connector URL and its participant, asset and offer ids. */
#ifndef FC_NODE_HTTP_DSP_NEGOTIATION_DETAILS_H
#define FC_NODE_HTTP_DSP_NEGOTIATION_DETAILS_H

#include "node/http/interop/interop.h"
#include "node/http/server/readable.h"

/* Appends a JSON object with "connector" (the protocol endpoint), "participant_id" (null if
 * unknown), "asset_id" and "offer_ids". Appends nothing if the entry is not a protocol dataset, has
 * no offer of its own, or names no connector. `from` is the replica in `readable` that has the
 * entry. Returns FC_E_NOMEM or the store's errors.
 *
 * It never waits: until all policies of a large catalogue have been indexed, an offer may have the
 * id of a shared policy (node/http/dsp/shared_policy_ids.h). */
FC_MUST_USE enum fc_err fc_dsp_negotiation(struct fc_interop *interop,
                                           const struct fc_readable *readable,
                                           struct fc_replica *from,
                                           const struct fc_hash *participant,
                                           const struct fc_entry *entry, struct fc_buf *out);

#endif
