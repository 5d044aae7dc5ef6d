/* The server's side that knows libmicrohttpd: connections, and calls from their first byte to
 * their last. What is odd about the library, in versions 0.9.75 and 1.0:
 *
 * - A result of MHD_get_connection_info is valid only until the next call for that connection.
 * - An answer queued at the handler's first call costs the connection: only what refuses a body
 *   does.
 * - The request's target is seen unescaped only in the callback meant for logging it, before its
 *   headers are read; the escapes of a segment may hide a slash.
 * - An answer cannot be queued while a body comes in, and its timeout is for silence only: a
 *   request that dribbles would hold its connection for ever. The waiters' thread shuts such
 *   sockets, after a 408.
 * - A suspended connection does not notice that its client left, so the waiters' thread polls it.
 * - A connection has one memory pool for the request's head, a record for each of its query
 *   parameters, headers and cookies, a copy of the cookies, and the response's head. When that runs
 *   out, it hangs or closes without a response, even after the handler has run. So it is kept from
 *   parsing queries and cookies, and a request's limits leave room for the response.
 * - MHD_stop_daemon aborts the program while a connection sleeps. Before it, all are woken and
 *   nobody falls asleep any more: whoever refuses to wake a call says so on the connection's own
 *   thread.
 * - Its own threads may sleep while clients wait: it works on ours
 * (node/http/sockets/worker_threads.h).
 * - It takes a bare LF for a line's end and hides what follows a NUL, and its own strict level
 *   answers a missing Host with two heads: what of a request's head is refused is decided in
 *   node/http/syntax/framing.h, from where its parts lie in the library's buffer.
 * - With 304 it sends no body, and as Content-Length that of the response which it was given. Where
 *   that has none it would send the last chunk of a body, which a client takes for the beginning of
 *   its next answer: such a 304 goes without chunks, and ends its connection.
 * - A Content-Length that is no number it refuses itself, in HTML, before any function of ours is
 *   called, and closes. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/http/syntax/framing.h"
#include "node/http/server/inside.h"
#include "node/http/server/origin.h"
#include "node/os/clock.h"
#include "node/os/libmicrohttpd.h"

enum {
    POOL_BYTES = 64 * 1024,
    HEAD_BYTES_MAX = 32 * 1024, /* the request line, headers and trailers */
    HEAD_FIELDS_MAX = 200,
    FIELD_RECORD_BYTES = 64,
    DRAIN_BYTES = 32 * 1024, /* read of a refused body, beyond the route's limit */
    LONG_WAIT_MS = 1000,
    URI_BYTES_MAX = 8 * 1024,
    READ_BYTES = 4 * 1024,
    ASK_US_DEFAULT = 20 * 1000 * 1000,
    LATER_S = 2, /* the library closes silently: after the sweep, which answers 408 */
    STREAM_CHUNK_BYTES = 16 * 1024,
    PLAIN_TOLD_US = 60 * 1000 * 1000,
};

void fc_http_link_wake(void *sleeper)
{
    const struct fc_http_call *call = sleeper;
    struct fc_http_loop *loop = call->loop; /* woken, the call may be over at any moment */
    MHD_resume_connection(call->link);
    fc_http_loop_wake(loop);
}

/* -- connections ------------------------------------------------------------------------------- */

/* The connection's socket, or -1. */
static int socket_of(struct MHD_Connection *connection)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
    return info ? info->connect_fd : -1;
}

/* The size of the request's head in bytes, or 0 if it is not known. */
static size_t head_bytes_of(struct MHD_Connection *connection)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);
    return info ? info->header_size : 0;
}

/* What a request takes of the pool. */
struct head_size {
    size_t bytes, fields;
};

static enum MHD_Result count_field(void *cls, enum MHD_ValueKind kind, const char *name,
                                   size_t name_len, const char *value, size_t value_len)
{
    struct head_size *size = cls;
    (void)value;
    size->fields += !fc_http_connection_is_placeholder(name);
    size->bytes += kind == MHD_FOOTER_KIND ? name_len + value_len + sizeof ": \r\n" - 1 : 0;
    return MHD_YES;
}

