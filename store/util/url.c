#include "store/util/url.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"

static struct fc_span skip_bytes(struct fc_span text, size_t len)
{
    return fc_span(text.data + len, text.len - len);
}

/* Consumes `rest` up to the first of the characters in `delimiters`. */
static struct fc_span take_until(struct fc_span *rest, const char *delimiters)
{
    size_t len = rest->len;
    for (; *delimiters && len > 0; delimiters++) {
        const uint8_t *found = memchr(rest->data, *delimiters, len);
        len = found ? (size_t)(found - rest->data) : len;
    }
    const struct fc_span taken = fc_span(rest->data, len);
    *rest = skip_bytes(*rest, len);
    return taken;
}

size_t fc_url_scheme_len(struct fc_span text)
{
    for (size_t i = 0; i < text.len; i++) {
        const uint8_t c = text.data[i];
        if (i > 0 && c == ':')
            return i + 1;
        const bool valid_after_first = fc_ascii_digit(c) || c == '+' || c == '-' || c == '.';
        if (!fc_ascii_letter(c) && (i == 0 || !valid_after_first))
            break;
    }
    return 0;
}

/* Fills in the authority and its parts. `rest` begins with the authority, whose first `prefix_len`
 * bytes are the "//", if any. */
static void split_from_authority(struct fc_span rest, size_t prefix_len, struct fc_url *url)
{
    const uint8_t *start = rest.data;
    rest = skip_bytes(rest, prefix_len);
    struct fc_span host = take_until(&rest, "/?#");
    const uint8_t *at_sign = memrchr(host.data, '@', host.len);
    url->authority = fc_span(start, prefix_len + host.len);
    if (at_sign) {
        url->user = fc_span(host.data, (size_t)(at_sign - host.data));
        host = skip_bytes(host, url->user.len + 1);
    }

    struct fc_span port = host;
    /* The colons within an IPv6 address do not start the port. */
    if (host.len > 0 && host.data[0] == '[')
        (void)take_until(&port, "]");
    (void)take_until(&port, ":");
    url->host = fc_span(host.data, host.len - port.len);
    url->port = port.len > 0 ? skip_bytes(port, 1) : port;
}

/* With `typed`, a text without "//" begins with its authority: in "localhost:8080", "localhost" is
 * the host and not a scheme. */
static struct fc_url split_url(struct fc_span text, bool typed)
{
    if (text.len == 0)
        text = fc_span("", 0); /* its data may have been NULL */
    const struct fc_span empty = fc_span(text.data, 0);
    struct fc_url url = {
        .scheme = fc_span(text.data, fc_url_scheme_len(text)), .host = empty, .port = empty};
    const bool has_slashes = fc_span_begins(skip_bytes(text, url.scheme.len), fc_span_str("//"));
    if (typed && !has_slashes)
        url.scheme = empty;
    text = skip_bytes(text, url.scheme.len);

    url.authority = fc_span(text.data, 0);
    if (has_slashes || typed)
        split_from_authority(text, has_slashes ? 2 : 0, &url);
    text = skip_bytes(text, url.authority.len);

    url.path = take_until(&text, "?#");
    url.query = take_until(&text, "#");
    url.fragment = text;
    return url;
}

struct fc_url fc_url_split(struct fc_span text)
{
    return split_url(text, false);
}

struct fc_url fc_url_split_typed(const char *text)
{
    return split_url(fc_ascii_trim(fc_span_str(text)), true);
}

bool fc_url_is_web(struct fc_span text)
{
    return fc_ascii_begins(text, "https://") || fc_ascii_begins(text, "http://");
}

struct fc_span fc_url_host(struct fc_span iri)
{
    static const char did[] = "did:web:";
    if (fc_ascii_begins(iri, did)) {
        iri = skip_bytes(iri, sizeof did - 1);
        /* In a did:web, ':' starts the path, and "%3A" the port. */
        return take_until(&iri, ":%/?#");
    }
    const struct fc_url url = fc_url_split(fc_ascii_trim(iri));
    return fc_span(url.host.data, url.scheme.len > 0 ? url.host.len : 0);
}

struct fc_span fc_host_without_www(struct fc_span host)
{
    const size_t len = strlen("www.");
    const bool has_www =
        fc_ascii_begins(host, "www.") && memchr(host.data + len, '.', host.len - len);
    return has_www ? skip_bytes(host, len) : host;
}

bool fc_url_domain_contains(struct fc_span domain_iri, struct fc_span iri)
{
    struct fc_span domain = fc_host_without_www(fc_url_host(domain_iri)), host = fc_url_host(iri);
    if (domain.len == 0 || host.len < domain.len)
        return false;
    struct fc_span suffix = skip_bytes(host, host.len - domain.len);
    return strncasecmp((const char *)suffix.data, (const char *)domain.data, domain.len) == 0 &&
           (host.len == domain.len || suffix.data[-1] == '.');
}

