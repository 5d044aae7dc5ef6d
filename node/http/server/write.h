/* How a request that changes a feed says who may read the new document.
 *
 * That "audience" is either everyone ("public=true") or one group ("for=GROUP"). A new document is
 * public by default, so a mistake such as "group=partners" would publish a confidential offer. The
 * server therefore refuses parameters that look like a failed attempt to restrict the offer. */
#ifndef FC_NODE_HTTP_SERVER_WRITE_H
#define FC_NODE_HTTP_SERVER_WRITE_H

#include "node/control/rpc/write_request.h"
#include "node/formats/restricted/restricted.h"
#include "node/http/server/http.h"

/* How much of a parameter's name an error message quotes. */
enum { FC_HTTP_QUOTED_NAME_BYTES = 40 };

/* The audience that a request names. It is all zero if the request names none. */
struct fc_api_audience {
    char group[FC_RESTRICTED_NAME_BYTES_MAX + 1];
    bool is_public;
};

/* Returns the audience from the path's {group}, or from the query's "for" and "public". */
const struct fc_api_audience *fc_http_audience(struct fc_http_call *call);

/* Writes the group that the document will belong to, or "" if it will be public. `former` is the
 * group of the entry being edited, or empty; it applies if the request names no audience. */
void fc_http_resulting_group(struct fc_http_call *call, struct fc_span former,
                             char out[FC_RESTRICTED_NAME_BYTES_MAX + 1]);

/* Checks one query parameter. If it looks like a failed attempt to restrict the offer, answers 400
 * and returns true. */
bool fc_http_refuse_mistake_for_group(struct fc_http_call *call, struct fc_span name,
                                      struct fc_span value);

/* Answers 400 and returns true if the request says "public=false" and names no group. For routes
 * that preview, upload or schedule a publication; fc_http_write calls it for the others. */
bool fc_http_refuse_public_false(struct fc_http_call *call);

/* Reads and checks the audience, and refuses parameters that the route does not list. The server
 * calls this before the handler; it may answer the call with 400. */
void fc_http_check_write_query(struct fc_http_call *call);

#endif
