/* Records every change over HTTP in the audit log, and in the node's log. A handler notes what it
 * changes in `call->audit`, and fc_http_audit_finish writes the event.
 *
 * The logs must contain no text of an entry, and nothing that identifies a restricted offer. Even
 * the hash of such an offer's key is left out, because anyone who guessed the key could confirm it.
 * So paths are logged as the route's pattern, with only the harmless parameters filled in. */
#include <stdio.h>

#include "node/http/server/access.h"
#include "node/http/server/inside.h"
#include "node/state/access/audit_log.h"
#include "store/util/append.h"

static bool read_hash(struct fc_span text, struct fc_hash *out)
{
    struct fc_hash hash;
    if (!fc_span_unhex(text, hash.b, sizeof hash.b))
        return false;
    *out = hash;
    return true;
}

/* Notes what the request changes. `key` is an entry's key, a hash in hexadecimal, or empty.
 * `participant` may be NULL. */
void fc_http_audit(struct fc_http_call *call, const struct fc_hash *participant, struct fc_span key)
{
    if (participant)
        call->audit.participant = *participant;
    if (key.len > 0 && !read_hash(key, &call->audit.key))
        call->audit.key = fc_key_hash(key);
}

void fc_http_audit_hash(struct fc_http_call *call, const struct fc_hash *participant,
                        const struct fc_hash *hash)
{
    fc_http_audit(call, participant, fc_span(nullptr, 0));
    call->audit.key = *hash;
}

void fc_http_audit_access(struct fc_http_call *call, const struct fc_audit_access *access)
{
    call->audit.access = *access;
}

/* Whether this is a publisher's request that did not succeed. Such a request may have named a
 * restricted offer. The status is 0 if the client left before the response. */
static bool is_failed_publisher_request(const struct fc_http_call *call)
{
    return (call->route->flags & FC_HTTP_ACCESS_MASK) == FC_HTTP_PUBLISHER &&
           (call->status == 0 || call->status >= 400);
}

/* Whether the hash in the path parameter `name` may be logged. A participant's id always may. No
 * other hash is logged after a publisher's failed request, and a "key" only if the handler has
 * noted that same hash for the log. */
static bool may_log_hash(const struct fc_http_call *call, struct fc_span name,
                         const struct fc_hash *hash)
{
    if (fc_span_eq(name, fc_span_str("participant")))
        return true;
    return !is_failed_publisher_request(call) &&
           (!fc_span_eq(name, fc_span_str("key")) ||
            memcmp(hash->b, call->audit.key.b, sizeof hash->b) == 0);
}

/* Whether the value of the path parameter `name` may be logged. Only hashes, numbers and the names
 * of sources may be, and a group never. Other values may be text of an entry, which could not be
 * removed from the log if the entry had to be erased. */
static bool may_log_segment(const struct fc_http_call *call, struct fc_span name,
                            struct fc_span value)
{
    struct fc_hash hash;
    char text[FC_HOME_NAME_BYTES_MAX + 1] = "";
    if (value.len == 0 || value.len >= sizeof text || fc_span_eq(name, fc_span_str("group")))
        return false;
    if (read_hash(value, &hash))
        return may_log_hash(call, name, &hash);
    memcpy(text, value.data, value.len);
    return strspn(text, "0123456789.") == value.len ||
           (fc_span_eq(name, fc_span_str("name")) && fc_home_name_fits(text));
}

/* Appends the route's pattern and a NUL. A "{name}" is replaced by its value only if that may be
 * logged. */
static void put_path(const struct fc_http_call *call, struct fc_buf *out)
{
    const char *at = call->route->pattern;
    for (size_t i = 0; i < call->param_count; i++) {
        const struct fc_pattern_param *param = &call->params[i];
        size_t literal_len = strcspn(at, "{"), segment_end = strcspn(at, "}") + 1;
        bool is_logged = may_log_segment(call, param->name, param->value);
        /* Copy the pattern up to the "{" if the value follows, and otherwise up to and including
         * the "}". */
        fc_buf_append(out, at, is_logged ? literal_len : segment_end);
        if (is_logged)
            fc_buf_put(out, param->value);
        at += segment_end;
    }
    fc_buf_append(out, at, strlen(at) + 1);
}

static const char *method_name(enum fc_http_method method)
{
    switch (method) {
    case FC_HTTP_POST:
        return "POST";
    case FC_HTTP_PUT:
        return "PUT";
    case FC_HTTP_DELETE:
        return "DELETE";
    case FC_HTTP_GET:
        break;
    }
    return "GET";
}

/* Whether the request signs a user in, or goes to a route that may change something. */
static bool is_change(const struct fc_http_call *call)
{
    unsigned flags = call->route->flags;
    return call->audit.signs_in ||
           (call->method != FC_HTTP_GET && (flags & FC_HTTP_ACCESS_MASK) != FC_HTTP_READER &&
            !(flags & FC_HTTP_NO_CHANGE));
}

/* Writes the event to both logs. A failure of the audit log raises a condition for the operator,
 * and the next success clears it. `event->path` is NULL if memory ran out. */
static void write_event(const struct fc_http_setup *setup, const struct fc_audit_event *event)
{
    const struct fc_caller *caller = event->caller;
    enum fc_err err = event->path ? fc_audit_append(setup->home, event) : FC_E_NOMEM;
    if (err != FC_OK)
        fc_log_condition(setup->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, "audit",
                         "http: cannot write to %s/audit: %s", setup->home->path, fc_err_text(err));
    else
        fc_board_withdraw(setup->log->board, FC_CONDITION_TASK_FAILING, "audit");

    if (event->path && caller->method != FC_CALLER_ANONYMOUS)
        fc_log_say(setup->log, FC_LOG_INFO, "http: %s %s: %s %s: %u",
                   caller->method == FC_CALLER_TOKEN ? "with token" : "as user", caller->subject,
                   event->method, event->path, event->status);
}

void fc_http_audit_finish(struct fc_http_call *call)
{
    if (call->audit.logged || !call->route || !call->server->setup.home || !is_change(call))
        return;
    call->audit.logged = true;

    /* Status 0 means that the client has left. The request's headers are then gone, so only an
     * identity that was already checked can be used. */
    const struct fc_caller *caller = call->status ? fc_http_caller(call) : &call->identity.caller;
    /* Logging anonymous attempts that changed nothing would let anyone fill the log. After a
     * timeout (504), the change may still have been made. */
    bool may_have_changed = call->status < 400 || call->status == 504;
    if (caller->method == FC_CALLER_ANONYMOUS && (!call->complete || !may_have_changed))
        return;

    struct fc_buf path = {};
    put_path(call, &path);
    struct fc_audit_event event = {.time_ms = call->now_ms,
                                   .caller = caller,
                                   .method = method_name(call->method),
                                   .path = path.failed ? nullptr : (const char *)path.data,
                                   .participant = call->audit.participant,
                                   .key = is_failed_publisher_request(call) ? (struct fc_hash){{0}}
                                                                            : call->audit.key,
                                   .access = call->audit.access,
                                   .status = call->status};
    /* A participant in the path overrides the one that the handler noted. */
    (void)read_hash(fc_http_param(call, "participant"), &event.participant);
    write_event(&call->server->setup, &event);
    fc_buf_finish(&path);
}
