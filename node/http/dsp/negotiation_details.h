/* The values that a buyer needs to negotiate a contract for an entry. In the Dataspace Protocol,
 * buyer and provider each run a server called a "connector". The buyer's connector must be given
 * the URL of the provider's, and the ids by which that knows the provider, the dataset ("asset")
 * and its policies ("offers"). */
#ifndef FC_NODE_HTTP_DSP_NEGOTIATION_DETAILS_H
#define FC_NODE_HTTP_DSP_NEGOTIATION_DETAILS_H

#include "node/http/interop/interop.h"
#include "node/state/restricted/readable.h"

/* Appends a JSON object with "connector" (the URL), "participant_id" (null if unknown), "asset_id"
 * and "offer_ids". Appends nothing if the entry is not a protocol dataset, states no policy of its
 * own, or names no connector. `readable` holds the replicas that the client may read, and `from` is
 * the one that has the entry. Returns FC_E_NOMEM or the store's errors.
 *
 * A policy id that several datasets share is normally not used as an offer id
 * (node/http/dsp/shared_policy_ids.h). This function does not wait for the index that detects such
 * ids. So while a large catalogue is still being indexed, "offer_ids" may contain one. */
enum fc_err fc_dsp_negotiation(struct fc_interop *interop, const struct fc_readable *readable,
                               struct fc_replica *from, const struct fc_hash *participant,
                               const struct fc_entry *entry, struct fc_buf *out);

#endif
