/* One call: from its first line to a handler, and to what comes after a wait. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/http/server/http.h"
#include "node/http/server/inside.h"
#include "node/http/server/review.h"
#include "node/os/clock.h"
#include "node/state/access/privacy_state.h"
#include "node/state/home/restored.h"
#include "store/util/pack.h"
#include "store/util/url.h"

/* The target's path and query. A target with a scheme names the host as well (RFC 9112, 3.2.2). */
static void split_target(struct fc_http_call *call, struct fc_span target)
{
    static const char *const schemes[] = {"http://", "https://"};
    for (size_t i = 0; i < 2; i++) {
        size_t len = strlen(schemes[i]);
        if (target.len <= len || strncasecmp((const char *)target.data, schemes[i], len) != 0)
            continue;
        size_t host = strcspn((const char *)target.data + len, "/?");
        if (host > 0) {
            call->authority = fc_span(target.data + len, host);
            target = fc_span(target.data + len + host, target.len - len - host);
        }
        break;
    }
    const uint8_t *mark = memchr(target.data, '?', target.len);
    call->path = fc_span(target.data, mark ? (size_t)(mark - target.data) : target.len);
    if (mark)
        call->query = fc_span(mark + 1, target.len - call->path.len - 1);
    if (call->path.len == 0 && call->authority.len > 0)
        call->path = fc_span_str("/");
}

/* -- life -------------------------------------------------------------------------------------- */

struct fc_http_call *fc_http_call_create(struct fc_http *server, const char *uri, uint64_t now_ms)
{
    struct fc_http_call *call = calloc(1, sizeof *call);
    if (!call)
        return NULL;
    call->server = server;
    call->now_ms = now_ms;
    fc_buf_append(&call->uri, uri, strlen(uri) + 1);
    if (call->uri.failed) {
        free(call);
        return NULL;
    }
    split_target(call, fc_span_str((const char *)call->uri.data));
    return call;
}

void fc_http_call_destroy(struct fc_http_call *call)
{
    if (!call)
        return;
    fc_http_call_leave(call);
    if (call->queued) /* the client left before it could be told */
        fc_http_queue_drop(call->server->queue, call->queued);
    fc_http_review_destroy(call->review);
    if (call->kept_destroy)
        call->kept_destroy(call->kept);
    for (size_t i = 0; i < call->header_count; i++)
        free(call->headers[i].value);
    free(call->media_copy);
    fc_buf_finish(&call->uri);
    fc_buf_finish(&call->decoded);
    fc_http_free_body(call);
    fc_buf_finish(&call->question);
    fc_buf_finish(&call->answer);
    fc_buf_finish(&call->chunk);
    free(call);
}

void fc_http_call_leave(struct fc_http_call *call)
{
    if (call->has_views) {
        fc_private_snapshot_end(&call->views);
        call->has_views = false;
    }
    if (call->replica) {
        fc_reader_end(call->tools->reader);
        call->replica = NULL;
    }
    if (call->tools) {
        fc_toolbox_give(call->server->toolbox, call->tools);
        call->tools = NULL;
    }
}

/* -- finding the route ------------------------------------------------------------------------- */

/* `decoded` has room for all, so that what points into it stays. */
static bool decode(struct fc_http_call *call, struct fc_span *text, bool plus)
{
    size_t start = call->decoded.len;
    if (fc_percent_decode(*text, plus, &call->decoded) != FC_OK)
        return false;
    *text = fc_span(call->decoded.data + start, call->decoded.len - start);
    return fc_utf8_valid(*text);
}

static bool decode_all(struct fc_http_call *call)
{
    struct fc_span rest = call->query, name, value;
    if (!fc_buf_extend(&call->decoded, call->uri.len))
        return false;
    fc_buf_clear(&call->decoded);
    bool good = true;
    for (size_t i = 0; i < call->param_count && good; i++)
        good = decode(call, &call->params[i].value, false);
    while (good && fc_query_next(&rest, &name, &value)) {
        good = call->field_count < FC_HTTP_FIELDS_MAX && decode(call, &name, true) &&
               decode(call, &value, true);
        if (good)
            call->fields[call->field_count++] = (struct fc_pattern_param){name, value};
    }
    return good;
}

