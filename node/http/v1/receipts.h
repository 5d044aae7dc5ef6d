/* Receipts over HTTP: giving this node's own, and collecting other nodes' for a proof. */
#ifndef FC_NODE_HTTP_V1_RECEIPTS_H
#define FC_NODE_HTTP_V1_RECEIPTS_H

#include "node/http/server/http.h"

/* GET /v1/participants/{participant}/receipt?head=HASH */
void fc_api_get_receipt(struct fc_http_call *call);
/* Answers with the proof of `key`. If the query has `receipts` or `ask`, it first collects receipts
 * from other nodes. */
void fc_api_reply_proof(struct fc_http_call *call, struct fc_replica *replica,
                        const struct fc_hash *participant, struct fc_span key);

#endif
