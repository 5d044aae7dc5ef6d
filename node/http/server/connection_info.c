/* Connection details of a request, from libmicrohttpd. */
#include <microhttpd.h>
#include <poll.h>
#include <strings.h>

#include "node/http/server/inside.h"
#include "node/os/clock.h"

enum { HALF_CLOSED_US = 1000 * 1000 };

static const char placeholder[] = "Cookie";

void fc_http_connection_hide_cookies(void *link)
{
    MHD_set_connection_value(link, MHD_HEADER_KIND, placeholder, "");
}

bool fc_http_connection_is_placeholder(const char *name)
{
    return name == placeholder;
}

bool fc_http_connection_is_abandoned(const struct fc_http_call *call)
{
    struct pollfd socket = {.fd = call->fd, .events = POLLRDHUP};
    return fc_clock_mono_us() - call->complete_us >= HALF_CLOSED_US && poll(&socket, 1, 0) > 0;
}

bool fc_http_connection_address(void *link, struct fc_http_address *out)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(link, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    return info && fc_http_address_read(info->client_addr, out);
}

struct sought {
    const char *name, *value;
    bool last;
};

static enum MHD_Result note_value(void *cls, enum MHD_ValueKind kind, const char *name,
                                  const char *value)
{
    struct sought *sought = cls;
    (void)kind;
    if (value && name != placeholder && strcasecmp(name, sought->name) == 0)
        sought->value = value;
    return sought->value && !sought->last ? MHD_NO : MHD_YES;
}

static const char *find_header(const struct fc_http_call *call, const char *name, bool last)
{
    struct sought sought = {.name = name, .last = last};
    MHD_get_connection_values(call->link, MHD_HEADER_KIND, note_value, &sought);
    return sought.value;
}

const char *fc_http_header(const struct fc_http_call *call, const char *name)
{
    return find_header(call, name, false);
}

const char *fc_http_connection_last(const struct fc_http_call *call, const char *name)
{
    return find_header(call, name, true);
}