static const struct {
    const char *name;
    enum fc_http_method method;
    bool head;
} methods[] = {{"GET", FC_HTTP_GET, false},
               {"HEAD", FC_HTTP_GET, true},
               {"POST", FC_HTTP_POST, false},
               {"PUT", FC_HTTP_PUT, false},
               {"DELETE", FC_HTTP_DELETE, false}};
enum { METHODS = sizeof methods / sizeof methods[0] };

static void allow_text(unsigned allowed, char text[64])
{
    size_t len = 0;
    for (size_t i = 0; i < METHODS; i++)
        if (allowed & methods[i].method)
            len += (size_t)snprintf(text + len, 64 - len, "%s, ", methods[i].name);
    snprintf(text + len, 64 - len, "OPTIONS");
}

/* A browser's question before a request of another origin (Fetch, 3.2.2). */
static void answer_options(struct fc_http_call *call, unsigned allowed)
{
    char text[64];
    allow_text(allowed, text);
    fc_http_set(call, "Allow", text);
    if (fc_http_header(call, "Access-Control-Request-Method")) {
        fc_http_set(call, "Access-Control-Allow-Methods", text);
        fc_http_set(call, "Access-Control-Allow-Headers",
                    "Accept, Authorization, Content-Type, If-Match, If-None-Match, Last-Event-ID, "
                    "MCP-Protocol-Version, Mcp-Method, Mcp-Name");
        fc_http_set(call, "Access-Control-Max-Age", "86400");
    }
    fc_http_reply_empty(call, 204);
}

/* The number of segments of a pattern that are not parameters. */
static size_t fixed_segments(const char *pattern)
{
    size_t count = 0;
    for (; *pattern; pattern++)
        count += pattern[0] == '/' && pattern[1] != '{';
    return count;
}

/* The first that fits has the request; `*allowed` is of use where none does. A pattern that ends in
 * "{rest*}" does not get the other methods of a more specific one listed before it. */
static bool find_route(struct fc_http_call *call, const struct fc_http_group *const *groups,
                       unsigned *allowed)
{
    struct fc_pattern_param params[FC_PATTERN_PARAMS_MAX];
    size_t count, most_fixed = 0;
    for (; *groups; groups++) {
        for (size_t i = 0; i < (*groups)->count; i++) {
            const struct fc_http_route *route = &(*groups)->routes[i];
            if (!fc_pattern_match(route->pattern, call->path, params, &count))
                continue;
            size_t fixed = fixed_segments(route->pattern);
            if (fixed < most_fixed && strchr(route->pattern, '*'))
                continue;
            most_fixed = fixed > most_fixed ? fixed : most_fixed;
            *allowed |= route->method;
            if (route->method == call->method) {
                call->group = *groups;
                call->route = route;
                memcpy(call->params, params, sizeof params);
                call->param_count = count;
                return true;
            }
        }
    }
    return *allowed != 0;
}

/* Not every proxy takes away the path below which it has this server, and the page's own links have
 * it also where no proxy is on the way. It may be there twice: EDC puts what it reads in
 * dspace-version behind the address that it was given. */
static bool find_below(struct fc_http_call *call, const struct fc_http_group *const *groups,
                       unsigned *allowed)
{
    struct fc_span root = fc_span_str(fc_http_root(call));
    bool found = false;
    for (int times = 0; times < 2 && !found; times++) {
        struct fc_span path = call->path;
        if (root.len == 0 || !fc_span_begins(path, root) ||
            (path.len > root.len && path.data[root.len] != '/')) {
            return false;
        }
        call->path = path.len == root.len ? fc_span_str("/")
                                          : fc_span(path.data + root.len, path.len - root.len);
        found = find_route(call, groups, allowed);
    }
    return found;
}

/* A path that has a route but for the slash at its end leads there. False: it does not. */
static bool redirect(struct fc_http_call *call, const struct fc_http_group *const *groups)
{
    struct fc_span path = call->path;
    char location[1024];
    unsigned allowed = 0;
    if (path.len < 3 || path.data[1] == '/' || path.data[path.len - 1] != '/' ||
        path.len + call->query.len + 2 > sizeof location) {
        return false;
    }
    call->path.len--;
    bool found = find_route(call, groups, &allowed);
    call->path = path;
    call->route = NULL;
    call->param_count = 0;
    if (found) {
        snprintf(location, sizeof location, "%.*s%s%.*s", (int)path.len - 1,
                 (const char *)path.data, call->query.len ? "?" : "", (int)call->query.len,
                 call->query.len ? (const char *)call->query.data : "");
        fc_http_set(call, "Location", location);
        fc_http_fail(call, 308, "PATH", "Remove the trailing slash from this path.");
    }
    return found;
}

