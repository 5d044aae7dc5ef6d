/* Answers. */
#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/server/inside.h"
#include "node/control/change/plan.h"
#include "node/os/gzip.h"
#include "store/core/replica/damage.h"
#include "store/index/postings/rebuild.h"
#include "store/util/append.h"
#include "store/util/pack.h"
#include "store/util/url.h"

enum { WORTH_PACKING_BYTES = 1024 }; /* below, it is one packet either way */

static const struct {
    unsigned status;
    const char *text;
} statuses[] = {
    {200, "OK"},
    {201, "Created"},
    {202, "Accepted"},
    {204, "No Content"},
    {300, "Multiple Choices"},
    {303, "See Other"},
    {304, "Not Modified"},
    {307, "Temporary Redirect"},
    {308, "Permanent Redirect"},
    {400, "Bad Request"},
    {401, "Unauthorized"},
    {403, "Forbidden"},
    {404, "Not Found"},
    {405, "Method Not Allowed"},
    {406, "Not Acceptable"},
    {408, "Request Timeout"},
    {409, "Conflict"},
    {410, "Gone"},
    {412, "Precondition Failed"},
    {413, "Content Too Large"},
    {414, "URI Too Long"},
    {415, "Unsupported Media Type"},
    {422, "Unprocessable Content"},
    {429, "Too Many Requests"},
    {431, "Request Header Fields Too Large"},
    {451, "Unavailable For Legal Reasons"},
    {500, "Internal Server Error"},
    {501, "Not Implemented"},
    {503, "Service Unavailable"},
    {504, "Gateway Timeout"},
    {507, "Insufficient Storage"},
};

static const char *text_of(unsigned status)
{
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        if (statuses[i].status == status) {
            return statuses[i].text;
        }
    }
    return "Status";
}

unsigned fc_http_status_of(enum fc_err err)
{
    switch (err) {
    case FC_OK:
    case FC_E_KNOWN:
        return 200;
    case FC_E_ARG:
    case FC_E_FORMAT:
    case FC_E_VERSION:
    case FC_E_JSON:
    case FC_E_SUBJECT:
        return 400;
    case FC_E_BOUND:
        return 413;
    case FC_E_MISSING:
    case FC_E_UNKNOWN:
        return 404;
    case FC_E_WITHHELD:
        return 451;
    case FC_E_STALE:
    case FC_E_GAP:
    case FC_E_CONTESTED:
    case FC_E_DISPUTED:
    case FC_E_EXCLUDED:
    case FC_E_ROOT:
    case FC_E_FUTURE:
        return 409;
    case FC_E_QUOTA:
    case FC_E_FEDERATION:
    case FC_E_SIGNATURE:
    case FC_E_QUORUM:
        return 422;
    case FC_E_REVOKED:
    case FC_E_FROZEN:
    case FC_E_DENIED:
    case FC_E_PASSPHRASE:
    case FC_E_COUNTER:
    case FC_E_PERMISSION:
    case FC_E_NO_KEY:
    case FC_E_PROTECTED:
        return 403;
    case FC_E_FULL:
        return 507;
    case FC_E_AGAIN:
    case FC_E_LOCKED:
    case FC_E_CLOSED:
    case FC_E_MAP_FULL:
    case FC_E_CORRUPT: /* the node heals it, and other nodes have the same catalogue */
        return 503;
    case FC_E_NOMEM:
    case FC_E_IO:
        return 500;
    }
    return 500;
}

/* -- headers ----------------------------------------------------------------------------------- */

void fc_http_set(struct fc_http_call *call, const char *header, const char *value)
{
    char *copy = NULL;
    bool below = strcmp(header, "Location") == 0 && value[0] == '/';
    if (asprintf(&copy, "%s%s", below ? fc_http_root(call) : "", value) < 0) {
        return; /* an answer without it says less, and nothing wrong */
    }
    for (size_t i = 0; i < call->header_count; i++) {
        if (strcmp(call->headers[i].name, header) == 0) {
            free(call->headers[i].value);
            call->headers[i].value = copy;
            return;
        }
    }
    assert(call->header_count < FC_HTTP_HEADERS_MAX);
    call->headers[call->header_count++] = (struct fc_http_header){header, copy};
}

void fc_http_etag(struct fc_http_call *call, const char *tag)
{
    snprintf(call->tag, sizeof call->tag, "%s", tag);
}

void fc_http_held(struct fc_http_call *call)
{
    call->held = true;
}

/* -- bodies ------------------------------------------------------------------------------------ */

static void answer(struct fc_http_call *call, unsigned status, const char *media_type)
{
    call->status = status;
    call->media_type = media_type;
    call->outcome = FC_HTTP_REPLY;
    call->still = fc_span(NULL, 0);
    fc_buf_finish(&call->answer);
}

