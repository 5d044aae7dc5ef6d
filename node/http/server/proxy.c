/* Reverse proxy support: the server's public URL and the forwarding headers. Only proxies that the
 * operator configured are trusted, since any client can forge such headers. */
#include <stdio.h>
#include <string.h>

#include "node/http/server/inside.h"
#include "node/http/syntax/forwarded.h"
#include "node/os/address.h"
#include "store/util/url.h"

static bool is_trusted_proxy(const struct fc_config_http *config,
                             const struct fc_http_address *address)
{
    struct fc_ip_network network;
    for (uint32_t i = 0; i < config->proxies_count; i++) {
        if (fc_network_read(config->proxies[i], &network) &&
            fc_network_has(&network, address->bytes, address->six)) {
            return true;
        }
    }
    return false;
}

/* Reads a value that a proxy has forwarded. It is taken from `header`, such as "X-Forwarded-For".
 * If that header is absent, it is taken from the parameter `name`, such as "for", of the standard
 * Forwarded header. Returns false if there is no value, or if the proxy is not trusted. */
bool fc_http_forwarded(const struct fc_http_call *call, const char *header, const char *name,
                       struct fc_span *value)
{
    struct fc_http_address address;
    const char *x_header = fc_http_connection_last(call, header);
    const char *standard = x_header ? nullptr : fc_http_connection_last(call, "Forwarded");
    if ((!x_header && !standard) || !fc_http_connection_address(call->link, &address) ||
        !is_trusted_proxy(call->server->setup.config, &address)) {
        return false;
    }
    if (standard)
        return fc_forwarded_value(fc_span_str(standard), name, value);
    *value = fc_forwarded_last(fc_span_str(x_header));
    return value->len > 0;
}

/* Validates a Host value (RFC 9110, 7.2): it must not contain URL delimiters. */
static bool is_valid_host(struct fc_span host)
{
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._:[]";
    for (size_t i = 0; i < host.len; i++)
        if (!memchr(allowed, host.data[i], sizeof allowed - 1))
            return false;
    return host.len > 0 && host.len < 256;
}

/* Writes the URL with which absolute links begin, without a final slash: http.public_url, or else
 * the URL by which the client reached this server. */
char *fc_http_base(const struct fc_http_call *call, char out[FC_HTTP_BASE_BYTES])
{
    const char *listen_url = call->server->url, *host_header = fc_http_header(call, "Host");
    const char *public_url = call->server->setup.config->public_url;
    /* `authority` is set if the request line has an absolute URL. It overrides the Host header. */
    struct fc_span host = call->authority;
    if (host.len == 0)
        host = fc_span_str(host_header ? host_header : "");
    struct fc_span scheme = fc_span_str(strncmp(listen_url, "https:", 6) == 0 ? "https" : "http");
    if (public_url[0]) {
        snprintf(out, FC_HTTP_BASE_BYTES, "%s", public_url);
        return out;
    }

    (void)fc_http_forwarded(call, "X-Forwarded-Host", "host", &host);
    (void)fc_http_forwarded(call, "X-Forwarded-Proto", "proto", &scheme);
    if (!is_valid_host(host)) {
        snprintf(out, FC_HTTP_BASE_BYTES, "%s%s", listen_url, call->root);
        return out;
    }
    snprintf(out, FC_HTTP_BASE_BYTES, "http%s://%.*s%s",
             fc_span_eq(scheme, fc_span_str("https")) ? "s" : "", (int)host.len,
             (const char *)host.data, call->root);
    return out;
}

/* Accepts only an absolute path in which no segment is empty or starts with a dot. A prefix such as
 * "//evil.example" would make the response link to another host. */
static bool is_valid_prefix(struct fc_span prefix)
{
    static const char allowed[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._~/";
    for (size_t i = 0; i < prefix.len; i++) {
        bool starts_segment = i > 0 && prefix.data[i - 1] == '/';
        if (!memchr(allowed, prefix.data[i], sizeof allowed - 1) ||
            (starts_segment && memchr("/.", prefix.data[i], 2))) {
            return false;
        }
    }
    return prefix.len > 1 && prefix.len < FC_HTTP_ROOT_BYTES && prefix.data[0] == '/';
}

/* Sets `call->root`, the path below which clients see this server, such as "/catalogue". It is
 * empty if there is none. */
void fc_http_find_root(struct fc_http_call *call)
{
    const char *url = call->server->setup.config->public_url;
    struct fc_span prefix = fc_span_str(fc_url_path(url));
    if (!url[0] && fc_http_forwarded(call, "X-Forwarded-Prefix", "prefix", &prefix)) {
        if (prefix.len > 0 && prefix.data[prefix.len - 1] == '/')
            prefix.len--;
        if (!is_valid_prefix(prefix))
            prefix.len = 0;
    }
    snprintf(call->root, sizeof call->root, "%.*s", (int)prefix.len, (const char *)prefix.data);
}

const char *fc_http_root(const struct fc_http_call *call)
{
    return call->root;
}

const char *fc_http_catalogue(const struct fc_http_call *call)
{
    return call->server->setup.config->catalogue_url;
}
