/* did:web identifiers: the location of their documents (W3C Credentials Community Group, "did:web
 * Method Specification", Read), and hence which URLs control an identifier. */
#ifndef FC_NODE_FORMATS_VC_JWT_DID_WEB_H
#define FC_NODE_FORMATS_VC_JWT_DID_WEB_H

#include "store/util/crypto.h"

/* Whether the owner of `url` also controls the DID's document. An https URL without a path covers
 * every DID on that host and port. One with a path covers only the DID of that path, and may be
 * https://host/path, the same with a trailing slash, or the document's own URL. A did:web covers
 * the DIDs that resolve to the same URL. Ambiguous URLs cover nothing: those with user info, a
 * query, a fragment, dot segments, empty segments, an IP address or a non-ASCII host. */
bool fc_did_web_is_vouched(const char *did, struct fc_span url);

/* The DIDs that a URL covers, in a form that can be indexed. */
struct fc_did_web_scope {
    struct fc_hash host;     /* with its port */
    struct fc_hash document; /* the location of the only DID; zero: every DID on the host */
};

/* Returns false if the URL covers no DID. */
bool fc_did_web_scope(struct fc_span url, struct fc_did_web_scope *out);

#endif
