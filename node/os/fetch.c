#include "node/os/fetch.h"

#include <ctype.h>
#include <curl/curl.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>

#include "node/os/address.h"
#include "node/os/clock.h"
#include "node/os/outbound_limits.h"
#include "node/os/outbound_proxy.h"
#include "store/util/os/file.h"

enum { REDIRECTS_MAX = 5, CONNECT_MS = 15 * 1000, STALL_BYTES = 16 };
enum { TRICKLE_BYTES = 256 }; /* per second, on average over `stall_ms` */

struct fc_fetch {
    CURL *curl;
    struct curl_slist *headers;
    size_t bytes_max;
    uint64_t timeout_ms, stall_ms;
    bool public_only, public_redirects, no_redirects;
    bool proxied;                             /* the last request went to a proxy */
    char unresolved[256];                     /* the last host that only the proxy could resolve */
    struct curl_slist *sent, *sent_elsewhere; /* headers for the first server, and for others */
    const char *type;                         /* the media type of the body; NULL: none is sent */
    uint64_t window_ms, window_taken; /* when the speed measurement began, and `taken` then */
    bool trickled;
    struct fc_buf *out;
    FILE *file;     /* in its place; NULL: none */
    uint64_t most;  /* bytes of this answer */
    uint64_t taken; /* of them */
    int unwritten;  /* errno of what the file did not take */
    const atomic_bool *stop;
    bool too_large;
    bool refused; /* the last address, as one that is not asked */
    char error[CURL_ERROR_SIZE];
};

/* The body of a redirect is not part of the response. */
static bool is_redirect(const struct fc_fetch *fetch)
{
    long code = 0;
    struct curl_header *location;
    curl_easy_getinfo(fetch->curl, CURLINFO_RESPONSE_CODE, &code);
    return code / 100 == 3 &&
           curl_easy_header(fetch->curl, "Location", 0, CURLH_HEADER, -1, &location) == CURLHE_OK;
}

static bool is_trickling(struct fc_fetch *fetch)
{
    uint64_t now_ms = fc_clock_mono_us() / 1000, took_ms = now_ms - fetch->window_ms;
    if (fetch->taken > 0 && took_ms < fetch->stall_ms)
        return false;
    bool slow = fetch->taken > 0 && fetch->stall_ms > 0 &&
                (fetch->taken - fetch->window_taken) * 1000 < took_ms * TRICKLE_BYTES;
    fetch->window_ms = now_ms;
    fetch->window_taken = fetch->taken;
    return slow;
}

static size_t take(char *bytes, size_t size, size_t count, void *ctx)
{
    struct fc_fetch *fetch = ctx;
    size_t len = size * count;
    fetch->too_large = len > fetch->most - fetch->taken;
    fetch->trickled = is_trickling(fetch);
    if (fetch->too_large || fetch->trickled || !fc_confinement_spend(0, len))
        return 0;
    fetch->taken += len;
    if (is_redirect(fetch))
        return len;
    if (fetch->file) {
        errno = EIO;
        fetch->unwritten = fwrite(bytes, 1, len, fetch->file) == len ? 0 : errno;
        return fetch->unwritten ? 0 : len;
    }
    fc_buf_append(fetch->out, bytes, len);
    return fetch->out->failed ? 0 : len;
}

/* Each address of a name is asked for here before it is connected to. */
static curl_socket_t open_socket(void *ctx, curlsocktype purpose, struct curl_sockaddr *address)
{
    struct fc_fetch *fetch = ctx;
    (void)purpose;
    fetch->refused =
        !fc_address_is_public(&address->addr) && !fc_confinement_allows(&address->addr);
    if (fetch->refused)
        return CURL_SOCKET_BAD;
    return socket(address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

static int check_stop(void *ctx, curl_off_t down_total, curl_off_t down, curl_off_t up_total,
                      curl_off_t up)
{
    const struct fc_fetch *fetch = ctx;
    (void)down_total, (void)down, (void)up_total, (void)up;
    return atomic_load(fetch->stop);
}

static bool allow_stop(struct fc_fetch *fetch, const atomic_bool *stop)
{
    fetch->stop = stop;
    return !curl_easy_setopt(fetch->curl, CURLOPT_XFERINFOFUNCTION, check_stop) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_XFERINFODATA, fetch) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_NOPROGRESS, 0L);
}