static struct head_size head_size_of(struct MHD_Connection *connection)
{
    struct head_size size = {.bytes = head_bytes_of(connection)};
    MHD_get_connection_values_n(connection, MHD_HEADER_KIND | MHD_FOOTER_KIND, count_field, &size);
    return size;
}

/* What is certain to be left for the response's head. The read buffer starts at half the pool,
 * grows in steps, and may be full of the next requests. */
static size_t pool_left(struct head_size size)
{
    size_t read = size.bytes + (size_t)2 * READ_BYTES;
    size_t used =
        (read > POOL_BYTES / 2 ? read : POOL_BYTES / 2) + size.fields * FIELD_RECORD_BYTES;
    return used < POOL_BYTES ? POOL_BYTES - used : 0;
}

/* False: answered. */
static bool head_fits(struct fc_http_call *call)
{
    struct head_size size = head_size_of(call->link);
    if (size.bytes <= HEAD_BYTES_MAX && size.fields <= HEAD_FIELDS_MAX)
        return true;
    fc_http_fail(call, 431, "HEADERS",
                 "The request line and headers must be at most %d bytes long, with at most %d "
                 "headers. In a browser, delete this site's cookies.",
                 HEAD_BYTES_MAX, HEAD_FIELDS_MAX);
    return false;
}

/* A response may repeat the request's URL several times, in links to other pages. */
static void refuse_long_links(struct fc_http_call *call)
{
    enum { OTHER_HEADERS_BYTES = 2048 };
    size_t bytes = OTHER_HEADERS_BYTES;
    for (size_t i = 0; i < call->header_count; i++)
        bytes += strlen(call->headers[i].value);
    if (bytes < (size_t)2 * READ_BYTES || bytes <= pool_left(head_size_of(call->link)))
        return;
    fc_http_drop_response(call);
    fc_http_fail(call, 414, "URI",
                 "The links in the response would be too long. Shorten the query or the headers.");
    fc_http_reply_finish(call);
}

static void connection_comes(struct fc_http *http, struct MHD_Connection *connection, void **slot)
{
    int fd = socket_of(connection);
    struct fc_http_address address = {.six = false};
    fc_http_connection_address(connection, &address);
    fc_http_add(&http->stats.connections, 1);
    *slot = fd >= 0 ? fc_watch_begin(http->watches, fd, &address, fc_clock_mono_us()) : NULL;
    /* Not in on_arrival: version 1.0 calls that for a whole burst before any of it is counted. */
    uint32_t allowed = http->setup.config->connections_per_address_max;
    if (*slot && allowed > 0 && fc_watch_count_older(http->watches, *slot) >= allowed)
        (void)shutdown(fd, SHUT_RDWR);
}

/* Whoever asks for http where https is spoken: the library has found the first bytes to be no TLS
 * and closes, which tells the client nothing. So the operator is told, now and then. */
static void note_plain(struct fc_http *http, int fd)
{
    char rest[4096];
    ssize_t len = recv(fd, rest, sizeof rest, MSG_DONTWAIT);
    uint64_t now_us = fc_clock_mono_us(),
             told_us = __atomic_load_n(&http->told_us, __ATOMIC_RELAXED);
    if (len > 0 && memmem(rest, (size_t)len, " HTTP/1.", 8) &&
        (told_us == 0 || now_us - told_us >= PLAIN_TOLD_US) &&
        __atomic_compare_exchange_n(&http->told_us, &told_us, now_us, false, __ATOMIC_RELAXED,
                                    __ATOMIC_RELAXED)) {
        fc_log_say(http->setup.log, FC_LOG_WARNING,
                   "http: a client sent plain HTTP to %s, which accepts only HTTPS", http->url);
    }
}

static void connection_goes(struct fc_http *http, struct MHD_Connection *connection, void **slot)
{
    int fd = socket_of(connection);
    struct fc_watch *watch = *slot;
    fc_http_add(&http->stats.connections, (uint64_t)-1);
    if (http->tls.certificate && watch && !fc_watch_spoke(watch) && fd >= 0)
        note_plain(http, fd);
    fc_watch_end(http->watches, watch);
    *slot = NULL;
}