void fc_http_reply(struct fc_http_call *call, unsigned status, const char *media_type,
                   struct fc_buf *body)
{
    if (body->failed) {
        fc_buf_finish(body);
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
        return;
    }
    answer(call, status, media_type);
    call->answer = *body;
    *body = (struct fc_buf){0};
}

void fc_http_reply_as(struct fc_http_call *call, unsigned status, struct fc_span media_type,
                      struct fc_buf *body)
{
    free(call->media_copy);
    call->media_copy = (char *)fc_span_dup(media_type);
    if (!call->media_copy) {
        fc_buf_finish(body);
        fc_http_fail_err(call, FC_E_NOMEM, NULL);
        return;
    }
    fc_http_reply(call, status, call->media_copy, body);
}

void fc_http_reply_static(struct fc_http_call *call, unsigned status, const char *media_type,
                          struct fc_span body)
{
    answer(call, status, media_type);
    call->still = body;
}

void fc_http_reply_empty(struct fc_http_call *call, unsigned status)
{
    answer(call, status, NULL);
}

static void reply_json_as(struct fc_http_call *call, unsigned status, const char *media_type,
                          struct fc_json *json)
{
    struct fc_buf body = {0};
    enum fc_err err = fc_json_write(json, &body);
    fc_json_destroy(json);
    if (err == FC_OK) {
        fc_http_reply(call, status, media_type, &body);
    } else {
        fc_buf_finish(&body);
        static const char text[] =
            "{\"type\":\"about:blank\",\"title\":\"Internal Server Error\",\"status\":500,"
            "\"code\":\"NOMEM\",\"detail\":\"out of memory\"}";
        fc_http_reply_static(call, 500, "application/problem+json", fc_span_str(text));
    }
}

void fc_http_reply_json(struct fc_http_call *call, unsigned status, struct fc_json *json)
{
    reply_json_as(call, status, "application/json", json);
}

/* The group whose protocol has a form of its own for errors below this path; NULL: none has. */
static const struct fc_http_group *protocol_of(const struct fc_http_call *call)
{
    const struct fc_http_group *const *groups = call->server->setup.groups;
    const char *accept = fc_http_header(call, "Accept");
    if (accept && strstr(accept, "application/problem+json")) {
        return NULL;
    }
    for (; groups && *groups; groups++) {
        const char *below = (*groups)->below;
        if (below && call->path.len >= strlen(below) &&
            memcmp(call->path.data, below, strlen(below)) == 0) {
            return *groups;
        }
    }
    return NULL;
}

/* What a client sent is told cut to some bytes, perhaps amid a character: that goes. */
static void drop_halves(char *text)
{
    size_t kept = 0, size;
    for (size_t at = 0; text[at]; at += size) {
        size = 1;
        while (((uint8_t)text[at + size] & 0xc0) == 0x80) {
            size++;
        }
        if (fc_utf8_valid(fc_span(text + at, size))) {
            memmove(text + kept, text + at, size);
            kept += size;
        }
    }
    text[kept] = '\0';
}

/* `progress` is that of the search index, or NULL. */
static void reply_fault(struct fc_http_call *call, unsigned status, const char *code,
                        const char *detail, const struct fc_index_progress *progress)
{
    call->tag[0] = 0;
    const struct fc_http_group *protocol = protocol_of(call);
    struct fc_json *json = fc_json_create();
    bool problem = !protocol || !protocol->own_faults;
    fc_json_object(json, NULL);
    if (problem) {
        fc_json_text(json, "type", "about:blank");
        fc_json_text(json, "title", text_of(status));
        fc_json_uint(json, "status", status);
    }
    fc_json_text(json, "code", code);
    if (problem) {
        fc_json_text(json, "detail", detail);
    }
    if (progress && !protocol) {
        fc_json_object(json, "progress");
        fc_json_uint(json, "done", progress->done);
        fc_json_uint(json, "total", progress->total);
        fc_json_uint(json, "seconds_left", progress->seconds_left);
        fc_json_end(json);
    }
    if (protocol) {
        protocol->fault(json, detail);
    } else if (call->plan) {
        fc_plan_findings_json(json, call->plan);
    }
    fc_json_end(json);
    reply_json_as(call, status, protocol ? "application/json" : "application/problem+json", json);
}

void fc_http_fail(struct fc_http_call *call, unsigned status, const char *code, const char *format,
                  ...)
{
    char detail[2304];
    va_list args;
    va_start(args, format);
    vsnprintf(detail, sizeof detail, format, args);
    va_end(args);
    drop_halves(detail);
    reply_fault(call, status, code, detail, NULL);
}