static bool set_login(struct fc_fetch *fetch, const struct fc_fetch_setup *setup)
{
    return setup->no_redirects && !curl_easy_setopt(fetch->curl, CURLOPT_USERNAME, setup->user) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_PASSWORD, setup->password) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_HTTPAUTH,
                             (long)(CURLAUTH_BASIC | CURLAUTH_DIGEST));
}

static bool set_up(struct fc_fetch *fetch, const struct fc_fetch_setup *setup)
{
    char accept[256];
    CURL *curl = fetch->curl;
    snprintf(accept, sizeof accept, "Accept: %s", setup->accept);
    fetch->headers = curl_slist_append(NULL, accept);
    fetch->sent = fetch->sent_elsewhere = fetch->headers;
    return fetch->headers && !curl_easy_setopt(curl, CURLOPT_NOPROXY, "") &&
           !curl_easy_setopt(curl, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L) &&
           !curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, fetch) &&
           !curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https") &&
           !curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L) &&
           !curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, (long)CONNECT_MS) &&
           !curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, (long)(setup->stall_ms / 1000)) &&
           !curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, (long)STALL_BYTES) &&
           !curl_easy_setopt(curl, CURLOPT_ACCEPT_ENCODING, "") &&
           !curl_easy_setopt(curl, CURLOPT_USERAGENT, "fedcat/" FEDCAT_VERSION) &&
           !curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, fetch->error) &&
           !curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take) &&
           !curl_easy_setopt(curl, CURLOPT_WRITEDATA, fetch);
}

enum fc_err fc_fetch_create(const struct fc_fetch_setup *setup, struct fc_fetch **out)
{
    struct fc_fetch *fetch = calloc(1, sizeof *fetch);
    *out = NULL;
    if (!fetch)
        return FC_E_NOMEM;
    if (curl_global_init(CURL_GLOBAL_DEFAULT) != 0) {
        free(fetch);
        return FC_E_NOMEM;
    }
    fetch->bytes_max = setup->bytes_max;
    fetch->timeout_ms = setup->timeout_ms;
    fetch->no_redirects = setup->no_redirects;
    fetch->stall_ms = setup->stall_ms;
    fetch->public_only = setup->public_only;
    fetch->public_redirects = setup->public_redirects;
    fetch->curl = curl_easy_init();
    if (!fetch->curl || !set_up(fetch, setup) || (setup->user && !set_login(fetch, setup)) ||
        (setup->stop && !allow_stop(fetch, setup->stop))) {
        fc_fetch_destroy(fetch);
        return FC_E_NOMEM;
    }
    *out = fetch;
    return FC_OK;
}

void fc_fetch_destroy(struct fc_fetch *fetch)
{
    if (fetch) {
        curl_easy_cleanup(fetch->curl);
        curl_slist_free_all(fetch->headers);
        curl_global_cleanup();
        free(fetch);
    }
}

