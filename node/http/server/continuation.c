/* The ways in which a handler can suspend a request. Handlers must not block. One that needs a
 * response from the daemon thread, new data or a slow job calls a function of this file and
 * returns. The function records in `call->outcome` what to wait for. The server later resumes the
 * request by calling `then`. The functions are declared in http.h. */
#include <stdlib.h>

#include "node/control/rpc/status_snapshot.h"
#include "node/http/server/inside.h"
#include "node/os/clock.h"

enum { SNAPSHOT_AGE_MAX_US = 20 * 1000 * 1000 }; /* query the daemon if its snapshot is older */

/* Sends a request to the daemon thread, and continues with `then` when the response arrives.
 * `call->question` holds the encoded request. */
void fc_http_ask(struct fc_http_call *call, enum fc_verb verb, struct fc_span arguments,
                 fc_http_then *then)
{
    fc_buf_clear(&call->question);
    fc_service_request(verb, arguments, &call->question);
    if (call->question.failed) {
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
        return;
    }
    call->then = then;
    call->outcome = FC_HTTP_QUESTION;
}

const char *fc_http_sync(const struct fc_http_call *call)
{
    return __atomic_load_n(&call->server->sync, __ATOMIC_ACQUIRE);
}

bool fc_http_trusts_clock(const struct fc_http_call *call)
{
    struct fc_snapshots *snapshots = call->server->setup.snapshots;
    if (!snapshots)
        return true;
    const struct fc_gate gate = fc_snapshots_gate(snapshots);
    const struct fc_gate_verdict verdict =
        fc_gate_check(&gate, FC_GATE_TIMESTAMP, fc_clock_mono_us(), call->now_ms);
    return gate.is_running && verdict.is_allowed && verdict.time_ms == call->now_ms;
}

enum fc_err fc_http_recent_snapshot(struct fc_http_call *call, struct fc_service *node,
                                    struct fc_snapshot *snapshot)
{
    struct fc_snapshots *snapshots = call->server->setup.snapshots;
    if (!snapshots)
        return FC_E_AGAIN;
    const enum fc_err err = fc_snapshots_copy_latest(snapshots, fc_clock_mono_us(),
                                                     SNAPSHOT_AGE_MAX_US, node, snapshot);
    node->replica = call->replica;
    return err;
}

/* Returns FC_E_AGAIN if there is no recent snapshot, and FC_OK if the call is answered. */
static enum fc_err answer_from_snapshot(struct fc_http_call *call)
{
    struct fc_snapshot snapshot = {};
    struct fc_service service;
    if (!fc_http_replica(call))
        return FC_OK;
    const enum fc_err err = fc_http_recent_snapshot(call, &service, &snapshot);
    if (err == FC_OK)
        call->with_node(call, &service);
    fc_snapshot_finish(&snapshot);
    return err;
}

static void after_new_snapshot(struct fc_http_call *call, enum fc_err code, struct fc_span,
                               struct fc_span)
{
    const enum fc_err err = code == FC_OK ? answer_from_snapshot(call) : code;
    if (err != FC_OK)
        fc_http_fail_err(call, err, "the node did not report its status");
}

void fc_http_look(struct fc_http_call *call, fc_http_node_handler *then)
{
    const struct fc_span no_arguments = fc_span("\x90", 1); /* an empty MessagePack array */
    call->with_node = then;
    const enum fc_err err = answer_from_snapshot(call);
    if (err == FC_E_AGAIN)
        fc_http_ask(call, FC_VERB_SNAPSHOT, no_arguments, after_new_snapshot);
    else if (err != FC_OK)
        fc_http_fail_err(call, err, "the node's state cannot be read");
}

/* Continues with `then` when the replica receives something new, or after `wait_ms`. `after` is the
 * position in the replica's log of arrivals up to which the handler has read. */
void fc_http_wait(struct fc_http_call *call, struct fc_arrival_mark after, uint64_t wait_ms,
                  fc_http_handler *then)
{
    call->after = after;
    call->wait_ms = wait_ms;
    call->next = then;
    call->outcome = FC_HTTP_WAITING;
}

/* Yields to other requests, by waiting for a millisecond. */
void fc_http_pause(struct fc_http_call *call, fc_http_handler *then)
{
    fc_http_wait(call, fc_replica_arrival_mark(call->replica), 1, then);
}

/* Runs `work` on a job thread, with the state that fc_http_keep attached, and then continues with
 * the handler `then`. */
void fc_http_work(struct fc_http_call *call, void (*work)(void *kept), fc_http_handler *then)
{
    /* The first member is the job's kind, which selects its queue. If it is NULL, the server picks
     * the queue by whether the caller is signed in. */
    call->job = (struct fc_background_call){nullptr, work, call->kept};
    call->next = then;
    call->outcome = FC_HTTP_WORKING;
}

/* Like fc_http_work, but on separate threads, so that a slow identity provider delays no other
 * job. */
void fc_http_call_provider(struct fc_http_call *call, void (*work)(void *arg), void *arg,
                           fc_http_handler *then)
{
    static const struct fc_call_kind kind = {"sign-in", FC_THREAD_BLOCKING, FC_HTTP_JOB_THREADS,
                                             FC_HTTP_JOBS_MAX};
    fc_http_work(call, work, then);
    call->job = (struct fc_background_call){&kind, work, arg};
}

bool fc_http_stopping(const struct fc_http_call *call)
{
    return fc_http_is_stopping(call->server);
}

/* Attaches the handler's own state to the call, and destroys any earlier state. */
void fc_http_keep(struct fc_http_call *call, void *kept, void (*destroy)(void *kept))
{
    if (call->kept_destroy)
        call->kept_destroy(call->kept);
    call->kept = kept;
    call->kept_destroy = destroy;
}

/* Allocates zeroed state and attaches it. Returns NULL if it has answered with an error. */
void *fc_http_keep_new(struct fc_http_call *call, size_t size, void (*destroy)(void *kept))
{
    void *kept = calloc(1, size);
    if (kept)
        fc_http_keep(call, kept, destroy);
    else
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
    return kept;
}

/* Returns the state that fc_http_keep attached. */
void *fc_http_kept(const struct fc_http_call *call)
{
    return call->kept;
}
