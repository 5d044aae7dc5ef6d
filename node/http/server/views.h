/* The one place where a handler gets the caller's private views: replicas that hold decrypted
 * restricted offers. */
#ifndef FC_NODE_HTTP_SERVER_VIEWS_H
#define FC_NODE_HTTP_SERVER_VIEWS_H

#include "node/http/server/http.h"
#include "node/http/server/readable.h"

/* Fills `readable` with the replica of fc_http_replica and the views of the participants that the
 * caller reads for. It lasts as long as that replica. Only routes with FC_HTTP_VIEWS get views.
 * Returns false if it has answered the call with an error.
 *
 * The server sends such a reader's response uncompressed, without an ETag and as `private,
 * no-store`, and does not cache it. The handler must not keep anything from a view beyond the call
 * either. */
bool fc_http_readable(struct fc_http_call *call, struct fc_readable *readable);

/* Like fc_http_readable, for a request about one entry. Opens no views if the public replica has
 * the entry, so that a publisher who also reads still gets its ETag. */
bool fc_http_readable_for(struct fc_http_call *call, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, struct fc_readable *readable);

/* Whether fc_http_readable may give views for this call. */
bool fc_http_is_reader(const struct fc_http_call *call);

/* Marks the response as private, as using a view does. For a handler that decrypts the caller's own
 * offers itself. */
void fc_http_mark_decrypted(struct fc_http_call *call);

#endif