void fc_http_fail_err(struct fc_http_call *call, enum fc_err err, const char *what)
{
    if (err == FC_E_CORRUPT) {
        fc_http_set(call, "Retry-After", "10");
        if (call->replica)
            fc_damage_report(call->replica, NULL);
    }
    fc_http_fail(call, fc_http_status_of(err), fc_err_name(err), "%s%s%s.", what ? what : "",
                 what ? ": " : "", fc_err_text(err));
}

struct fc_index_progress fc_http_retry_after_index(struct fc_http_call *call,
                                                   struct fc_replica *replica)
{
    struct fc_index_progress at;
    char seconds[24];
    if (fc_replica_index_progress(replica, &at) != FC_OK) {
        at = (struct fc_index_progress){.seconds_left = 1};
    }
    snprintf(seconds, sizeof seconds, "%" PRIu64, at.seconds_left);
    fc_http_set(call, "Retry-After", seconds);
    return at;
}

void fc_http_fail_index(struct fc_http_call *call, struct fc_replica *replica)
{
    const struct fc_index_progress at = fc_http_retry_after_index(call, replica);
    char detail[160];
    snprintf(detail, sizeof detail,
             "This node's search index is being rebuilt: %" PRIu64 " of %" PRIu64
             " entries so far, about %" PRIu64 " s to go.",
             at.done, at.total, at.seconds_left);
    reply_fault(call, 503, "INDEX", detail, &at);
}

/* -- on the way out ---------------------------------------------------------------------------- */

/* Text of one kind or another; images and archives are packed already. */
static bool packs(const char *media_type)
{
    return media_type && (strncmp(media_type, "text/", 5) == 0 || strstr(media_type, "json") ||
                          strstr(media_type, "xml") || strstr(media_type, "javascript") ||
                          strstr(media_type, "rdf") || strstr(media_type, "turtle") ||
                          strstr(media_type, "n-triples") || strstr(media_type, "jwt") ||
                          strstr(media_type, "svg") || strcmp(media_type, "application/vc") == 0 ||
                          strcmp(media_type, "application/vp") == 0);
}

static enum fc_err pack(struct fc_http_call *call, enum fc_coding coding, struct fc_span plain,
                        struct fc_buf *out)
{
    if (coding == FC_CODING_GZIP) {
        return fc_gzip_pack(plain, out);
    }
    enum fc_err err = FC_OK;
    if (!call->tools) {
        err = fc_toolbox_take(call->server->toolbox, &call->tools);
    }
    return err == FC_OK ? fc_zstd_pack(call->tools->codec, plain, out) : err;
}

/* The coding that was used. Where it fails or gains nothing, the answer goes plain. */
static enum fc_coding pack_answer(struct fc_http_call *call)
{
    struct fc_span plain = call->still.data ? call->still : fc_buf_span(&call->answer);
    struct fc_buf packed = {0};
    enum fc_coding coding = fc_coding_choose(fc_http_header(call, "Accept-Encoding"));
    if (coding == FC_CODING_NONE || plain.len < WORTH_PACKING_BYTES ||
        pack(call, coding, plain, &packed) != FC_OK || packed.len >= plain.len) {
        fc_buf_finish(&packed);
        return FC_CODING_NONE;
    }
    fc_buf_finish(&call->answer);
    call->answer = packed;
    call->still = fc_span(NULL, 0);
    return coding;
}

/* Beside what the handler said that its answer varies by. */
static void vary_by(struct fc_http_call *call, const char *headers)
{
    char text[160];
    snprintf(text, sizeof text, "%s", headers);
    for (size_t i = 0; i < call->header_count; i++) {
        if (strcmp(call->headers[i].name, "Vary") == 0) {
            snprintf(text, sizeof text, "%s, %s", call->headers[i].value, headers);
        }
    }
    fc_http_set(call, "Vary", text);
}

/* If-Match (RFC 9110, 13.1.1) also when something is read: the client wants that state or none. */
static void check_match(struct fc_http_call *call)
{
    const char *match = fc_http_header(call, "If-Match");
    if (call->tag[0] && match && !fc_etag_listed_strongly(match, call->tag)) {
        fc_http_fail(call, 412, "CONDITION",
                     "The resource does not match the request's If-Match header.");
    }
}

/* What the client holds is not sent again. All that the 200 would say of it is said, its length as
 * well: the library sends no body with 304. */
static void check_held(struct fc_http_call *call, const char *tag)
{
    const char *none = fc_http_header(call, "If-None-Match");
    if (!call->held && !(none && call->tag[0] && fc_etag_held(none, tag))) {
        return;
    }
    call->status = 304;
    call->media_type = NULL;
}

/* A tag with the suffix of a coding was given out with an answer that was packed, and the same
 * answer will be packed again. Of one without it only the answer itself tells. */
