#include "node/http/server/origin.h"

#include <string.h>
#include <strings.h>

#include "node/http/server/inside.h"

/* Whether `origin` is the first `len` bytes of `url`. */
static bool matches(const char *origin, const char *url, size_t len)
{
    return strncasecmp(url, origin, len) == 0 && origin[len] == 0;
}

bool fc_http_origin_is_listed(const struct fc_http_call *call, const char *origin)
{
    const struct fc_config_http *config = call->server->setup.config;
    for (uint32_t i = 0; i < config->cors_count; i++) {
        const char *listed = config->cors[i];
        size_t len = strlen(listed);
        if (len > 0 && listed[len - 1] == '/')
            len--;
        if (strcmp(listed, "*") != 0 && matches(origin, listed, len))
            return true;
    }
    return false;
}

bool fc_http_origin_is_trusted(const struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    const char *origin = fc_http_header(call, "Origin");
    /* A plain http: URL counts as secure only if it is on the local machine. */
    if (!origin || fc_http_origin_is_listed(call, origin) ||
        (strncmp(origin, "http:", 5) == 0 && fc_url_is_secure(origin)))
        return true;

    /* Compare with this server's origin, which is its base URL without the path. Unless public_url
     * is set, the base URL comes from the Host header. That header is trusted only over HTTPS,
     * where a rebound name fails the certificate check. Otherwise the listening address is used. */
    size_t len = strlen(fc_http_base(call, base)) - strlen(fc_http_root(call));
    if (call->server->setup.config->public_url[0] || strncmp(base, "https:", 6) == 0)
        return matches(origin, base, len);
    return matches(origin, call->server->url, strlen(call->server->url));
}
