#include "net/transport/endpoint.h"

#include <string.h>

#include "store/util/ascii.h"

static const char scheme[] = "tcp://";

bool fc_endpoint_split(struct fc_span endpoint, struct fc_endpoint_parts *out)
{
    size_t skip = sizeof scheme - 1;
    const uint8_t *colon;
    if (endpoint.len <= skip || endpoint.len > FC_ENDPOINT_BYTES_MAX ||
        memcmp(endpoint.data, scheme, skip) != 0)
        return false;
    struct fc_span rest = fc_span(endpoint.data + skip, endpoint.len - skip);
    colon = memrchr(rest.data, ':', rest.len);
    if (!colon)
        return false;
    out->host = fc_span(rest.data, (size_t)(colon - rest.data));
    out->port = fc_span(colon + 1, rest.len - out->host.len - 1);
    out->bracketed =
        out->host.len > 2 && out->host.data[0] == '[' && out->host.data[out->host.len - 1] == ']';
    if (out->bracketed)
        out->host = fc_span(out->host.data + 1, out->host.len - 2);
    return out->host.len > 0;
}

static bool is_star(struct fc_span text)
{
    return text.len == 1 && text.data[0] == '*';
}

static bool host_ok(const struct fc_endpoint_parts *parts)
{
    return fc_span_is_made_of(parts->host,
                              parts->bracketed ? FC_ASCII_ALNUM ":.%" : FC_ASCII_ALNUM ".-_");
}

static bool port_ok(struct fc_span port)
{
    uint64_t value;
    return port.len <= 5 && fc_span_uint(port, 65535, &value) && value > 0;
}

bool fc_endpoint_bindable(struct fc_span endpoint)
{
    struct fc_endpoint_parts parts;
    return fc_endpoint_split(endpoint, &parts) &&
           ((is_star(parts.host) && !parts.bracketed) || host_ok(&parts)) &&
           (is_star(parts.port) || port_ok(parts.port));
}

bool fc_endpoint_by_name(const struct fc_endpoint_parts *parts)
{
    return !parts->bracketed && !is_star(parts->host) &&
           !fc_span_is_made_of(parts->host, "0123456789.");
}