bool fc_http_spared(struct fc_http_call *call)
{
    const char *none = fc_http_header(call, "If-None-Match");
    enum fc_coding coding = fc_coding_choose(fc_http_header(call, "Accept-Encoding"));
    char tag[sizeof call->tag + 8], quoted[sizeof tag + 2];
    if (!none || call->touched_views || strchr(none, '*') || coding == FC_CODING_NONE ||
        fc_http_header(call, "If-Match")) {
        return false;
    }
    snprintf(tag, sizeof tag, "%s-%s", call->tag, fc_coding_name(coding));
    if (!fc_etag_held(none, tag)) {
        return false;
    }
    snprintf(quoted, sizeof quoted, "\"%s\"", tag);
    fc_http_set(call, "ETag", quoted);
    vary_by(call, "Accept-Encoding");
    call->tag[0] = 0;
    fc_http_reply_empty(call, 304);
    return true;
}

void fc_http_prepend_note(struct fc_http_call *call, struct fc_span text)
{
    struct fc_buf note = {0};
    fc_buf_put(&note, text);
    for (size_t i = 0; i < call->header_count; i++) {
        if (strcmp(call->headers[i].name, "Fedcat-Note") == 0) {
            fc_buf_text(&note, "; ");
            fc_buf_text(&note, call->headers[i].value);
        }
    }
    fc_buf_append(&note, "", 1);
    if (!note.failed)
        fc_http_set(call, "Fedcat-Note", (const char *)note.data);
    fc_buf_finish(&note);
}

/* Puts a line before a JSON error, so that a client that ignores the status fails to parse it. */
static void make_error_plain(struct fc_http_call *call)
{
    static const char plain[] = "text/plain; charset=utf-8";
    const char *accept = fc_http_header(call, "Accept");
    struct fc_buf text = {0};
    if (call->status < 400 || call->method != FC_HTTP_GET || !call->group ||
        !call->group->misreads || !call->group->misreads(call, call->status) ||
        (accept && (strcasestr(accept, "/json") || strcasestr(accept, "problem+json")))) {
        return;
    }
    fc_buf_format(&text, "Error %u: %s\n", call->status, text_of(call->status));
    fc_buf_put(&text, call->still.data ? call->still : fc_buf_span(&call->answer));
    if (text.failed) {
        fc_http_reply_static(call, call->status, plain, fc_span_str(text_of(call->status)));
    } else {
        fc_http_reply(call, call->status, plain, &text);
    }
    fc_buf_finish(&text);
}

void fc_http_reply_finish(struct fc_http_call *call)
{
    enum fc_coding coding = FC_CODING_NONE;
    char text[sizeof call->tag + 8] = "";
    bool reading = call->method == FC_HTTP_GET && call->status == 200;
    make_error_plain(call);
    if (call->route && (call->route->flags & FC_HTTP_VIEWS)) {
        /* Also of a public answer, which no cache may give to a reader. */
        vary_by(call, "Authorization, Cookie");
    }
    if (call->touched_views) {
        /* No validator, and no compression, whose length would reveal text (BREACH). */
        fc_http_set(call, "Cache-Control", "private, no-store");
        return;
    }
    if (reading) {
        check_match(call);
    }
    if (packs(call->media_type)) {
        coding = call->again.given ? call->coding : pack_answer(call);
        vary_by(call, "Accept-Encoding");
    }
    call->coding = coding;
    if (call->tag[0]) {
        const char *suffix = coding == FC_CODING_NONE ? "" : fc_coding_name(coding);
        snprintf(text, sizeof text, "\"%s%s%s\"", call->tag, *suffix ? "-" : "", suffix);
        fc_http_set(call, "ETag", text);
        text[strlen(text) - 1] = 0;
    }
    if (reading && call->status == 200) {
        check_held(call, text + 1);
    }
    if (coding != FC_CODING_NONE && call->status != 304) {
        fc_http_set(call, "Content-Encoding", fc_coding_name(coding));
    }
}

void fc_http_stream(struct fc_http_call *call, const char *media_type,
                    void (*produce)(struct fc_http_call *call, struct fc_buf *out))
{
    answer(call, 200, media_type);
    call->produce = produce;
    call->outcome = FC_HTTP_STREAMING;
}

void fc_http_stream_download(struct fc_http_call *call, const char *media_type,
                             void (*produce)(struct fc_http_call *call, struct fc_buf *out))
{
    fc_http_stream(call, media_type, produce);
    call->stream_unfinished = true;
}

void fc_http_stream_wait(struct fc_http_call *call, struct fc_arrival_mark after, uint64_t wait_ms)
{
    call->after = after;
    call->wait_ms = wait_ms;
    call->stream_waits = true;
}

void fc_http_stream_end(struct fc_http_call *call)
{
    call->stream_ended = true;
    call->stream_unfinished = false;
}
