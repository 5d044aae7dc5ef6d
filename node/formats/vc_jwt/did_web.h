/* Where the document of a did:web identifier lies (W3C Credentials Community Group, "did:web Method
 * Specification", Read), and hence which URLs speak for the identifier. */
#ifndef FC_NODE_FORMATS_VC_JWT_DID_WEB_H
#define FC_NODE_FORMATS_VC_JWT_DID_WEB_H

#include "store/base/bytes.h"

/* Whether who answers for `url` answers for the DID's document too. An https URL of a host alone
 * does for every DID on that host and port; one with a path for the DID of that path only, written
 * as https://host/path, with a slash behind it, or as the document's own URL; a did:web for what
 * lies at the same URL. Anything that might mean something else does not: user info, a query, a
 * fragment, dot segments, empty segments, an IP address, a host that is not in its ASCII form. */
bool fc_did_web_is_vouched(const char *did, struct fc_span url);

#endif