/* What became of an answer that did not come whole. */
static enum fc_err explain(const struct fc_fetch *fetch, CURLcode result, struct fc_error *fault)
{
    const char *why = fetch->error[0] ? fetch->error : curl_easy_strerror(result);
    char handshake[CURL_ERROR_SIZE + 32];
    if (result == CURLE_SSL_CONNECT_ERROR) {
        snprintf(handshake, sizeof handshake, "the TLS handshake failed (%s)", why);
        why = handshake;
    }
    if (!fc_confinement_spend(0, 0))
        return fc_confinement_explain(fault);
    if (fetch->too_large) {
        return fc_error_set(fault, FC_E_BOUND, "the response is larger than %" PRIu64 " bytes",
                            fetch->most);
    }
    if (fetch->unwritten) {
        return fc_error_set(fault, fc_file_error(fetch->unwritten),
                            "cannot write the response to disk: %s", strerror(fetch->unwritten));
    }
    if (fetch->refused)
        return FC_E_DENIED;
    if (fetch->trickled) {
        return fc_error_set(fault, FC_E_AGAIN,
                            "the response is too slow: less than %d bytes a second for %" PRIu64
                            " seconds, so it was abandoned after %" PRIu64 " bytes",
                            TRICKLE_BYTES, fetch->stall_ms / 1000, fetch->taken);
    }
    if (fetch->taken > 0) {
        return fc_error_set(fault, FC_E_IO, "the response was cut off after %" PRIu64 " bytes: %s",
                            fetch->taken, why);
    }
    return fc_error_set(
        fault,
        result == CURLE_URL_MALFORMAT || result == CURLE_UNSUPPORTED_PROTOCOL ? FC_E_ARG : FC_E_IO,
        "%s", why);
}

/* The library's own messages may quote the proxy's URL with its password. */
static bool has_proxy_failed(const struct fc_fetch *fetch, CURLcode result, long code,
                             struct fc_error *fault)
{
    long tunnel = 0;
    curl_easy_getinfo(fetch->curl, CURLINFO_HTTP_CONNECTCODE, &tunnel);
    if (code == 407 || tunnel == 407) {
        fc_error_set(fault, FC_E_IO,
                     "the outbound proxy requires a valid user name and password in its URL");
    } else if (tunnel >= 300) {
        fc_error_set(fault, FC_E_IO, "the outbound proxy did not connect to the host (status %ld)",
                     tunnel);
    } else if (result == CURLE_COULDNT_RESOLVE_PROXY || result == CURLE_COULDNT_CONNECT ||
               result == CURLE_NOT_BUILT_IN) {
        fc_error_set(
            fault, FC_E_IO,
            "cannot connect to the outbound proxy: check outbound_proxy in fedcat.yaml, or "
            "http_proxy and https_proxy");
    } else {
        return false;
    }
    return true;
}

/* One request and its response, without following a redirect. */
static enum fc_err transfer(struct fc_fetch *fetch, const char *url, unsigned *status,
                            struct fc_error *fault)
{
    long code = 0;
    fetch->taken = 0;
    fetch->unwritten = 0;
    fetch->too_large = fetch->trickled = fetch->refused = false;
    fetch->error[0] = 0;
    if (curl_easy_setopt(fetch->curl, CURLOPT_URL, url))
        return FC_E_NOMEM;
    CURLcode result = curl_easy_perform(fetch->curl);
    curl_easy_getinfo(fetch->curl, CURLINFO_RESPONSE_CODE, &code);
    if ((fetch->out && fetch->out->failed) || result == CURLE_OUT_OF_MEMORY)
        return FC_E_NOMEM;
    if (fetch->proxied && has_proxy_failed(fetch, result, code, fault))
        return FC_E_IO;
    *status = code > 0 ? (unsigned)code : 0;
    return result == CURLE_OK ? FC_OK : explain(fetch, result, fault);
}

/* Redirects are followed here, not by the library: each target needs its own proxy and check. */

struct origin {
    char *scheme, *host, *port;
};

static bool origin_read(const char *text, struct origin *origin)
{
    CURLU *url = curl_url();
    bool read = url && !curl_url_set(url, CURLUPART_URL, text, CURLU_GUESS_SCHEME) &&
                !curl_url_get(url, CURLUPART_SCHEME, &origin->scheme, 0) &&
                (!curl_url_get(url, CURLUPART_HOST, &origin->host, CURLU_PUNYCODE) ||
                 !curl_url_get(url, CURLUPART_HOST, &origin->host, 0)) &&
                !curl_url_get(url, CURLUPART_PORT, &origin->port, CURLU_DEFAULT_PORT);
    curl_url_cleanup(url);
    return read;
}

static void origin_finish(struct origin *origin)
{
    curl_free(origin->scheme);
    curl_free(origin->host);
    curl_free(origin->port);
}

