/* did:web identifiers: the location of their documents (W3C Credentials Community Group, "did:web
 * Method Specification", Read), and hence which URLs control an identifier. */
#ifndef FC_NODE_FORMATS_VC_JWT_DID_WEB_H
#define FC_NODE_FORMATS_VC_JWT_DID_WEB_H

#include "store/util/crypto.h"

/* Whether `url` vouches for the DID, or "covers" it, which means that the URL's owner also controls
 * the DID's document.
 * - An https URL without a path covers every DID on that host and port.
 * - An https URL with a path covers only the DID of that path.
 * - A `url` that is itself a did:web covers the DIDs whose document has the same location.
 * For example, did:web:host:a is covered by https://host/a, https://host/a/ and
 * https://host/a/did.json.
 *
 * Ambiguous URLs cover nothing: those with user info, a query, a fragment, dot segments, empty
 * segments, an IP address or a non-ASCII host. */
bool fc_did_web_is_vouched(const char *did, struct fc_span url);

/* The DIDs that a URL covers, in a form that can be indexed. */
struct fc_did_web_scope {
    struct fc_hash host; /* the hash of "host:port" */
    /* If the URL covers a single DID, the hash of the location of its document. Zero if the URL
     * covers every DID on the host. */
    struct fc_hash document;
};

/* Computes the scope of a URL or did:web. Returns false if it covers no DID. */
bool fc_did_web_scope(struct fc_span url, struct fc_did_web_scope *out);

#endif