/* Refuses new connections while the server stops. */
static enum MHD_Result on_arrival(void *cls, const struct sockaddr *from, socklen_t from_len)
{
    (void)from, (void)from_len;
    return fc_http_is_stopping(cls) ? MHD_NO : MHD_YES;
}

static void on_connection(void *cls, struct MHD_Connection *connection, void **slot,
                          enum MHD_ConnectionNotificationCode code)
{
    if (code == MHD_CONNECTION_NOTIFY_STARTED)
        connection_comes(cls, connection, slot);
    else
        connection_goes(cls, connection, slot);
}

static struct fc_watch *watch_of(struct MHD_Connection *connection)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_SOCKET_CONTEXT);
    return info ? info->socket_context : NULL;
}

static bool body_announced_too_large(const struct fc_http_call *call)
{
    const char *length = fc_http_header(call, "Content-Length");
    return length && strtoull(length, NULL, 10) > call->body_bytes_max;
}

/* A body that is of no use and longer than is read for the connection's sake. */
static bool body_not_worth_reading(const struct fc_http_call *call)
{
    const char *length = fc_http_header(call, "Content-Length");
    return length && strtoull(length, NULL, 10) > call->body_bytes_max + DRAIN_BYTES;
}

static void too_large(struct fc_http_call *call)
{
    if (call->body_bytes_max == 0) {
        fc_http_fail(call, 413, "BODY", "This path does not accept a body with this method.");
    } else {
        fc_http_fail(call, 413, "BODY", "This path accepts a body of at most %zu bytes.",
                     call->body_bytes_max);
    }
}

/* -- the answer's way out ---------------------------------------------------------------------- */

static void add_cors(struct fc_http_call *call, struct MHD_Response *response)
{
    const struct fc_config_http *config = call->server->setup.config;
    const char *origin = fc_http_header(call, "Origin");
    if (!origin || config->cors_count == 0 || call->identity.caller.session)
        return;
    bool all = strcmp(config->cors[0], "*") == 0;
    if (!all)
        MHD_add_response_header(response, "Vary", "Origin");
    if (all || fc_http_origin_is_listed(call, origin)) {
        MHD_add_response_header(response, "Access-Control-Allow-Origin", all ? "*" : origin);
        MHD_add_response_header(response, "Access-Control-Expose-Headers",
                                "ETag, Fedcat-Feed, Fedcat-Note, Fedcat-Receipts, Fedcat-Sync, "
                                "Link, Location, Retry-After");
    }
}

static enum MHD_Result queue(struct fc_http_call *call, struct MHD_Response *response)
{
    if (!response)
        return MHD_NO;
    fc_http_audit_finish(call);
    if (call->identity.caller.method != FC_CALLER_ANONYMOUS)
        fc_http_set(call, "Cache-Control", "private, no-store");
    if (call->media_type) {
        MHD_add_response_header(response, "Content-Type", call->media_type);
        MHD_add_response_header(response, "X-Content-Type-Options", "nosniff");
    }
    for (size_t i = 0; i < call->header_count; i++)
        MHD_add_response_header(response, call->headers[i].name, call->headers[i].value);
    const char *sync = fc_http_sync(call);
    if (sync)
        MHD_add_response_header(response, "Fedcat-Sync", sync);
    if (call->closes || fc_http_is_stopping(call->server) ||
        __atomic_load_n(&call->server->replaced, __ATOMIC_ACQUIRE)) {
        MHD_add_response_header(response, "Connection", "close");
    }
    add_cors(call, response);
    fc_http_add(&call->server->stats.answers[call->status / 100 % 6], 1);
    enum MHD_Result result = MHD_queue_response(call->link, call->status, response);
    MHD_destroy_response(response);
    return result;
}

static ssize_t read_nothing(void *cls, uint64_t pos, char *out, size_t max)
{
    (void)cls, (void)pos, (void)out, (void)max;
    return MHD_CONTENT_READER_END_OF_STREAM;
}

/* For a 304 whose answer was not made. NULL: out of memory. */
static struct MHD_Response *of_unknown_length(void)
{
    struct MHD_Response *response =
        MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, READ_BYTES, read_nothing, NULL, NULL);
    if (response)
        MHD_set_response_options(response, MHD_RF_HTTP_1_0_COMPATIBLE_STRICT, MHD_RO_END);
    return response;
}