static void find_nowhere(struct fc_http_call *call, const struct fc_http_group *const *groups)
{
    bool page = fc_http_wants_page(call);
    for (; *groups && page && !call->route; groups++)
        call->route = (*groups)->nowhere;
    if (call->route)
        fc_http_check_access(call);
    else
        fc_http_fail(call, 404, "PATH", "No such path; see /v1/openapi.json.");
}

/* Restore gate: refuses requests for entries while a restored node has not caught up. */

/* Routes that show no entry. A new route waits unless it is listed. */
static bool is_open(const char *pattern)
{
    static const char *const prefixes[] = {"/healthz",         "/readyz",          "/metrics",
                                           "/assets/",         "/v1/status",       "/v1/peers",
                                           "/v1/nodes",        "/v1/charter",      "/v1/records",
                                           "/v1/applications", "/v1/openapi.json", "/v1/session",
                                           "/api/tags/",       "/api/operations/", "/api/schemas"};
    if (strcmp(pattern, "/api") == 0) /* not a prefix: CKAN's routes are below it */
        return true;
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (strncmp(pattern, prefixes[i], strlen(prefixes[i])) == 0)
            return true;
    return false;
}

/* Responds with 503 and returns true if the call's route must wait. */
static bool http_restore_gate(struct fc_http_call *call)
{
    struct fc_http *http = call->server;
    if (__atomic_load_n(&http->caught_up, __ATOMIC_RELAXED))
        return false;
    if (!http->setup.home || !fc_restored_pending(http->setup.home)) {
        __atomic_store_n(&http->caught_up, true, __ATOMIC_RELAXED);
        return false;
    }
    if (is_open(call->route->pattern))
        return false;
    fc_http_set(call, "Retry-After", "30");
    fc_http_fail(call, 503, "RESTORED",
                 "This node was " FC_RESTORED_TEXT ". Try again later, or use another node.");
    return true;
}

/* Whether the catalogue is empty or partial only because this node is new. One that knows neither
 * peers nor members refuses only clients that take an empty list for the last page. */
static bool awaits_first_sync(struct fc_http_call *call)
{
    const struct fc_privacy_shared *shared = call->server->setup.privacy;
    if (call->server->setup.config->privacy != FC_PRIVACY_BY_RULE)
        return false; /* documented as the way to serve before the first sync */
    return shared && (shared->waiting ||
                      (call->group->misreads && fc_http_begin_reading(call) == FC_OK &&
                       fc_ledger_participant_count(fc_replica_ledger(call->replica)) == 0));
}

static void check_first_sync(struct fc_http_call *call)
{
    if (call->outcome == FC_HTTP_NOTHING && call->group->harvested && awaits_first_sync(call)) {
        fc_http_set(call, "Retry-After", "30");
        fc_http_fail(call, 503, "AGAIN",
                     "This node has not finished its first sync, so its catalogue is incomplete. "
                     "Try again later, or use another node.");
    }
}

void fc_http_call_route(struct fc_http_call *call, const struct fc_http_group *const *groups,
                        const char *method)
{
    unsigned allowed = 0;
    char text[64];
    fc_http_find_root(call);
    for (size_t i = 0; i < METHODS; i++) {
        if (strcmp(method, methods[i].name) == 0) {
            call->method = methods[i].method;
            call->head = methods[i].head;
        }
    }
    bool known = find_route(call, groups, &allowed) || find_below(call, groups, &allowed);
    if (!fc_http_check_rate(call)) {
        call->route = NULL; /* so no body is read, and nothing is audited */
        return;
    }
    call->body_bytes_max = call->route ? call->route->body_bytes_max : 0;
    if (!known) {
        if (!redirect(call, groups))
            find_nowhere(call, groups);
    } else if (strcmp(method, "OPTIONS") == 0) {
        answer_options(call, allowed);
    } else if (!call->route) {
        allow_text(allowed, text);
        fc_http_set(call, "Allow", text);
        fc_http_fail(call, 405, "METHOD", "This path allows only %s; see /v1/openapi.json.", text);
    } else if (!decode_all(call)) {
        if (call->field_count == FC_HTTP_FIELDS_MAX) {
            fc_http_fail(call, 400, "URI", "The query has more parameters than the limit of %d.",
                         FC_HTTP_FIELDS_MAX);
        } else {
            fc_http_fail(call, 400, "URI", "The path or query is not percent-encoded UTF-8.");
        }
    } else if (!http_restore_gate(call)) {
        fc_http_check_access(call);
        check_first_sync(call);
    }
    fc_http_call_leave(call); /* no snapshot is held while the body arrives */
}

