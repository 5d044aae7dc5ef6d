#include "node/os/fetch.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/os/address.h"
#include "node/os/clock.h"
#include "node/os/libcurl.h"
#include "node/os/outbound_limits.h"
#include "node/os/outbound_proxy.h"
#include "store/util/os/file.h"
#include "node/os/fetch_head.h"

enum { REDIRECTS_MAX = 5, CONNECT_MS = 15 * 1000, STALL_BYTES = 16 };
enum { TRICKLE_BYTES = 256 }; /* per second, on average over `stall_ms` */
enum { WRONG_LENGTH_MS = 2000 }; /* of silence, before a suspect Content-Length is disbelieved */

/* How a response's content encoding is handled. */
enum encoding {
    ENCODING_ANY,      /* compression is requested */
    ENCODING_IDENTITY, /* it is not, but is still decoded */
    ENCODING_IGNORED,  /* it is not, and the body is taken as it arrives */
};

struct fc_fetch {
    CURL *curl;
    char accept[256]; /* the whole header */
    size_t bytes_max;
    uint64_t timeout_ms, stall_ms;
    bool public_only, public_redirects, no_redirects;
    bool proxied;                             /* the last request went to a proxy */
    char unresolved[256];                     /* the last host that only the proxy could resolve */
    /* Of the current request: */
    char *credential;                  /* the whole header, for the first server only; or NULL */
    const struct fc_fetch_head *known; /* as in struct fc_fetch_request */
    enum encoding encoding;
    enum encoding next_encoding; /* worth trying if this response failed */
    uint64_t arrived_ms;         /* when the last piece of the body came */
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
    fetch->arrived_ms = fc_clock_mono_us() / 1000;
    /* After either of these, the answer to the next request goes to the same place. */
    if (is_redirect(fetch) || fc_fetch_head_wants_auth_token(fetch->curl))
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

static bool is_encoded(const struct fc_fetch *fetch)
{
    struct curl_header *header;
    return curl_easy_header(fetch->curl, "Content-Encoding", 0, CURLH_HEADER, -1, &header) ==
               CURLHE_OK &&
           strcasecmp(header->value, "identity") != 0;
}

/* Some servers, such as pycsw 2, set Content-Length before they compress the body. */
static bool has_uncompressed_length(const struct fc_fetch *fetch)
{
    curl_off_t length = -1;
    curl_easy_getinfo(fetch->curl, CURLINFO_CONTENT_LENGTH_DOWNLOAD_T, &length);
    return length > 0 && (uint64_t)length == fetch->taken && is_encoded(fetch);
}

/* Ends a transfer that is to stop, or that waits for bytes which will never come. */
static int check_progress(void *ctx, curl_off_t down_total, curl_off_t down, curl_off_t up_total,
                          curl_off_t up)
{
    const struct fc_fetch *fetch = ctx;
    (void)up_total, (void)up;
    if (fetch->stop && atomic_load(fetch->stop))
        return 1;
    return down < down_total && has_uncompressed_length(fetch) &&
           fc_clock_mono_us() / 1000 - fetch->arrived_ms > WRONG_LENGTH_MS;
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
    CURL *curl = fetch->curl;
    (void)snprintf(fetch->accept, sizeof fetch->accept, "Accept: %s", setup->accept);
    return !curl_easy_setopt(curl, CURLOPT_NOPROXY, "") &&
           !curl_easy_setopt(curl, CURLOPT_SUPPRESS_CONNECT_HEADERS, 1L) &&
           !curl_easy_setopt(curl, CURLOPT_OPENSOCKETDATA, fetch) &&
           !curl_easy_setopt(curl, CURLOPT_PROTOCOLS_STR, "http,https") &&
           !curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L) &&
           !curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT_MS, (long)CONNECT_MS) &&
           !curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, (long)(setup->stall_ms / 1000)) &&
           !curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, (long)STALL_BYTES) &&
           !curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, check_progress) &&
           !curl_easy_setopt(curl, CURLOPT_XFERINFODATA, fetch) &&
           !curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L) &&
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
    fetch->stop = setup->stop;
    fetch->curl = curl_easy_init();
    if (!fetch->curl || !set_up(fetch, setup) || (setup->user && !set_login(fetch, setup))) {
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
        (void)fc_error_set(fault, FC_E_IO,
                           "the outbound proxy requires a valid user name and password in its URL");
    } else if (tunnel >= 300) {
        (void)fc_error_set(fault, FC_E_IO, "the outbound proxy did not connect to the host (status %ld)",
                           tunnel);
    } else if (result == CURLE_COULDNT_RESOLVE_PROXY || result == CURLE_COULDNT_CONNECT ||
               result == CURLE_NOT_BUILT_IN) {
        (void)fc_error_set(
            fault, FC_E_IO,
            "cannot connect to the outbound proxy: check outbound_proxy in fedcat.yaml, or "
            "http_proxy and https_proxy");
    } else {
        return false;
    }
    return true;
}

