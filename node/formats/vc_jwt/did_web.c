#include "node/formats/vc_jwt/did_web.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"
#include "store/util/limits.h"
#include "store/util/url.h"

enum { HTTPS_PORT = 443, HOST_BYTES_MAX = 253 };

/* The location of a DID document, normalised for comparison. For example, did:web:example.org:a and
 * https://example.org/a both give example.org, 443 and "/a/did.json". */
struct location {
    char host[HOST_BYTES_MAX + 1];
    uint32_t port;
    char path[FC_KEY_BYTES_MAX + sizeof "/.well-known/did.json"];
    size_t len; /* of `path` */
};

/* Stores a host name in lower case. Returns false for an invalid name, a trailing dot, or an IP
 * address, which did:web forbids. International names must be in their ASCII form ("xn--"). */
static bool read_host(struct fc_span text, struct location *out)
{
    size_t label_start = 0;
    if (text.len == 0 || text.len > HOST_BYTES_MAX)
        return false;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '.' && i == label_start)
            return false;
        if (c == '.')
            label_start = i + 1;
        else if (!fc_ascii_letter(c) && !fc_ascii_digit(c) && c != '-' && c != '_')
            return false;
        out->host[i] = (char)(fc_ascii_letter(c) ? c | 0x20 : c); /* lower case */
    }
    out->host[text.len] = '\0';
    /* An empty last label is a trailing dot; one that starts with a digit is taken for an IP
     * address. */
    return label_start < text.len && !fc_ascii_digit(text.data[label_start]);
}

static bool read_port(struct fc_span text, struct location *out)
{
    out->port = 0;
    if (text.len == 0 || text.len > 5 || text.data[0] == '0')
        return false;
    for (size_t i = 0; i < text.len; i++) {
        if (!fc_ascii_digit(text.data[i]))
            return false;
        out->port = 10 * out->port + text.data[i] - '0';
    }
    return out->port <= UINT16_MAX;
}

/* Reads a host with an optional port. `colon` separates them: ":" in a URL, "%3a" in a DID. */
static bool read_authority(struct fc_span text, const char *colon, struct location *out)
{
    size_t len = strlen(colon);
    out->port = HTTPS_PORT;
    for (size_t i = 0; i + len <= text.len; i++)
        if (strncasecmp((const char *)text.data + i, colon, len) == 0)
            return read_host(fc_span(text.data, i), out) &&
                   read_port(fc_span(text.data + i + len, text.len - i - len), out);
    return read_host(text, out);
}

/* Consumes a percent-encoded character. Returns false if it is malformed, or servers might treat it
 * as the end of the path or of a segment. */
static bool take_encoded(struct fc_span *rest, uint8_t *c)
{
    int high = rest->len >= 2 ? fc_ascii_hex(rest->data[0]) : -1;
    int low = rest->len >= 2 ? fc_ascii_hex(rest->data[1]) : -1;
    if (high < 0 || low < 0)
        return false;
    *c = (uint8_t)(high << 4 | low);
    *rest = fc_span(rest->data + 2, rest->len - 2);
    return *c >= ' ' && *c != 0x7f && *c != '/' && *c != '\\';
}

/* Appends "/" and one segment to the path, normalised as in RFC 3986, section 6.2.2: unreserved
 * characters are literal, and all others are percent-encoded. Returns false for an empty segment,
 * "." or "..".
 *
 * An unencoded reserved character is also rejected. A DID can contain it only in encoded form, and
 * the two forms make different URLs. */
static bool add_segment(struct fc_span text, struct location *out)
{
    static const char digits[] = "0123456789ABCDEF";
    size_t start = out->len;
    if (text.len == 0 || text.len + 1 > FC_KEY_BYTES_MAX - out->len)
        return false;
    out->path[out->len++] = '/';
    while (text.len > 0) {
        uint8_t c = text.data[0];
        bool encoded = c == '%';
        text = fc_span(text.data + 1, text.len - 1);
        if (encoded && !take_encoded(&text, &c))
            return false;
        if (fc_ascii_letter(c) || fc_ascii_digit(c) || c == '-' || c == '.' || c == '_' ||
            c == '~') {
            out->path[out->len++] = (char)c;
            continue;
        }
        if (!encoded)
            return false;
        out->path[out->len++] = '%';
        out->path[out->len++] = digits[c >> 4];
        out->path[out->len++] = digits[c & 15];
    }
    struct fc_span added = fc_span(out->path + start, out->len - start);
    return !fc_span_eq(added, fc_span_str("/.")) && !fc_span_eq(added, fc_span_str("/.."));
}

