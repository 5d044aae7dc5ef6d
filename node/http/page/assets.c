/* Serves the page's files under the version of them all, so that a browser keeps them for good. */
#include "node/control/i18n/files.h"
#include "node/http/server/http.h"

#include FC_WEB_VERSION_FILE

static void reply_asset(struct fc_http_call *call, const char *media_type, struct fc_span bytes)
{
    fc_http_set(call, "Cache-Control", "public, max-age=31536000, immutable");
    fc_http_etag(call, FC_WEB_VERSION);
    fc_http_reply_static(call, 200, media_type, bytes);
}

static void get_asset(struct fc_http_call *call)
{
    const struct fc_span name = fc_http_param(call, "name");
    const struct fc_page_file *file = fc_page_file_find(name);
    if (file)
        reply_asset(call, file->media_type, file->bytes);
    else
        fc_http_fail(call, 404, "MISSING", "No such file. Reload the page.");
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/assets/" FC_WEB_VERSION "/{name*}", get_asset, 0, FC_HTTP_OPEN},
};
const struct fc_http_group fc_page_assets = {"assets", routes, sizeof routes / sizeof routes[0]};