/* The same host and port, or the usual upgrade of that host to https. */
static bool is_same_server(const char *first, const char *next)
{
    struct origin from = {NULL, NULL, NULL}, to = from;
    bool same = origin_read(first, &from) && origin_read(next, &to) &&
                strcasecmp(from.host, to.host) == 0 &&
                (strcmp(from.port, to.port) == 0 ||
                 (strcmp(from.port, "80") == 0 && strcmp(to.port, "443") == 0 &&
                  strcmp(to.scheme, "https") == 0));
    origin_finish(&from);
    origin_finish(&to);
    return same;
}

/* Behind a proxy, this node often has no DNS for the Internet: it waits for a name only once. */
static bool may_ask_proxy(struct fc_fetch *fetch, const char *host)
{
    if (fetch->unresolved[0] && strcmp(host, fetch->unresolved) == 0)
        return true;
    enum fc_outbound_host kind = fc_outbound_host_classify(host);
    if (kind == FC_OUTBOUND_UNRESOLVED && strlen(host) < sizeof fetch->unresolved)
        memcpy(fetch->unresolved, host, strlen(host) + 1);
    return kind != FC_OUTBOUND_PRIVATE;
}

/* Chooses the proxy for a URL. With `guarded`, a direct connection is checked when its socket is
 * opened, and a proxied one here. */
static enum fc_err route(struct fc_fetch *fetch, const char *url, bool guarded,
                         struct fc_error *fault)
{
    struct origin to = {NULL, NULL, NULL};
    enum fc_err err = FC_OK;
    if (!origin_read(url, &to) ||
        (strcmp(to.scheme, "http") != 0 && strcmp(to.scheme, "https") != 0)) {
        origin_finish(&to);
        return fc_error_set(fault, FC_E_ARG, "not a valid http or https URL");
    }
    char proxy[FC_OUTBOUND_SETTING_BYTES + 1];
    fetch->proxied = fc_outbound_proxy_for(to.scheme, to.host, to.port, proxy);
    if (fetch->proxied && guarded && !may_ask_proxy(fetch, to.host)) {
        err = FC_E_DENIED;
    } else if (curl_easy_setopt(fetch->curl, CURLOPT_PROXY, proxy) ||
               curl_easy_setopt(fetch->curl, CURLOPT_OPENSOCKETFUNCTION,
                                guarded && !fetch->proxied ? open_socket : NULL)) {
        err = FC_E_NOMEM;
    }
    origin_finish(&to);
    return err;
}

/* Sets `*next` to the allocated target of the last response's redirect; NULL if it was none. */
static enum fc_err take_redirect(const struct fc_fetch *fetch, unsigned hops, const char *url,
                                 char **next, struct fc_error *fault)
{
    const char *target = NULL;
    if (fetch->no_redirects || curl_easy_getinfo(fetch->curl, CURLINFO_REDIRECT_URL, &target) ||
        !target) {
        return FC_OK;
    }
    if (hops == REDIRECTS_MAX)
        return fc_error_set(fault, FC_E_IO, "more than %d redirects", REDIRECTS_MAX);
    if (strncasecmp(url, "https:", 6) == 0 && strncasecmp(target, "https:", 6) != 0)
        return fc_error_set(fault, FC_E_ARG, "redirected from https to another scheme");
    if (strncasecmp(target, "http:", 5) != 0 && strncasecmp(target, "https:", 6) != 0)
        return fc_error_set(fault, FC_E_ARG, "redirected to a URL that is not http or https");
    *next = strdup(target);
    return *next ? FC_OK : FC_E_NOMEM;
}