/* Reads the remaining segments, each preceded by `separator`. */
static bool read_segments(struct fc_span text, uint8_t separator, struct location *out)
{
    while (text.len > 0) {
        size_t end = 1;
        while (end < text.len && text.data[end] != separator)
            end++;
        if (text.data[0] != separator || !add_segment(fc_span(text.data + 1, end - 1), out))
            return false;
        text = fc_span(text.data + end, text.len - end);
    }
    return true;
}

static void append_path(struct location *out, const char *text)
{
    while (*text)
        out->path[out->len++] = *text++;
}

static bool ends_with(const struct location *location, const char *text)
{
    size_t len = strlen(text);
    return location->len >= len && memcmp(location->path + location->len - len, text, len) == 0;
}

static struct fc_span take_until(struct fc_span *text, uint8_t separator)
{
    size_t len = 0;
    while (len < text->len && text->data[len] != separator)
        len++;
    struct fc_span front = fc_span(text->data, len);
    *text = fc_span(text->data + len, text->len - len);
    return front;
}

static bool read_did(struct fc_span text, struct location *out)
{
    static const char method[] = "did:web:";
    *out = (struct location){};
    if (!fc_span_begins(text, fc_span_str(method)))
        return false;
    text = fc_span(text.data + strlen(method), text.len - strlen(method));
    if (!read_authority(take_until(&text, ':'), "%3a", out) || !read_segments(text, ':', out))
        return false;
    append_path(out, out->len > 0 ? "/did.json" : "/.well-known/did.json");
    return true;
}

/* Sets `*covers_host` if the URL has only a host and no path. */
static bool read_url(struct fc_span text, struct location *out, bool *covers_host)
{
    static const char scheme[] = "https://";
    *out = (struct location){};
    *covers_host = false;
    if (text.len < strlen(scheme) ||
        strncasecmp((const char *)text.data, scheme, strlen(scheme)) != 0)
        return false;
    text = fc_span(text.data + strlen(scheme), text.len - strlen(scheme));
    if (!read_authority(take_until(&text, '/'), ":", out))
        return false;
    if (text.len > 0 && text.data[text.len - 1] == '/')
        text.len--;
    if (!read_segments(text, '/', out))
        return false;
    *covers_host = out->len == 0;
    if (!ends_with(out, "/did.json"))
        append_path(out, "/did.json");
    return true;
}

bool fc_did_web_scope(struct fc_span url, struct fc_did_web_scope *out)
{
    struct location location;
    bool covers_host = false;
    char text[sizeof location.host + sizeof ":65535" + sizeof location.path];
    *out = (struct fc_did_web_scope){};
    if (!read_did(url, &location) && !read_url(url, &location, &covers_host))
        return false;
    const size_t host_len =
        (size_t)snprintf(text, sizeof text, "%s:%u", location.host, location.port);
    memcpy(text + host_len, location.path, location.len);
    out->host = fc_sha256(fc_span(text, host_len));
    if (!covers_host)
        out->document = fc_sha256(fc_span(text, host_len + location.len));
    return true;
}

bool fc_did_web_is_vouched(const char *did, struct fc_span url)
{
    struct location did_location, url_location;
    bool covers_host = false;
    if (!read_did(fc_span_str(did), &did_location) ||
        (!read_did(url, &url_location) && !read_url(url, &url_location, &covers_host)))
        return false;
    return did_location.port == url_location.port &&
           fc_span_eq(fc_host_without_www(fc_span_str(did_location.host)),
                      fc_host_without_www(fc_span_str(url_location.host))) &&
           (covers_host || fc_span_eq(fc_span(did_location.path, did_location.len),
                                      fc_span(url_location.path, url_location.len)));
}