static enum MHD_Result queue_reply(struct fc_http_call *call)
{
    refuse_long_links(call);
    struct fc_span still = call->still;
    size_t len = still.data ? still.len : call->answer.len;
    fc_http_add(&call->server->stats.bytes_out, call->status == 304 ? 0 : len);
    if (still.data) {
        void *bytes;
        memcpy(&bytes, &still.data, sizeof bytes); /* the library does not write there */
        return queue(call, MHD_create_response_from_buffer(len, bytes, MHD_RESPMEM_PERSISTENT));
    }
    void *bytes = call->answer.data;
    if (call->status == 304 && !bytes)
        return queue(call, of_unknown_length());
    struct MHD_Response *response = MHD_create_response_from_buffer(
        len, bytes, bytes ? MHD_RESPMEM_MUST_FREE : MHD_RESPMEM_PERSISTENT);
    if (response)
        call->answer = (struct fc_buf){0};
    return queue(call, response);
}

/* -- sleeping ---------------------------------------------------------------------------------- */

static void identify_client(struct fc_http_call *call)
{
    fc_http_identify_client(call);
    fc_http_call_leave(call);
}

/* The library aborts the program when it is to end while a connection sleeps. So whoever refuses to
 * wake one says so here, on the connection's own thread, which then wakes it itself. */
static enum fc_err sleep_until_news(struct fc_http_call *call)
{
    call->waiter = (struct fc_http_waiter){
        .after = call->after,
        .until_us = fc_clock_mono_us() + call->wait_ms * 1000,
        .link = call,
        .takes_place = call->wait_ms >= LONG_WAIT_MS && !call->delay_slot,
        .fd = call->fd,
    };
    if (call->waiter.takes_place) {
        identify_client(call);
        call->waiter.anonymous = call->claim.anonymous;
        call->waiter.caller = fc_get_be64(call->claim.caller.b);
    }
    MHD_suspend_connection(call->link);
    enum fc_err err = fc_http_waiters_add(call->server->waiters, &call->waiter);
    if (err != FC_OK)
        fc_http_link_wake(call);
    return err;
}

static void put_question(struct fc_http_call *call)
{
    struct fc_http *http = call->server;
    fc_http_add(&http->stats.asked, 1);
    MHD_suspend_connection(call->link);
    uint64_t patience_us = http->setup.ask_us ? http->setup.ask_us : ASK_US_DEFAULT;
    enum fc_err err = fc_http_queue_put(http->queue, &call->question,
                                        fc_clock_mono_us() + patience_us, call, &call->queued);
    if (err != FC_OK) {
        call->queued = NULL; /* stands for: too much to do, or the end */
        fc_http_link_wake(call);
    }
}

static void wake_after_job(struct fc_background_call *job)
{
    fc_http_link_wake((char *)job - offsetof(struct fc_http_call, job));
}

static void work_unless_abandoned(void *arg)
{
    struct fc_http_call *call = arg;
    call->has_worked = !fc_http_connection_is_abandoned(call);
    if (call->has_worked)
        call->work(call->work_arg);
}

static void put_job(struct fc_http_call *call)
{
    static const struct fc_call_kind signed_in = {"http-job", FC_THREAD_BLOCKING,
                                                  FC_HTTP_JOB_THREADS, FC_HTTP_JOBS_MAX};
    static const struct fc_call_kind anonymous = {"http-job", FC_THREAD_BLOCKING,
                                                  FC_HTTP_JOB_THREADS, FC_HTTP_JOBS_MAX};
    if (!call->job.kind) {
        identify_client(call);
        call->job.kind = call->claim.anonymous ? &anonymous : &signed_in;
    }
    call->work = call->job.run;
    call->work_arg = call->job.arg;
    call->has_worked = false;
    call->job.run = work_unless_abandoned;
    call->job.arg = call;
    MHD_suspend_connection(call->link);
    call->job.then = wake_after_job;
    call->job.group = &call->server->jobs;
    if (fc_call_submit(&call->job) != FC_OK)
        fc_http_link_wake(call);
}

/* -- streams ----------------------------------------------------------------------------------- */

