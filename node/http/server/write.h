/* How a route changes a feed. Before a publisher's route runs, the server has read the audience
 * from the request and refused what looks like a mistake for it. */
#ifndef FC_NODE_HTTP_SERVER_WRITE_H
#define FC_NODE_HTTP_SERVER_WRITE_H

#include "node/control/rpc/write_request.h"
#include "node/formats/restricted/restricted.h"
#include "node/http/server/http.h"

enum { FC_HTTP_QUOTED_NAME_BYTES = 40 }; /* of a parameter's name in a response */

struct fc_api_audience { /* all zero: the request names none */
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1];
    bool is_public;
};
/* The path's {group}, or the query's "for" and "public". */
const struct fc_api_audience *fc_http_audience(struct fc_http_call *call);
/* The group that a document goes to, or "", if the entry that it edits is in `former` or none. */
void fc_http_resulting_group(struct fc_http_call *call, struct fc_span former,
                             char out[FC_RESTRICTED_NAME_BYTES_MAX + 1]);
/* Answers 400 and returns true if a client that sends this parameter probably meant "for". */
bool fc_http_refuse_mistake_for_group(struct fc_http_call *call, struct fc_span name,
                                      struct fc_span value);
/* Answers 400 and returns true if the request says "public=false" and names no group. For routes
 * that preview or schedule a publication; fc_http_write calls it for the others. */
bool fc_http_refuse_public_false(struct fc_http_call *call);

/* Asks the daemon for the change in the caller's name and for the request's audience; `then` as in
 * fc_http_ask. Of the audience, the handler states only `otherwise`. */
void fc_http_write(struct fc_http_call *call, struct fc_write write, fc_http_then *then);

/* For the server, before the handler. It may answer the call. */
void fc_http_check_write_query(struct fc_http_call *call);

#endif