/* Requests `url`, which is `first` or the target of one of its redirects. */
static enum fc_err hop(struct fc_fetch *fetch, const char *first, const char *url, unsigned *status,
                       struct fc_error *fault)
{
    bool elsewhere = url != first && !is_same_server(first, url);
    bool guarded =
        fetch->public_only || (fetch->public_redirects && elsewhere) || fc_confinement_is_set();
    *status = 0;
    fc_error_clear(fault);
    if (!fc_confinement_spend(1, 0))
        return fc_confinement_explain(fault);
    char line[256];
    struct curl_slist typed = {line, elsewhere ? fetch->sent_elsewhere : fetch->sent};
    snprintf(line, sizeof line, "Content-Type: %s", fetch->type ? fetch->type : "");
    enum fc_err err = route(fetch, url, guarded, fault);
    if (err == FC_OK &&
        curl_easy_setopt(fetch->curl, CURLOPT_HTTPHEADER, fetch->type ? &typed : typed.next)) {
        err = FC_E_NOMEM;
    }
    if (err == FC_OK)
        err = transfer(fetch, url, status, fault);
    (void)curl_easy_setopt(fetch->curl, CURLOPT_HTTPHEADER, fetch->headers);
    if (err != FC_E_DENIED || !fault || fault->text[0])
        return err;
    if (url == first)
        return fc_error_set(fault, err, "the host is on this machine or in a private network");
    return fc_error_set(
        fault, err, "redirected to %.80s, which is on this machine or in a private network", url);
}

/* -- requests ---------------------------------------------------------------------------------- */

/* Makes the next request a GET without a body. */
static bool drop_body(struct fc_fetch *fetch)
{
    fetch->type = NULL;
    return !curl_easy_setopt(fetch->curl, CURLOPT_HTTPGET, 1L) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_CUSTOMREQUEST, NULL);
}

static enum fc_err perform(struct fc_fetch *fetch, const char *first, unsigned *status,
                           struct fc_error *fault)
{
    char *target = NULL, age[FC_CLOCK_TEXT_BYTES];
    uint64_t until_ms = fc_clock_mono_us() / 1000 + fetch->timeout_ms;
    enum fc_err err = FC_OK;
    *status = 0;
    for (unsigned hops = 0; err == FC_OK && (hops == 0 || target); hops++) {
        const char *url = target ? target : first;
        char *next = NULL;
        uint64_t now_ms = fc_clock_mono_us() / 1000;
        long left_ms = until_ms > now_ms ? (long)(until_ms - now_ms) : 1;
        err = curl_easy_setopt(fetch->curl, CURLOPT_TIMEOUT_MS, fetch->timeout_ms ? left_ms : 0L)
                  ? FC_E_NOMEM
                  : hop(fetch, first, url, status, fault);
        if (err == FC_OK)
            err = take_redirect(fetch, hops, url, &next, fault);
        if (next && *status == 303 && !drop_body(fetch)) /* RFC 9110, 15.4.4 */
            err = FC_E_NOMEM;
        free(target);
        target = next;
    }
    free(target);
    if (err == FC_E_IO && fetch->stall_ms && fetch->timeout_ms &&
        fc_clock_mono_us() / 1000 + 1 >= until_ms) {
        return fc_error_set(fault, FC_E_AGAIN, "the response did not end within %s",
                            fc_clock_age(fetch->timeout_ms, age));
    }
    return err;
}

enum fc_err fc_fetch_get(struct fc_fetch *fetch, const char *url, struct fc_buf *out,
                         unsigned *status, struct fc_error *fault)
{
    fetch->out = out;
    fetch->file = NULL;
    fetch->most = fetch->bytes_max;
    return perform(fetch, url, status, fault);
}

/* Back to a request without a body. */
static bool make_plain(struct fc_fetch *fetch)
{
    fetch->sent = fetch->sent_elsewhere = fetch->headers;
    return drop_body(fetch);
}

static bool set_body(struct fc_fetch *fetch, const char *type, struct fc_span body)
{
    fetch->type = type;
    return !curl_easy_setopt(fetch->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)body.len) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_POSTFIELDS, body.data);
}

enum fc_err fc_fetch_post(struct fc_fetch *fetch, const char *url, const char *type,
                          struct fc_span body, struct fc_buf *out, unsigned *status,
                          struct fc_error *fault)
{
    enum fc_err err = FC_E_NOMEM;
    *status = 0;
    fc_error_clear(fault);
    if (set_body(fetch, type, body))
        err = fc_fetch_get(fetch, url, out, status, fault);
    return make_plain(fetch) ? err : FC_E_NOMEM;
}

