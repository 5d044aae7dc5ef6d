#include "node/http/server/restore_gate.h"

#include <string.h>

#include "node/http/server/inside.h"
#include "node/state/home/restored.h"

/* Routes that show no entry. A new route waits unless it is listed. */
static bool is_open(const char *pattern)
{
    static const char *const prefixes[] = {"/healthz",         "/readyz",          "/metrics",
                                           "/assets/",         "/v1/status",       "/v1/peers",
                                           "/v1/nodes",        "/v1/charter",      "/v1/records",
                                           "/v1/applications", "/v1/openapi.json", "/v1/session"};
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp(pattern, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

bool fc_http_restore_gate(struct fc_http_call *call)
{
    struct fc_http *http = call->server;
    if (__atomic_load_n(&http->caught_up, __ATOMIC_RELAXED))
        return false;
    if (!http->setup.home || !fc_restored_pending(http->setup.home)) {
        __atomic_store_n(&http->caught_up, true, __ATOMIC_RELAXED);
        return false;
    }
    if (is_open(call->route->pattern))
        return false;
    fc_http_set(call, "Retry-After", "30");
    fc_http_fail(call, 503, "RESTORED",
                 "This node was " FC_RESTORED_TEXT ". Try again later, or use another node.");
    return true;
}
