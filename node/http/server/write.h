/* How a route changes a feed. The audience of a write is who may read it: everyone, or one group
 * ("for=GROUP"). Before a publisher's route runs, the server reads the audience, and refuses
 * parameters that look like a failed attempt to restrict the offer, which would otherwise become
 * public. */
#ifndef FC_NODE_HTTP_SERVER_WRITE_H
#define FC_NODE_HTTP_SERVER_WRITE_H

#include "node/control/rpc/write_request.h"
#include "node/formats/restricted/restricted.h"
#include "node/http/server/http.h"

/* How much of a parameter's name an error message quotes. */
enum { FC_HTTP_QUOTED_NAME_BYTES = 40 };

struct fc_api_audience { /* all zero: the request names none */
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1];
    bool is_public;
};

/* Returns the audience from the path's {group}, or from the query's "for" and "public". */
const struct fc_api_audience *fc_http_audience(struct fc_http_call *call);

/* Writes the group that the document will belong to, or "" if it will be public. `former` is the
 * group of the entry being edited, or empty; it applies if the request names no audience. */
void fc_http_resulting_group(struct fc_http_call *call, struct fc_span former,
                             char out[FC_RESTRICTED_NAME_BYTES_MAX + 1]);

/* Answers 400 and returns true if a client that sends this parameter probably meant "for". */
bool fc_http_refuse_mistake_for_group(struct fc_http_call *call, struct fc_span name,
                                      struct fc_span value);

/* Answers 400 and returns true if the request says "public=false" and names no group. For routes
 * that preview or schedule a publication; fc_http_write calls it for the others. */
bool fc_http_refuse_public_false(struct fc_http_call *call);

/* Asks the daemon to make the change in the caller's name, and continues with `then` as fc_http_ask
 * does. The handler sets only `otherwise` in `write.audience`; the rest comes from the request. */
void fc_http_write(struct fc_http_call *call, struct fc_write write, fc_http_then *then);

/* Reads and checks the audience. The server calls this before the handler; it may answer the call
 * with 400. */
void fc_http_check_write_query(struct fc_http_call *call);

#endif