/* -- heads ------------------------------------------------------------------------------------- */

bool fc_fetch_resolve(const char *base, const char *address, char out[FC_FETCH_URL_BYTES])
{
    CURLU *url = curl_url();
    char *whole = NULL;
    bool is = url && !curl_url_set(url, CURLUPART_URL, base, 0) &&
              !curl_url_set(url, CURLUPART_URL, address, CURLU_URLENCODE) &&
              !curl_url_set(url, CURLUPART_FRAGMENT, NULL, 0) &&
              !curl_url_get(url, CURLUPART_URL, &whole, 0) && strlen(whole) < FC_FETCH_URL_BYTES;
    out[0] = 0;
    if (is)
        memcpy(out, whole, strlen(whole) + 1);
    curl_free(whole);
    curl_url_cleanup(url);
    return is;
}

static void keep(char *out, size_t size, const char *text)
{
    size_t len = text ? strlen(text) : 0;
    len = len < size ? len : 0;
    memcpy(out, text ? text : "", len);
    out[len] = 0;
}

static void read_header(CURL *curl, const char *name, char *out, size_t size)
{
    struct curl_header *header;
    bool is = curl_easy_header(curl, name, 0, CURLH_HEADER, -1, &header) == CURLHE_OK;
    keep(out, size, is ? header->value : NULL);
}

/* Whether the parameters of a link, up to `end`, say rel=next, perhaps among others. */
static bool leads_on(const char *at, const char *end)
{
    for (; at < end; at++) {
        size_t quoted = at[0] == ';' ? strspn(at + 1, " \t") + 1 : 0;
        if (quoted && strncasecmp(at + quoted, "rel=", 4) == 0) {
            const char *value = at + quoted + 4;
            size_t len = value[0] == '"' ? strcspn(value + 1, "\"") + 1 : strcspn(value, ";, ");
            const char *found = memmem(value, len, "next", 4);
            return found && !isalnum((unsigned char)found[4]) && !isalnum((unsigned char)found[-1]);
        }
    }
    return false;
}

/* Link: <page?n=2>; rel="next", <page?n=9>; rel="last" */
static void read_links(const char *value, struct fc_fetch_head *head)
{
    const char *open = strchr(value, '<');
    while (open && !head->next[0]) {
        const char *close = strchr(open, '>'), *end = close ? strchr(close, '<') : NULL;
        char address[FC_FETCH_URL_BYTES];
        if (!close)
            return;
        end = end ? end : close + strlen(close);
        if (leads_on(close, end) && (size_t)(close - open) < sizeof address) {
            memcpy(address, open + 1, (size_t)(close - open) - 1);
            address[close - open - 1] = 0;
            (void)fc_fetch_resolve(head->url, address, head->next);
        }
        open = strchr(close, '<');
    }
}

static bool is_throttled(CURL *curl)
{
    static const char *const remaining[] = {"X-RateLimit-Remaining", "X-Rate-Limit-Remaining",
                                            "RateLimit-Remaining"};
    static const char *const signs[] = {"Retry-After", "cf-mitigated", "x-amzn-waf-action"};
    char value[64];
    for (size_t i = 0; i < sizeof remaining / sizeof remaining[0]; i++) {
        read_header(curl, remaining[i], value, sizeof value);
        if (strcmp(value, "0") == 0)
            return true;
    }
    for (size_t i = 0; i < sizeof signs / sizeof signs[0]; i++) {
        read_header(curl, signs[i], value, sizeof value);
        if (value[0])
            return true;
    }
    return false;
}