static ssize_t read_stream(void *cls, uint64_t pos, char *out, size_t max)
{
    struct fc_http_call *call = cls;
    (void)pos;
    if (call->chunk_sent == call->chunk.len) {
        fc_buf_clear(&call->chunk);
        call->chunk_sent = 0;
        call->stream_waits = false;
        if (!call->stream_ended && !fc_http_is_stopping(call->server)) {
            if (fc_http_may_continue(call))
                call->produce(call, &call->chunk);
            else
                call->stream_ended = true;
            fc_http_call_leave(call);
        }
        if (call->chunk.failed)
            return MHD_CONTENT_READER_END_WITH_ERROR;
    }
    size_t left = call->chunk.len - call->chunk_sent;
    if (left == 0) {
        if (!call->stream_waits || fc_http_connection_is_abandoned(call)) {
            return call->stream_unfinished ? MHD_CONTENT_READER_END_WITH_ERROR
                                           : MHD_CONTENT_READER_END_OF_STREAM;
        }
        if (sleep_until_news(call) != FC_OK)
            call->stream_ended = true;
        return 0;
    }
    size_t len = left < max ? left : max;
    memcpy(out, call->chunk.data + call->chunk_sent, len);
    call->chunk_sent += len;
    fc_http_add(&call->server->stats.bytes_out, len);
    return (ssize_t)len;
}

/* -- a call, step by step ---------------------------------------------------------------------- */

/* Of a server that stops, nobody waits: the handler goes on at once. */
static void put_waiter(struct fc_http_call *call)
{
    if (sleep_until_news(call) == FC_E_AGAIN)
        call->next = NULL; /* stands for: too many wait */
}

static void too_many_wait(struct fc_http_call *call)
{
    fc_http_set(call, "Retry-After", "10");
    fc_http_fail(
        call, 503, "WAITING",
        "Too many requests are waiting for changes. Retry later, or poll without waiting.");
}

static void abandoned(struct fc_http_call *call)
{
    call->closes = true;
    fc_http_fail(call, 408, "ABANDONED",
                 "The request was cancelled because the client closed the connection. Keep it open "
                 "in both directions until the response has arrived.");
}

static void job_not_started(struct fc_http_call *call)
{
    if (call->job.has_run) {
        abandoned(call);
        return;
    }
    fc_http_set(call, "Retry-After", "5");
    fc_http_fail(call, 503, "AGAIN", "The node is busy or stopping; the request was not started.");
}

static void run_next(struct fc_http_call *call)
{
    switch (call->outcome) {
    case FC_HTTP_NOTHING:
        fc_http_call_run(call, fc_http_enter);
        break;
    case FC_HTTP_QUESTION:
        fc_http_call_answered(call);
        break;
    case FC_HTTP_WAITING:
        fc_http_call_run(call, call->next ? call->next : too_many_wait);
        break;
    case FC_HTTP_WORKING:
        fc_http_call_run(call, call->has_worked ? call->next : job_not_started);
        break;
    case FC_HTTP_REPLY:
        fc_http_reply_finish(call); /* decided before there was a handler */
        fc_http_call_leave(call);
        break;
    case FC_HTTP_STREAMING:
        break;
    }
}

static enum MHD_Result advance(struct fc_http_call *call)
{
    run_next(call);
    if (call->outcome == FC_HTTP_REPLY)
        fc_http_call_check_reply(call);
    if (call->outcome == FC_HTTP_WAITING && fc_http_connection_is_abandoned(call))
        fc_http_call_run(call, abandoned);
    switch (call->outcome) {
    case FC_HTTP_QUESTION:
        put_question(call);
        return MHD_YES;
    case FC_HTTP_WAITING:
        put_waiter(call);
        return MHD_YES;
    case FC_HTTP_WORKING:
        put_job(call);
        return MHD_YES;
    case FC_HTTP_STREAMING:
        if (fc_http_is_head(call)) /* the library would send a final chunk after the headers */
            return queue(call, of_unknown_length());
        return queue(call, MHD_create_response_from_callback(MHD_SIZE_UNKNOWN, STREAM_CHUNK_BYTES,
                                                             read_stream, call, NULL));
    case FC_HTTP_NOTHING:
    case FC_HTTP_REPLY:
        break;
    }
    return queue_reply(call);
}