/* The way to ask that may work, after a transfer that ended with `result`. */
static enum encoding encoding_after(const struct fc_fetch *fetch, CURLcode result)
{
    const bool was_refused_here = fetch->too_large || fetch->trickled || fetch->unwritten;
    if (result == CURLE_OK || was_refused_here || !is_encoded(fetch))
        return fetch->encoding;
    if (result == CURLE_BAD_CONTENT_ENCODING || result == CURLE_WRITE_ERROR)
        return ENCODING_IGNORED;
    const bool is_short = result == CURLE_PARTIAL_FILE || result == CURLE_HTTP2_STREAM ||
                          has_uncompressed_length(fetch);
    return is_short && fetch->encoding == ENCODING_ANY ? ENCODING_IDENTITY : fetch->encoding;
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
    if (curl_easy_setopt(fetch->curl, CURLOPT_URL, url) ||
        curl_easy_setopt(fetch->curl, CURLOPT_ACCEPT_ENCODING,
                         fetch->encoding == ENCODING_ANY ? "" : "identity") ||
        curl_easy_setopt(fetch->curl, CURLOPT_HTTP_CONTENT_DECODING,
                         (long)(fetch->encoding != ENCODING_IGNORED)))
        return FC_E_NOMEM;
    CURLcode result = curl_easy_perform(fetch->curl);
    /* The server compresses although it was asked not to. Browsers accept this too. */
    if (fetch->encoding == ENCODING_IDENTITY && has_uncompressed_length(fetch) &&
        (result == CURLE_PARTIAL_FILE || result == CURLE_ABORTED_BY_CALLBACK))
        result = CURLE_OK;
    fetch->next_encoding = encoding_after(fetch, result);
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

static bool is_upgrade(const struct origin *from, const struct origin *to)
{
    return strcmp(from->scheme, "http") == 0 && strcmp(to->scheme, "https") == 0 &&
           (strcmp(from->port, to->port) == 0 ||
            (strcmp(from->port, "80") == 0 && strcmp(to->port, "443") == 0));
}

bool fc_fetch_is_same_server(const char *first, const char *next)
{
    struct origin from = {NULL, NULL, NULL}, to = from;
    bool same = origin_read(first, &from) && origin_read(next, &to) &&
                strcasecmp(from.host, to.host) == 0 &&
                ((strcmp(from.scheme, to.scheme) == 0 && strcmp(from.port, to.port) == 0) ||
                 is_upgrade(&from, &to));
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

/* Whether two URLs differ at most in their fragments and spelling. */
static bool is_same_resource(const char *a, const char *b)
{
    char first[FC_FETCH_URL_BYTES], second[FC_FETCH_URL_BYTES];
    return fc_fetch_resolve(a, a, first) && fc_fetch_resolve(b, b, second) &&
           strcmp(first, second) == 0;
}

/* Validators belong to the resource that sent them, and give a 304 only for a GET (RFC 9110, 8.8
 * and 13.1). False: the request to `url` is unconditional. */
static bool format_condition(const struct fc_fetch *fetch, const char *url, char *out, size_t size)
{
    const struct fc_fetch_head *known = fetch->known;
    if (!known || fetch->type || !(known->etag[0] || known->modified[0]) ||
        !is_same_resource(known->url, url))
        return false;
    if (known->etag[0])
        (void)snprintf(out, size, "If-None-Match: %s", known->etag);
    else
        (void)snprintf(out, size, "If-Modified-Since: %s", known->modified);
    return true;
}

/* `elsewhere`: `url` is not on the server that was asked first. */
static enum fc_err transfer_with_headers(struct fc_fetch *fetch, const char *url, bool elsewhere,
                                         unsigned *status, struct fc_error *fault)
{
    char type[256], condition[sizeof fetch->known->etag + 32];
    struct curl_slist headers[4] = {{.data = fetch->accept}};
    size_t count = 1;
    if (fetch->type) {
        (void)snprintf(type, sizeof type, "Content-Type: %s", fetch->type);
        headers[count++].data = type;
    }
    if (format_condition(fetch, url, condition, sizeof condition))
        headers[count++].data = condition;
    if (fetch->credential && !elsewhere)
        headers[count++].data = fetch->credential;
    for (size_t i = 1; i < count; i++)
        headers[i - 1].next = &headers[i];
    enum fc_err err = curl_easy_setopt(fetch->curl, CURLOPT_HTTPHEADER, headers)
                          ? FC_E_NOMEM
                          : transfer(fetch, url, status, fault);
    (void)curl_easy_setopt(fetch->curl, CURLOPT_HTTPHEADER, NULL);
    return err;
}

/* Requests `url`, which is `first` or the target of one of its redirects. */
static enum fc_err hop(struct fc_fetch *fetch, const char *first, const char *url, unsigned *status,
                       struct fc_error *fault)
{
    bool elsewhere = url != first && !fc_fetch_is_same_server(first, url);
    bool guarded =
        fetch->public_only || (fetch->public_redirects && elsewhere) || fc_confinement_is_set();
    *status = 0;
    fc_error_clear(fault);
    if (!fc_confinement_spend(1, 0))
        return fc_confinement_explain(fault);
    enum fc_err err = route(fetch, url, guarded, fault);
    if (err == FC_OK)
        err = transfer_with_headers(fetch, url, elsewhere, status, fault);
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

static enum fc_err follow_redirects(struct fc_fetch *fetch, const char *first, unsigned *status,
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

/* Removes a failed response from the output, which had `start` bytes before it. */
static bool discard_output(const struct fc_fetch *fetch, off_t start)
{
    if (!fetch->file) {
        fetch->out->len = (size_t)start;
        return true;
    }
    return fflush(fetch->file) == 0 && ftruncate(fileno(fetch->file), start) == 0 &&
           fseeko(fetch->file, start, SEEK_SET) == 0;
}

/* If a response's encoding is wrong or unknown, a GET is repeated without compression. Other
 * requests may not be safe to repeat, so that is left to the caller. The handle's later requests
 * ask for no compression either. */
static enum fc_err perform(struct fc_fetch *fetch, const char *first, bool is_get, unsigned *status,
                           struct fc_error *fault)
{
    const off_t start = fetch->file ? ftello(fetch->file) : (off_t)fetch->out->len;
    fetch->next_encoding = fetch->encoding;
    enum fc_err err = follow_redirects(fetch, first, status, fault);
    while (is_get && err == FC_E_IO && fetch->next_encoding != fetch->encoding &&
           discard_output(fetch, start)) {
        fetch->encoding = fetch->next_encoding;
        err = follow_redirects(fetch, first, status, fault);
    }
    fetch->encoding = fetch->next_encoding;
    /* The next response may really be compressed. */
    if (is_get && fetch->encoding == ENCODING_IGNORED)
        fetch->encoding = ENCODING_IDENTITY;
    return err;
}

static bool set_body(struct fc_fetch *fetch, const char *type, struct fc_span body)
{
    fetch->type = type;
    return !curl_easy_setopt(fetch->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)body.len) &&
           !curl_easy_setopt(fetch->curl, CURLOPT_POSTFIELDS, body.data);
}

static bool set_credential(struct fc_fetch *fetch, const struct fc_fetch_request *request)
{
    const char *name = request->secret_header ? request->secret_header : "Authorization";
    if (!request->authorization || !request->authorization[0] ||
        asprintf(&fetch->credential, "%s: %s", name, request->authorization) >= 0)
        return true;
    fetch->credential = NULL;
    return false;
}

static enum fc_err send_request(struct fc_fetch *fetch, const struct fc_fetch_request *request,
                                struct fc_buf *out, unsigned *status, struct fc_error *fault)
{
    enum fc_err err = FC_E_NOMEM;
    *status = 0;
    fc_error_clear(fault);
    if (set_credential(fetch, request) &&
        !curl_easy_setopt(fetch->curl, CURLOPT_CUSTOMREQUEST, request->method) &&
        (!request->type || set_body(fetch, request->type, request->body))) {
        fetch->known = request->known;
        fetch->out = request->file ? NULL : out;
        fetch->file = request->file;
        fetch->most = request->bytes_max ? request->bytes_max : fetch->bytes_max;
        err = perform(fetch, request->url, !request->type && !request->method, status, fault);
    }
    free(fetch->credential);
    fetch->credential = NULL;
    return drop_body(fetch) ? err : FC_E_NOMEM;
}

enum fc_err fc_fetch_get(struct fc_fetch *fetch, const char *url, struct fc_buf *out,
                         unsigned *status, struct fc_error *fault)
{
    return send_request(fetch, &(struct fc_fetch_request){.url = url}, out, status, fault);
}

enum fc_err fc_fetch_post(struct fc_fetch *fetch, const char *url, const char *type,
                          struct fc_span body, struct fc_buf *out, unsigned *status,
                          struct fc_error *fault)
{
    const struct fc_fetch_request request = {.url = url, .type = type, .body = body};
    return send_request(fetch, &request, out, status, fault);
}

enum fc_err fc_fetch_ask(struct fc_fetch *fetch, const struct fc_fetch_request *request,
                         struct fc_buf *out, struct fc_fetch_head *head, unsigned *status,
                         struct fc_error *fault)
{
    const enum fc_err err = send_request(fetch, request, out, status, fault);
    long sent_bytes = 0;
    (void)curl_easy_getinfo(fetch->curl, CURLINFO_REQUEST_SIZE, &sent_bytes);
    *head = (struct fc_fetch_head){.was_sent = sent_bytes > 0};
    if (*status > 0)
        fc_fetch_head_read(fetch->curl, head);
    if (*status == 206 && head->total_count > 0) /* TM Forum's APIs answer so for a whole page */
        *status = 200;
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
