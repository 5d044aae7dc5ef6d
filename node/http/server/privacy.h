/* Whether this node is private, and who may then read it. The access check (access.c) enforces it.
 */
#ifndef FC_NODE_HTTP_SERVER_PRIVACY_H
#define FC_NODE_HTTP_SERVER_PRIVACY_H

#include "node/http/server/http.h"
#include "store/core/rules/privacy.h"

enum fc_http_privacy {
    FC_HTTP_PUBLIC,
    FC_HTTP_PRIVATE,
    FC_HTTP_UNDECIDED,  /* the node has not heard its federation's rules yet */
    FC_HTTP_UNREADABLE, /* the store cannot be read at the moment */
};

/* Returns what the node remembers about privacy besides its ledger. Only `public_version` is set:
 * the charter version at which the node was last in sync and public. */
struct fc_privacy_memory fc_http_privacy_memory(const struct fc_http_call *call);

/* Returns the node's privacy as of the call's snapshot of the replica, which it opens if
 * necessary. */
enum fc_http_privacy fc_http_privacy(struct fc_http_call *call);

/* Whether the node is public, or the caller is a governor, a reader, or acts for a current member.
 * Defined in access.c. */
bool fc_http_may_read(struct fc_http_call *call);

/* Whether browsers can sign in: a page of http.sign_in is on, or the node is private. */
bool fc_http_offers_sign_in(struct fc_http_call *call);

/* Returns this node's key, or NULL if the server was set up without `privacy`. */
const struct fc_key *fc_http_node_key(const struct fc_http_call *call);

#endif
