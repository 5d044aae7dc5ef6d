/* The one place where a handler gets access to the caller's restricted offers. They are held,
 * decrypted, in separate replicas called private views (see readable.h). A caller who "reads for" a
 * participant may see the restricted offers that this participant can decrypt. */
#ifndef FC_NODE_HTTP_SERVER_VIEWS_H
#define FC_NODE_HTTP_SERVER_VIEWS_H

#include "node/http/server/http.h"
#include "node/state/restricted/readable.h"

/* Fills `readable` with the public replica, and with the views of the participants that the caller
 * reads for. It is valid until the handler returns. Only routes with FC_HTTP_VIEWS get views.
 * Returns false if it has answered the call with an error.
 *
 * If the caller has views, the server sends the response uncompressed, without an ETag and as
 * `private, no-store`, and does not cache it. The handler must not keep anything from a view beyond
 * the call either. */
bool fc_http_readable(struct fc_http_call *call, struct fc_readable *readable);

/* Like fc_http_readable, for a request about one entry. If the entry is public, no views are
 * opened. The response then keeps its ETag, even for a caller who has views. */
bool fc_http_readable_for(struct fc_http_call *call, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, struct fc_readable *readable);

/* Whether this call may show restricted offers: the route allows it, and the caller reads for at
 * least one participant. */
bool fc_http_is_reader(const struct fc_http_call *call);

/* Marks the response as private, as using a view does. For a handler that decrypts the caller's own
 * offers itself. */
void fc_http_mark_decrypted(struct fc_http_call *call);

#endif
