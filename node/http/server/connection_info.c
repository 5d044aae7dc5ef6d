/* Connection details and headers of a request, from libmicrohttpd. A `link` is the library's struct
 * MHD_Connection. The functions are declared in inside.h and http.h. */
#include <poll.h>
#include <strings.h>

#include "node/http/server/inside.h"
#include "node/os/clock.h"
#include "node/os/libmicrohttpd.h"

/* A client that has closed only its sending side cannot be told from one that has left. So a
 * request is not considered abandoned until this long after it arrived. */
enum { HALF_CLOSE_GRACE_US = 1000 * 1000 };

/* The library parses the first Cookie header that it finds, but cookies.c does its own parsing. So
 * an empty header with this name is added before the real ones. Lookups recognise that header by
 * comparing the name's pointer, and skip it. */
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
    return fc_clock_mono_us() - call->complete_us >= HALF_CLOSE_GRACE_US && poll(&socket, 1, 0) > 0;
}

bool fc_http_connection_address(void *link, struct fc_http_address *out)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(link, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    return info && fc_http_address_read(info->client_addr, out);
}

struct header_search {
    const char *name, *value;
    bool wants_last;
};

static enum MHD_Result match_header(void *cls, enum MHD_ValueKind kind, const char *name,
                                    const char *value)
{
    struct header_search *search = cls;
    (void)kind;
    if (value && name != placeholder && strcasecmp(name, search->name) == 0)
        search->value = value;
    return search->value && !search->wants_last ? MHD_NO : MHD_YES;
}

static const char *find_header(const struct fc_http_call *call, const char *name, bool wants_last)
{
    struct header_search search = {.name = name, .wants_last = wants_last};
    MHD_get_connection_values(call->link, MHD_HEADER_KIND, match_header, &search);
    return search.value;
}

const char *fc_http_header(const struct fc_http_call *call, const char *name)
{
    return find_header(call, name, false);
}

/* Returns the value of the last header with this name, or NULL. */
const char *fc_http_connection_last(const struct fc_http_call *call, const char *name)
{
    return find_header(call, name, true);
}
