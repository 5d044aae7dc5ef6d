/* The one place where a handler gets the caller's private views. */
#ifndef FC_NODE_HTTP_SERVER_VIEWS_H
#define FC_NODE_HTTP_SERVER_VIEWS_H

#include "node/http/server/http.h"
#include "node/http/server/readable.h"

/* The replica of fc_http_replica, with the views of the participants that the caller reads for; it
 * lasts as long as that replica. Only routes with FC_HTTP_VIEWS get views. The server sends a
 * reader's response uncompressed, without an ETag and as `private, no-store`, and does not cache
 * it; the handler must not keep anything from a view beyond the call either.
 * False: the call has been answered. */
bool fc_http_readable(struct fc_http_call *call, struct fc_readable *readable);
/* The same for a request for one entry: without views if the public replica has it, so that a
 * publisher who also reads still gets its ETag. */
bool fc_http_readable_for(struct fc_http_call *call, const struct fc_hash *participant,
                          const struct fc_hash *key_hash, struct fc_readable *readable);
/* Whether fc_http_readable may give views for this call. */
bool fc_http_is_reader(const struct fc_http_call *call);
/* Sends the response in the same way, for a handler that decrypts the caller's own offers. */
void fc_http_mark_decrypted(struct fc_http_call *call);

#endif