static enum MHD_Result look_at_field(void *cls, enum MHD_ValueKind kind, const char *name,
                                     size_t name_len, const char *value, size_t value_len)
{
    (void)kind;
    bool is_fine = fc_http_connection_is_placeholder(name) ||
                   fc_http_framing_field(cls, fc_span(name, name_len), fc_span(value, value_len));
    return is_fine ? MHD_YES : MHD_NO;
}

/* Whether all who read this request find its end at the same place. False: answered. */
static bool is_well_framed(struct fc_http_call *call, const char *method, const char *version)
{
    struct fc_http_framing framing;
    size_t head_bytes = head_bytes_of(call->link);
    fc_http_framing_line(&framing, fc_span_str(method), fc_span(call->uri.data, call->uri.len - 1),
                         fc_span_str(version), call->server->heads_in_place && head_bytes > 0);
    MHD_get_connection_values_n(call->link, MHD_HEADER_KIND, look_at_field, &framing);
    bool fits = fc_http_framing_end(&framing, head_bytes);
    if (!fits)
        fc_http_fail(call, framing.status, framing.code, "%s", framing.fault);
    /* The library ends a chunk's line where others may not: nothing after such a body is taken for
     * a request. */
    call->closes = !fits || fc_http_framing_chunked(&framing);
    return fits;
}

/* An answer that does without what is still to come of the request. */
static enum MHD_Result answer_at_once(struct fc_http_call *call)
{
    call->closes = true;
    call->complete = true;
    fc_watch_whole(call->server->watches, call->watch);
    return advance(call);
}

/* The headers are there. */
static enum MHD_Result start(struct fc_http_call *call, struct MHD_Connection *connection,
                             const char *method, const char *version)
{
    struct fc_http *http = call->server;
    call->started = true;
    call->link = connection;
    call->fd = socket_of(connection);
    call->loop = fc_http_loop_of(http->loops, connection);
    call->watch = watch_of(connection);
    if (!is_well_framed(call, method, version))
        return answer_at_once(call);
    if (call->uri.len - 1 > URI_BYTES_MAX) { /* it ends with a NUL */
        fc_http_fail(call, 414, "URI", "The path and query must be at most %d bytes long.",
                     URI_BYTES_MAX);
    } else if (!head_fits(call)) {
        call->closes = true;
    } else {
        fc_http_call_route(call, http->setup.groups, method);
    }
    if (call->outcome == FC_HTTP_NOTHING && body_announced_too_large(call))
        too_large(call);
    bool skips_body = call->outcome == FC_HTTP_REPLY &&
                      (body_not_worth_reading(call) || pool_left(head_size_of(connection)) == 0);
    return skips_body ? answer_at_once(call) : MHD_YES;
}

/* What an answer does without is read to its end all the same, within bounds: a client that is cut
 * off while it sends may never see the answer. */
static enum MHD_Result take(struct fc_http_call *call, const char *bytes, size_t *len)
{
    size_t size = *len, held = call->body.len;
    *len = 0;
    if (call->outcome == FC_HTTP_REPLY) {
        call->chunk_sent += size;
        return call->chunk_sent > call->body_bytes_max + DRAIN_BYTES ? MHD_NO : MHD_YES;
    }
    if (size > call->body_bytes_max - held) {
        fc_http_release(call);
        call->chunk_sent = held + size;
        too_large(call);
        return MHD_YES;
    }
    if (!fc_http_hold(call, FC_MEMORY_REQUEST, size))
        return MHD_YES;
    fc_buf_append(&call->body, bytes, size);
    return call->body.failed ? MHD_NO : MHD_YES;
}

/* The buffer gets its full size at once, because growing would leave a copy behind. The library's
 * own buffer is writable, and is not read again. */
static enum MHD_Result take_secret(struct fc_http_call *call, const char *bytes, size_t *len)
{
    size_t size = *len;
    if (call->body.len == 0 && fc_buf_extend(&call->body, call->body_bytes_max))
        fc_buf_clear(&call->body);
    enum MHD_Result result = take(call, bytes, len);
    fc_wipe((void *)(uintptr_t)bytes, size);
    return result;
}

