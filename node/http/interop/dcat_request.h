/* The parameters of a request for a page of /dcat, and the URLs of the pages that go with it. */
#ifndef FC_NODE_HTTP_INTEROP_DCAT_REQUEST_H
#define FC_NODE_HTTP_INTEROP_DCAT_REQUEST_H

#include "node/http/interop/dcat_selection.h"
#include "node/http/server/http.h"

struct fc_dcat_request {
    uint64_t limit; /* entries on a page, at least 1 */
    bool profile;   /* no more than the shapes of DCAT-AP allow */
    struct fc_dcat_selection selection;
    struct fc_dcat_position after;
    struct fc_buf parameters; /* all but `page`, encoded, each after an "&" */
};
/* False: the call has been answered with an error. Finish the request either way. */
bool fc_dcat_request_read(struct fc_dcat_request *request, struct fc_http_call *call);
void fc_dcat_request_finish(struct fc_dcat_request *request);

/* The URL of the page after a position (NULL: of the first), such as BASE/dcat/catalog.ttl?page=...
 * The caller frees it. NULL: out of memory. */
char *fc_dcat_request_url(const struct fc_dcat_request *request, const char *base,
                          const char *extension, const struct fc_dcat_position *after);

#endif
