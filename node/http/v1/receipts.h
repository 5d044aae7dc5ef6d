/* Receipts over HTTP. A receipt is a member's signed statement that its node held a feed's head.
 * This node signs its own on request, and collects other nodes' to add to a proof. */
#ifndef FC_NODE_HTTP_V1_RECEIPTS_H
#define FC_NODE_HTTP_V1_RECEIPTS_H

#include "node/http/server/http.h"

/* GET /v1/participants/{participant}/receipt?head=HASH */
void fc_api_get_receipt(struct fc_http_call *call);

/* Answers with the proof for the entry `key` in the participant's feed. With "receipts=true" in the
 * query, it first adds receipts from the nodes that the operator has configured. With "ask=URL",
 * which may be repeated, it asks those nodes instead. */
void fc_api_reply_proof(struct fc_http_call *call, struct fc_replica *replica,
                        const struct fc_hash *participant, struct fc_span key);

#endif
