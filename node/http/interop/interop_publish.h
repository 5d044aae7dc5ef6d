/* Writing through other protocols: which feed a caller means, and operations on that feed. */
#ifndef FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H
#define FC_NODE_HTTP_INTEROP_INTEROP_PUBLISH_H

#include "node/http/server/write.h"
#include "store/model/description/document.h"

/* The participant whose feed is meant: the one that "participant" names in the query, else the
 * caller's only one, or the node's operator for a token that is valid for all. FC_E_DENIED: the
 * caller is no publisher; FC_E_PERMISSION: not of that participant; FC_E_ARG: "participant" is no
 * id, or is missing although the caller has several. */
enum fc_err fc_interop_caller(struct fc_http_call *call, struct fc_replica *replica,
                              struct fc_hash *participant);

/* fc_http_write for a change whose first operation puts `content`. */
void fc_interop_put(struct fc_http_call *call, struct fc_write write, struct fc_span content,
                    fc_http_then *then);
/* fc_http_write for deletions and changes of status. */
void fc_interop_change(struct fc_http_call *call, const struct fc_hash *participant,
                       const struct fc_op *ops, uint32_t op_count, fc_http_then *then);
/* Whether these very bytes are public under that key, and the request does not restrict them. */
bool fc_interop_holds(struct fc_http_call *call, struct fc_replica *replica,
                      const struct fc_hash *participant, const struct fc_hash *key_hash,
                      struct fc_span content);

#endif
