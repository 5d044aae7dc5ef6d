/* Writing through other protocols: which feed a caller means, and operations on that feed. */
#ifndef FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H
#define FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H

#include "node/http/server/http.h"
#include "store/description/document.h"

/* The participant whose feed is meant: the one that "participant" names in the query, else the
 * caller's only one, or the node's operator for a token that is valid for all. FC_E_DENIED: the
 * caller is no publisher; FC_E_PERMISSION: not of that participant; FC_E_ARG: "participant" is no
 * id, or is missing although the caller has several. */
FC_MUST_USE enum fc_err fc_interop_caller(struct fc_http_call *call, struct fc_replica *replica,
                                          struct fc_hash *participant);

/* Asks the daemon to sign these operations as one delta, `content` being that of the one that puts;
 * `then` as in fc_http_ask. `sets_status`: a put gives the status it names also to an entry that is
 * there, where it changes it. */
void fc_interop_author(struct fc_http_call *call, const struct fc_hash *participant,
                       const struct fc_op *ops, uint32_t op_count, struct fc_span content,
                       bool sets_status, fc_http_then *then);
/* Whether the feed holds these very bytes under that key. */
bool fc_interop_holds(struct fc_replica *replica, const struct fc_hash *participant,
                      const struct fc_hash *key_hash, struct fc_span content);
/* From the answer's body, how many operations changed something. */
uint32_t fc_interop_authored(struct fc_span body);

#endif