static enum MHD_Result on_request(void *cls, struct MHD_Connection *connection, const char *url,
                                  const char *method, const char *version, const char *upload,
                                  size_t *upload_len, void **slot)
{
    struct fc_http_call *call = *slot;
    (void)cls, (void)url;
    if (!call)
        return MHD_NO; /* there was no memory for it */
    if (!call->started)
        return start(call, connection, method, version);
    if (*upload_len > 0) {
        bool secret = call->route && (call->route->flags & FC_HTTP_SECRET_BODY);
        return secret ? take_secret(call, upload, upload_len) : take(call, upload, upload_len);
    }
    if (!call->complete) {
        call->complete = true;
        call->complete_us = fc_clock_mono_us();
        call->chunk_sent = 0;
        fc_watch_whole(call->server->watches, call->watch);
        if (call->outcome == FC_HTTP_NOTHING && call->closes) /* chunks may end with trailers */
            (void)head_fits(call);
    }
    return advance(call);
}

/* The first line is there: the only time its target is seen as it was sent. */
static void *on_line(void *cls, const char *uri, struct MHD_Connection *connection)
{
    struct fc_http *http = cls;
    struct fc_http_call *call = fc_http_call_create(http, uri ? uri : "", fc_clock_wall_ms());
    fc_watch_line(http->watches, watch_of(connection), fc_clock_mono_us());
    char *query = uri ? strchr(uri, '?') : NULL;
    if (query) /* the library's buffer is writable, and it has yet to parse this */
        query[1] = 0;
    fc_http_connection_hide_cookies(connection);
    if (call)
        __atomic_fetch_add(&http->active, 1, __ATOMIC_ACQ_REL);
    return call;
}

/* The library only logs that its pool has no room for any response, just before it calls on_end. */
static _Thread_local bool is_out_of_pool;

/* A change that was made is reported as such, if only by its status. */
static void answer_without_pool(struct MHD_Connection *connection, const struct fc_http_call *call)
{
    char text[80];
    unsigned status = call && call->status && call->method > FC_HTTP_GET ? call->status : 431;
    int len = snprintf(text, sizeof text,
                       "HTTP/1.1 %u \r\nConnection: close\r\nContent-Length: 0\r\n\r\n", status);
    const union MHD_ConnectionInfo *tls =
        MHD_get_connection_info(connection, MHD_CONNECTION_INFO_GNUTLS_SESSION);
    if (tls && tls->tls_session)
        (void)gnutls_record_send(tls->tls_session, text, (size_t)len);
    else
        (void)send(socket_of(connection), text, (size_t)len, MSG_DONTWAIT | MSG_NOSIGNAL);
}

static void on_end(void *cls, struct MHD_Connection *connection, void **slot,
                   enum MHD_RequestTerminationCode code)
{
    struct fc_http *http = cls;
    struct fc_http_call *call = *slot;
    (void)code;
    if (is_out_of_pool)
        answer_without_pool(connection, call);
    is_out_of_pool = false;
    if (!call)
        return;
    fc_watch_answered(http->watches, watch_of(connection), fc_clock_mono_us());
    if (!call->status)
        fc_http_add(&http->stats.answers[0], 1);
    fc_http_audit_finish(call); /* if the client left before the response */
    fc_http_release(call);
    fc_http_call_destroy(call);
    *slot = NULL;
    __atomic_fetch_sub(&http->active, 1, __ATOMIC_ACQ_REL);
}

/* Escapes are read by us, segment by segment. */
static size_t leave_escapes(void *cls, struct MHD_Connection *connection, char *text)
{
    (void)cls, (void)connection;
    return strlen(text);
}

/* -- the library's start and end --------------------------------------------------------------- */

static void on_library_log(void *cls, const char *format, va_list args)
{
    const struct fc_http *http = cls;
    char line[300];
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    (void)vsnprintf(line, sizeof line, format, args);
#pragma GCC diagnostic pop
    line[strcspn(line, "\n")] = 0;
    is_out_of_pool = is_out_of_pool || strstr(line, "failed to create response header");
    fc_log_say(http->setup.log, FC_LOG_DEBUG, "http: %s", line);
}