static void read_head(CURL *curl, struct fc_fetch_head *head)
{
    const char *url = NULL, *type = NULL;
    char caching[256];
    curl_off_t retry_s = 0;
    struct curl_header *link;
    curl_easy_getinfo(curl, CURLINFO_EFFECTIVE_URL, &url);
    curl_easy_getinfo(curl, CURLINFO_CONTENT_TYPE, &type);
    curl_easy_getinfo(curl, CURLINFO_RETRY_AFTER, &retry_s);
    keep(head->url, sizeof head->url, url);
    keep(head->type, sizeof head->type, type);
    head->type[strcspn(head->type, "; \t")] = 0;
    for (char *at = head->type; *at; at++)
        *at = (char)tolower((unsigned char)*at);
    read_header(curl, "ETag", head->etag, sizeof head->etag);
    read_header(curl, "Last-Modified", head->modified, sizeof head->modified);
    read_header(curl, "Cache-Control", caching, sizeof caching);
    head->final = strcasestr(caching, "immutable") != NULL;
    head->throttled = is_throttled(curl);
    head->retry_ms = retry_s > 0 ? (uint64_t)retry_s * 1000 : 0;
    for (size_t i = 0;
         !head->next[0] && curl_easy_header(curl, "Link", i, CURLH_HEADER, -1, &link) == CURLHE_OK;
         i++) {
        read_links(link->value, head);
    }
}

/* Appends a header unless it says nothing. False: there is no memory. */
static bool put_header(struct curl_slist **headers, const char *name, const char *value)
{
    char *line = NULL;
    if (!value || !value[0])
        return true;
    struct curl_slist *more =
        asprintf(&line, "%s: %s", name, value) < 0 ? NULL : curl_slist_append(*headers, line);
    *headers = more ? more : *headers;
    free(line);
    return more != NULL;
}

static bool put_headers(struct curl_slist **headers, const struct fc_fetch_request *request)
{
    const struct fc_fetch_head *known = request->known;
    bool tagged = known && known->etag[0];
    return put_header(headers, "If-None-Match", tagged ? known->etag : NULL) &&
           put_header(headers, "If-Modified-Since", known && !tagged ? known->modified : NULL);
}

enum fc_err fc_fetch_ask(struct fc_fetch *fetch, const struct fc_fetch_request *request,
                         struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                         struct fc_error *fault)
{
    struct curl_slist *credential = NULL;
    struct curl_slist *headers = curl_slist_append(NULL, fetch->headers->data);
    enum fc_err err = FC_E_NOMEM;
    *head = (struct fc_fetch_head){.retry_ms = 0};
    *status = 0;
    fc_error_clear(fault);
    if (headers && put_headers(&headers, request) &&
        put_header(&credential, request->secret_header ? request->secret_header : "Authorization",
                   request->authorization) &&
        !curl_easy_setopt(fetch->curl, CURLOPT_CUSTOMREQUEST, request->method) &&
        (!request->type || set_body(fetch, request->type, request->body))) {
        struct curl_slist all = {.data = credential ? credential->data : NULL, .next = headers};
        fetch->sent = credential ? &all : headers;
        fetch->sent_elsewhere = headers;
        fetch->out = request->file ? NULL : out;
        fetch->file = request->file;
        fetch->most = request->bytes_max ? request->bytes_max : fetch->bytes_max;
        err = perform(fetch, request->url, status, fault);
        if (*status > 0)
            read_head(fetch->curl, head);
        err = make_plain(fetch) ? err : FC_E_NOMEM;
    }
    curl_slist_free_all(credential);
    curl_slist_free_all(headers);
    return err;
}

static bool is_proxy_scheme(const char *scheme)
{
    static const char *const schemes[] = {"http",    "https",  "socks",  "socks4",
                                          "socks4a", "socks5", "socks5h"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++)
        if (strcasecmp(scheme, schemes[i]) == 0)
            return true;
    return false;
}

bool fc_fetch_proxy_is_valid(const char *proxy)
{
    char *scheme = NULL;
    CURLU *url = curl_url();
    bool is_valid = url && curl_url_set(url, CURLUPART_URL, proxy,
                                        CURLU_NON_SUPPORT_SCHEME | CURLU_GUESS_SCHEME) == CURLUE_OK;
    if (is_valid && strstr(proxy, ":/"))
        is_valid = curl_url_get(url, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
                   is_proxy_scheme(scheme);
    curl_free(scheme);
    curl_url_cleanup(url);
    return is_valid;
}
