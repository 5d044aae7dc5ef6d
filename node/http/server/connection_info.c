/* Connection details of a request, from libmicrohttpd. */
#include <microhttpd.h>
#include <strings.h>

#include "node/http/server/inside.h"

const char *fc_http_header(const struct fc_http_call *call, const char *name)
{
    return MHD_lookup_connection_value(call->link, MHD_HEADER_KIND, name);
}

bool fc_http_connection_address(void *link, struct fc_http_address *out)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(link, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    return info && fc_http_address_read(info->client_addr, out);
}

struct sought {
    const char *name, *last;
};

static enum MHD_Result note_value(void *cls, enum MHD_ValueKind kind, const char *name,
                                  const char *value)
{
    struct sought *sought = cls;
    (void)kind;
    if (value && strcasecmp(name, sought->name) == 0)
        sought->last = value;
    return MHD_YES;
}

const char *fc_http_connection_last(const struct fc_http_call *call, const char *name)
{
    struct sought sought = {.name = name};
    MHD_get_connection_values(call->link, MHD_HEADER_KIND, note_value, &sought);
    return sought.last;
}
