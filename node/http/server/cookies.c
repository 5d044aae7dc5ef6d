#include "node/http/server/cookies.h"

#include <stdio.h>
#include <strings.h>

#include "node/http/server/inside.h"

enum { NAME_BYTES = 48, LOGIN_SECONDS = 30 * 60 };

bool fc_cookie_parse(const char *header, const char *name, struct fc_hash *value)
{
    char digits[65] = "";
    size_t name_len = strlen(name), found = 0;
    for (const char *at = header; at && *at;) {
        at += strspn(at, "; \t");
        size_t len = strcspn(at, ";");
        if (len > name_len && strncmp(at, name, name_len) == 0 && at[name_len] == '=') {
            found++;
            if (len == name_len + 1 + 64)
                memcpy(digits, at + name_len + 1, 64);
        }
        at += len;
    }
    return found == 1 && digits[0] && fc_unhex(digits, value->b, sizeof value->b) == FC_OK;
}

/* Writes the cookie's name, and returns whether the server's base URL is https. Browsers share
 * cookies between all ports of a host. To keep two nodes on one host apart, the name ends with 12
 * hex digits of the hash of the base URL. */
static bool make_cookie_name(const struct fc_http_call *call, enum fc_cookie cookie,
                             char name[NAME_BYTES])
{
    char base[FC_HTTP_BASE_BYTES], tag[13];
    bool is_https = strncmp(fc_http_base(call, base), "https:", 6) == 0;
    /* Browsers accept the stricter "__Host-" prefix only for the path "/", so a server that is
     * published below a path must use "__Secure-". */
    const char *prefix = fc_http_root(call)[0] ? "__Secure-" : "__Host-";
    fc_hex(fc_hash("fedcat.cookie.1", fc_span_str(base)).b, 6, tag);
    (void)snprintf(name, NAME_BYTES, "%sfedcat-%s-%s", is_https ? prefix : "",
                   cookie == FC_COOKIE_SESSION ? "session" : "login", tag);
    return is_https;
}

bool fc_cookie_get(const struct fc_http_call *call, enum fc_cookie cookie, struct fc_hash *value)
{
    char name[NAME_BYTES];
    (void)make_cookie_name(call, cookie, name);
    return fc_cookie_parse(fc_http_header(call, "Cookie"), name, value);
}

/* The login cookie must come back with the identity provider's redirect, hence Lax. */
void fc_cookie_set(struct fc_http_call *call, enum fc_cookie cookie, const struct fc_hash *value)
{
    char name[NAME_BYTES], digits[65] = "", max_age[32] = "", header[256 + FC_HTTP_ROOT_BYTES];
    bool is_https = make_cookie_name(call, cookie, name);
    if (value)
        fc_hex(value->b, sizeof value->b, digits);
    if (!value || cookie == FC_COOKIE_LOGIN)
        (void)snprintf(max_age, sizeof max_age, "; Max-Age=%d", value ? LOGIN_SECONDS : 0);
    (void)snprintf(header, sizeof header, "%s=%s; Path=%s/; HttpOnly; SameSite=%s%s%s", name,
                   digits, fc_http_root(call), cookie == FC_COOKIE_SESSION ? "Strict" : "Lax",
                   is_https ? "; Secure" : "", max_age);
    fc_http_set(call, "Set-Cookie", header);
}

/* Prefers Sec-Fetch-Site, which no page can set, and which also works behind a proxy that rewrites
 * the host. Without it, compares Origin with the base URL. */
bool fc_http_is_same_origin(const struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    const char *origin = fc_http_header(call, "Origin");
    const char *site = fc_http_header(call, "Sec-Fetch-Site");
    if (!origin)
        return false;
    if (site)
        return strcmp(site, "same-origin") == 0;
    /* The server's own origin is its base URL without the path, which fc_http_root returns. */
    size_t len = strlen(fc_http_base(call, base)) - strlen(fc_http_root(call));
    return strlen(origin) == len && strncasecmp(origin, base, len) == 0;
}

bool fc_http_is_secure(const struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_http_address address;
    struct fc_span client;
    if (call->server->setup.config->sign_in.allow_plain_http ||
        strncmp(fc_http_base(call, base), "https:", 6) == 0)
        return true;
    /* Plain HTTP is accepted only from this machine. If a trusted proxy names the client, that
     * address decides. Otherwise the base URL must be a local one, which fc_url_is_secure
     * checks. */
    if (fc_http_forwarded(call, "X-Forwarded-For", "for", &client))
        return fc_http_address_forwarded(client, &address) && address.loopback;
    return fc_url_is_secure(base);
}

bool fc_http_is_confidential(const struct fc_http_call *call)
{
    char base[FC_HTTP_BASE_BYTES];
    struct fc_http_address address;
    struct fc_span scheme, client;
    bool has_forwarded_scheme = fc_http_forwarded(call, "X-Forwarded-Proto", "proto", &scheme);
    bool is_proxied = fc_http_forwarded(call, "X-Forwarded-For", "for", &client);
    bool is_local = fc_http_connection_address(call->link, &address) && address.loopback;
    bool public_https = strncmp(fc_http_base(call, base), "https:", 6) == 0;

    /* Did the client use HTTPS? If a trusted proxy names the scheme, that decides. Otherwise it did
     * if this server speaks TLS itself, or if the public URL is https and the request came through
     * the proxy, as one from this machine is assumed to. */
    if (has_forwarded_scheme) {
        if (fc_span_eq(scheme, fc_span_str("https")))
            return true;
    } else if (call->server->tls.certificate || (public_https && (is_local || is_proxied))) {
        return true;
    }

    /* Plain HTTP is confidential only if the client is on this machine. A trusted proxy can say so.
     * Otherwise the connection and the URL must be local, and no header may point to a proxy. */
    if (is_proxied)
        return fc_http_address_forwarded(client, &address) && address.loopback;
    return is_local && !has_forwarded_scheme && fc_url_is_secure(base) &&
           !fc_http_header(call, "X-Forwarded-For") && !fc_http_header(call, "Forwarded");
}
