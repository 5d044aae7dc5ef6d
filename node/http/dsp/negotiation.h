/* What a buyer's own connector has to be told to negotiate for an entry: which connector offers it,
 * whose that is, and what it calls the thing and its offers. */
#ifndef FC_NODE_HTTP_DSP_NEGOTIATION_H
#define FC_NODE_HTTP_DSP_NEGOTIATION_H

#include "node/http/interop/interop.h"

/* Appends a JSON object: "connector", the address that the protocol is spoken at; "participant_id",
 * null where nobody says it; "asset_id"; "offer_ids". Nothing where the entry cannot be negotiated
 * for: it is none of the protocol's datasets, has no offer of its own, or names no connector.
 * This waits for nobody: until all policies of a large catalogue were read once, an offer may bear
 * the name of a policy that others have as well (node/http/dsp/sharing.h).
 * FC_E_NOMEM; store errors. */
FC_MUST_USE enum fc_err fc_dsp_negotiation(struct fc_interop *interop, struct fc_replica *replica,
                                           const struct fc_hash *participant,
                                           const struct fc_entry *entry, struct fc_buf *out);

#endif
