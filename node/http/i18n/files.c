/* The page's files, under the version of them all, so that a browser keeps them for good. */
#include "node/http/i18n/files.h"

#include <pthread.h>

#include "node/http/i18n/page_tables.h"
#include "node/http/server/http.h"

#include FC_WEB_VERSION_FILE

#define TABLES "js/facets.js"

/* The build lists the files of node/web. */
static const struct asset {
    const char *name, *media_type;
    struct fc_span bytes;
} assets[] = {
#include FC_WEB_FILES
};

struct fc_span fc_page_document(void)
{
    static const uint8_t bytes[] = {
#embed FC_WEB_PAGE
    };
    return fc_span(bytes, sizeof bytes);
}

void fc_page_files(void (*each)(void *ctx, const char *name, struct fc_span bytes), void *ctx)
{
    each(ctx, TABLES, fc_page_tables());
    for (size_t i = 0; i < sizeof assets / sizeof assets[0]; i++) {
        each(ctx, assets[i].name, assets[i].bytes);
    }
}

static void reply_asset(struct fc_http_call *call, const char *media_type, struct fc_span bytes)
{
    fc_http_set(call, "Cache-Control", "public, max-age=31536000, immutable");
    fc_http_etag(call, FC_WEB_VERSION);
    fc_http_reply_static(call, 200, media_type, bytes);
}

static void get_asset(struct fc_http_call *call)
{
    struct fc_span name = fc_http_param(call, "name");
    if (fc_span_eq(name, fc_span_str(TABLES))) {
        reply_asset(call, "text/javascript; charset=utf-8", fc_page_tables());
        return;
    }
    for (size_t i = 0; i < sizeof assets / sizeof assets[0]; i++) {
        const struct asset *asset = &assets[i];
        if (fc_span_eq(name, fc_span_str(asset->name))) {
            reply_asset(call, asset->media_type, asset->bytes);
            return;
        }
    }
    fc_http_fail(call, 404, "MISSING", "No such file. Reload the page.");
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/assets/" FC_WEB_VERSION "/{name*}", get_asset, 0, FC_HTTP_OPEN},
};
const struct fc_http_group fc_page_assets = {"assets", routes, sizeof routes / sizeof routes[0]};

/* -- lazy json --------------------------------------------------------------------------------- */

static pthread_mutex_t parsing = PTHREAD_MUTEX_INITIALIZER; /* guards changes of each `value` */

const struct fc_json_value *fc_lazy_json_get(struct fc_lazy_json *file)
{
    if (!file->value) {
        struct fc_json_value *parsed;
        pthread_mutex_lock(&parsing);
        if (!file->value && fc_json_parse(file->bytes, &parsed, NULL) == FC_OK)
            file->value = parsed;
        pthread_mutex_unlock(&parsing);
    }
    return file->value;
}