/* Of these versions it is known that the parts of a request's head stay where they were received.
 * Later ones check line ends themselves, and refuse in HTML (start_server). */
static bool heads_in_place(void)
{
    const char *version = MHD_get_version();
    return strncmp(version, "0.9.7", 5) == 0 && version[5] >= '0' && version[5] <= '6' &&
           version[6] == 0;
}

/* NULL: it does not start. */
static struct MHD_Daemon *start_server(struct fc_http *http, uint32_t connections_max)
{
    char priorities[] = "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2"; /* read at the start */
    const struct fc_config_http *config = http->setup.config;
    struct MHD_OptionItem options[] = {
        {MHD_OPTION_CONNECTION_LIMIT, (intptr_t)connections_max, NULL},
        {MHD_OPTION_CONNECTION_TIMEOUT, (intptr_t)config->request_seconds + LATER_S, NULL},
#if MHD_VERSION >= 0x00097701
        /* By default it accepts bare LFs and folded lines, which a proxy may read differently. */
        {MHD_OPTION_CLIENT_DISCIPLINE_LVL, 1, NULL},
#endif
        {http->tls.certificate ? MHD_OPTION_HTTPS_MEM_CERT : MHD_OPTION_END, 0, http->tls.certificate},
        {MHD_OPTION_HTTPS_MEM_KEY, 0, http->tls.key},
        {MHD_OPTION_HTTPS_PRIORITIES, 0, priorities},
        {MHD_OPTION_END, 0, NULL},
    };
    unsigned flags = MHD_USE_EPOLL | MHD_USE_NO_LISTEN_SOCKET | MHD_ALLOW_SUSPEND_RESUME |
                     MHD_USE_ERROR_LOG | (http->tls.certificate ? MHD_USE_TLS : 0);
    return MHD_start_daemon(
        flags, 0, on_arrival, http, on_request, http, MHD_OPTION_EXTERNAL_LOGGER, on_library_log,
        http, MHD_OPTION_URI_LOG_CALLBACK, on_line, http, MHD_OPTION_NOTIFY_COMPLETED, on_end, http,
        MHD_OPTION_NOTIFY_CONNECTION, on_connection, http, MHD_OPTION_UNESCAPE_CALLBACK,
        leave_escapes, NULL, MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)POOL_BYTES,
        MHD_OPTION_CONNECTION_MEMORY_INCREMENT, (size_t)READ_BYTES, MHD_OPTION_ARRAY, options,
        MHD_OPTION_END);
}

/* A server for each thread, with its share of the connections. */
static enum fc_err start_servers(struct fc_http *http)
{
    uint32_t all = http->setup.config->connections_max, threads = http->setup.config->threads;
    threads = threads < all ? threads : all;
    enum fc_err err = fc_http_loops_create(&http->loops);
    for (uint32_t i = 0; i < threads && err == FC_OK; i++) {
        uint32_t share = all / threads + (i < all % threads);
        struct MHD_Daemon *server = start_server(http, share);
        err = server ? fc_http_loops_add(http->loops, server, share) : FC_E_IO;
    }
    return err == FC_OK ? fc_http_loops_start(http->loops, http->listening) : err;
}

enum fc_err fc_http_link_start(struct fc_http *http, int fd, struct fc_error *fault)
{
    const struct fc_config_http *config = http->setup.config;
    http->heads_in_place = heads_in_place();
    http->listening = fd;
    enum fc_err err = start_servers(http);
    if (err == FC_E_IO && http->tls.certificate) {
        return fc_error_set(
            fault, FC_E_ARG,
            "tls_certificate and tls_key must be a certificate and its private key in "
            "PEM format: %s, %s",
            config->tls_certificate, config->tls_key);
    }
    if (err != FC_OK)
        (void)fc_error_set(fault, err, "cannot start the HTTP server");
    return err;
}

void fc_http_link_yield(struct fc_http *http)
{
    fc_http_loops_yield(http->loops);
    __atomic_store_n(&http->replaced, true, __ATOMIC_RELEASE);
    close(http->listening);
    http->listening = -1;
}

void fc_http_link_end(struct fc_http *http)
{
    fc_http_loops_destroy(http->loops);
    if (http->listening >= 0)
        close(http->listening);
}
