/* Whether this node is private, which means that reading its catalogue requires a sign-in. A rule
 * signed by the governors decides that, unless the node's configuration overrides it. access.c
 * enforces the result. */
#ifndef FC_NODE_HTTP_SERVER_PRIVACY_H
#define FC_NODE_HTTP_SERVER_PRIVACY_H

#include "node/http/server/http.h"
#include "store/core/rules/privacy.h"

enum fc_http_privacy {
    FC_HTTP_PUBLIC,
    FC_HTTP_PRIVATE,
    FC_HTTP_UNDECIDED,  /* the node is new, and may not have received that rule yet */
    FC_HTTP_UNREADABLE, /* the store cannot be read at the moment */
};

/* Returns the argument that fc_privacy_rule needs besides the ledger: what the node remembers of
 * its own past. Only `public_version` is set. It is the version of the charter at which the node
 * was last both in sync and public. */
struct fc_privacy_memory fc_http_privacy_memory(const struct fc_http_call *call);

/* Returns the node's privacy as of the call's snapshot of the replica, which it opens if
 * necessary. */
enum fc_http_privacy fc_http_privacy(struct fc_http_call *call);

/* Whether the node is public, or the caller is a governor, a reader, or acts for a current member.
 * Defined in access.c. */
bool fc_http_may_read(struct fc_http_call *call);

/* Whether browsers can sign in. They can if the node is private, or if a feature is enabled under
 * http.sign_in in the configuration. */
bool fc_http_offers_sign_in(struct fc_http_call *call);

/* Returns this node's public key, or NULL if `privacy` was NULL in struct fc_http_setup. */
const struct fc_key *fc_http_node_key(const struct fc_http_call *call);

#endif
