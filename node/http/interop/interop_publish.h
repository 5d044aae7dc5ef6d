/* Writing through others' protocols: whose token a caller has, and operations on that feed. The
 * groups answer in their protocols' own words, so the server's check of tokens is not theirs. */
#ifndef FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H
#define FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H

#include "node/http/server/http.h"
#include "node/state/home/token.h"
#include "store/description/document.h"

/* FC_OK with the participant whose feed is meant: the token's, or, of one that is good for all, the
 * one that "participant" names in the query, else the node's operator. FC_E_MISSING: no token;
 * FC_E_DENIED: none that is valid here; FC_E_PERMISSION: "participant" names another than the
 * token's; FC_E_ARG: "participant" is no id; store errors. */
FC_MUST_USE enum fc_err fc_interop_caller(struct fc_http_call *call, struct fc_replica *replica,
                                          struct fc_hash *participant);

/* Where the request itself says whose feed is meant: whether the caller's token is good for it.
 * Errors as above, but FC_E_PERMISSION and FC_E_ARG. */
FC_MUST_USE enum fc_err fc_interop_may(struct fc_http_call *call, const struct fc_hash *participant,
                                       bool *may);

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