struct fc_span fc_url_query(const char *url)
{
    return fc_url_split(fc_span_str(url)).query;
}

bool fc_url_next_parameter(struct fc_span *query, struct fc_url_parameter *parameter)
{
    while (query->len > 0) {
        *query = skip_bytes(*query, 1); /* the "?" or "&" */
        struct fc_span rest = take_until(query, "&");
        *parameter = (struct fc_url_parameter){.whole = rest};
        parameter->name = take_until(&rest, "=");
        if (rest.len > 0)
            parameter->value = skip_bytes(rest, 1);
        if (parameter->whole.len > 0)
            return true;
    }
    return false;
}

bool fc_url_query_get(const char *url, const char *name, char out[FC_URL_BYTES])
{
    struct fc_url_parameter parameter;
    out[0] = 0;
    for (struct fc_span query = fc_url_query(url); fc_url_next_parameter(&query, &parameter);) {
        if (!fc_span_eq(parameter.name, fc_span_str(name)))
            continue;
        struct fc_buf decoded = {};
        /* A value that cannot be decoded is returned as written. */
        if (fc_percent_decode(parameter.value, true, &decoded) == FC_OK && decoded.len > 0)
            parameter.value = fc_buf_span(&decoded);
        if (parameter.value.len > 0)
            (void)snprintf(out, FC_URL_BYTES, "%.*s", (int)parameter.value.len,
                           (const char *)parameter.value.data);
        fc_buf_finish(&decoded);
        return true;
    }
    return false;
}

void fc_url_query_without(const char *url, const char *const *names, char out[FC_URL_BYTES])
{
    struct fc_span query = fc_url_query(url);
    struct fc_url_parameter parameter;
    char separator = '?';
    (void)snprintf(out, FC_URL_BYTES, "%.*s", (int)((const char *)query.data - url), url);
    while (fc_url_next_parameter(&query, &parameter)) {
        if (fc_span_is_one_of(parameter.name, names))
            continue;
        const size_t used = strlen(out);
        (void)snprintf(out + used, FC_URL_BYTES - used, "%c%.*s", separator,
                       (int)parameter.whole.len, (const char *)parameter.whole.data);
        separator = '&';
    }
}

bool fc_url_query_add(char url[FC_URL_BYTES], const char *name, const char *value)
{
    struct fc_buf encoded = {};
    size_t used = strlen(url), space_left = FC_URL_BYTES - used;
    char separator = strchr(url, '?') ? '&' : '?';
    fc_percent_encode(fc_span_str(value), &encoded);
    fc_buf_append(&encoded, "", 1);
    bool fits = false;
    if (!encoded.failed) {
        int len = snprintf(url + used, space_left, "%c%s=%s", separator, name,
                           (const char *)encoded.data);
        fits = (size_t)len < space_left;
    }
    fc_buf_finish(&encoded);
    return fits;
}

/* Returns the byte that the %XX at position `at` stands for, or 0 if the escape is invalid. */
static uint8_t decode_escape(struct fc_span text, size_t at)
{
    if (at + 2 >= text.len)
        return 0;
    int high = fc_ascii_hex(text.data[at + 1]), low = fc_ascii_hex(text.data[at + 2]);
    if (high < 0 || low < 0)
        return 0;
    return (uint8_t)(high * 16 + low);
}

enum fc_err fc_percent_decode(struct fc_span text, bool plus_is_space, struct fc_buf *out)
{
    size_t start = out->len, len = 0;
    if (text.len == 0)
        return FC_OK;
    uint8_t *decoded = fc_buf_extend(out, text.len);
    if (!decoded)
        return FC_E_NOMEM;

    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '%') {
            c = decode_escape(text, i);
            i += 2;
        } else if (c == '+' && plus_is_space) {
            c = ' ';
        }
        if (c == 0) {
            out->len = start;
            return FC_E_FORMAT;
        }
        decoded[len++] = c;
    }
    out->len = start + len;
    return FC_OK;
}

static bool is_unreserved(uint8_t c)
{
    return fc_ascii_alnum(c) || c == '-' || c == '.' || c == '_' || c == '~';
}

void fc_percent_encode(struct fc_span text, struct fc_buf *out)
{
    static const char digits[] = "0123456789ABCDEF";
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        const char escaped[3] = {'%', digits[c >> 4], digits[c & 15]};
        if (is_unreserved(c))
            fc_buf_append(out, &c, 1);
        else
            fc_buf_append(out, escaped, sizeof escaped);
    }
}