/* -- running ----------------------------------------------------------------------------------- */

static void must_have_said(struct fc_http_call *call)
{
    if (call->outcome == FC_HTTP_NOTHING)
        fc_http_fail(call, 500, "INTERNAL", "The request handler produced no response.");
}

void fc_http_call_run(struct fc_http_call *call, fc_http_handler *handler)
{
    bool waited = call->outcome == FC_HTTP_WAITING;
    call->outcome = FC_HTTP_NOTHING;
    if (!waited || fc_http_may_continue(call))
        handler(call);
    must_have_said(call);
    if (call->outcome == FC_HTTP_REPLY) {
        fc_http_reply_finish(call);
        fc_http_again_keep(call);
    }
    fc_http_call_leave(call);
}

/* Runs a delayed GET from the start, through the rate limit and the access check. */
static void retry(struct fc_http_call *call)
{
    fc_http_release(call);
    call->now_ms = fc_clock_wall_ms();
    call->field_count = 0;
    call->identity = (struct fc_identity){0};
    call->awaits_keys = false;
    fc_http_call_route(call, call->server->setup.groups, call->head ? "HEAD" : "GET");
    if (call->outcome == FC_HTTP_NOTHING)
        fc_http_enter(call);
}

void fc_http_call_check_reply(struct fc_http_call *call)
{
    const bool reports_write = call->then && call->method != FC_HTTP_GET; /* which has been made */
    if (!reports_write && call->status != 503 &&
        !fc_http_hold(call, FC_MEMORY_RESPONSE, call->answer.len))
        fc_http_reply_finish(call);
    if (call->group && call->group->harvested && call->method == FC_HTTP_GET && !call->closes &&
        !fc_http_stopping(call) &&
        (call->status == 429 || (call->status == 503 && !awaits_first_sync(call)))) {
        fc_http_delay(call, retry);
    }
    fc_http_call_leave(call);
}

/* What there is to say although it went well, for clients of any protocol. */
static void set_note(struct fc_http_call *call, struct fc_span text)
{
    char note[256];
    snprintf(note, sizeof note, "%.*s", (int)text.len, (const char *)text.data);
    fc_http_set(call, "Fedcat-Note", note);
}

void fc_http_call_answered(struct fc_http_call *call)
{
    struct fc_buf response = {0};
    struct fc_span text = fc_span(NULL, 0), body = fc_span(NULL, 0);
    enum fc_err code = FC_OK;
    enum fc_err err = fc_http_stopping(call) ? FC_E_CLOSED : FC_E_AGAIN;
    if (call->queued)
        err = fc_http_queue_take(call->server->queue, call->queued, &response);
    call->queued = NULL;
    call->outcome = FC_HTTP_NOTHING;
    if (err == FC_OK)
        err = fc_service_read(fc_buf_span(&response), &code, &text, &body);
    if (err == FC_E_IO) {
        fc_http_fail(call, 504, "UNFINISHED",
                     "The node is still processing the request. Check whether it completed before "
                     "you retry.");
    } else if (err == FC_E_AGAIN || err == FC_E_CLOSED) {
        fc_http_set(call, "Retry-After", "5");
        fc_http_fail(call, 503, fc_err_name(err), "%s",
                     err == FC_E_AGAIN ? "The node is overloaded; the request was not started."
                                       : "The node is shutting down; the request was not started.");
    } else {
        err = err == FC_OK ? code : err;
        if (err == FC_OK && text.len > 0)
            set_note(call, text);
        call->then(call, err, text, body);
        must_have_said(call);
    }
    if (call->outcome == FC_HTTP_REPLY)
        fc_http_reply_finish(call);
    fc_buf_finish(&response);
    fc_http_call_leave(call);
}
