/* Early send: broadcasts a locally signed delta before the store has committed it.
 *
 * A signed delta is made durable in the key's counter file before it leaves the signer
 * (node/state/home/counter.h), so it reaches the store whatever happens, and peers may receive it
 * while the store is still writing. Nothing else is sent before its commit: not data from peers,
 * deltas signed elsewhere or large deltas.
 *
 * There is one risk. The node numbers the records that it stores ("arrivals"), and sends the number
 * with the delta. If the commit fails or the node crashes first, the next arrival would reuse that
 * number and peers would mistake it for one they have. So the node then starts a new epoch, which
 * is a new numbering of all arrivals.
 *
 * Two flags of the daemon track this. `led` is set while peers know of an arrival that is not
 * committed. `lost` is set when the core must be told that a transaction was lost. */
#include "node/daemon/loop/inside.h"

#include "node/os/clock.h"
#include "node/state/home/author.h"
#include "store/index/postings/postponed.h"

/* The same reservation that the service makes for a request's writes. */
enum { RESERVE_FACTOR = 4, RESERVE_BYTES = 4 * 1024 * 1024 };

/* Latency matters less for larger deltas, so they take the normal path. */
enum { REQUEST_BYTES_MAX = 64 * 1024 };

/* Whether the request qualifies for an early send now. */
bool fc_early_send_is_for(const struct fc_daemon *d, enum fc_verb verb, struct fc_span request)
{
    /* Events still pending for the core must go first: a lost transaction, an earlier local change,
     * unsent messages and failed dials. Nor is anything sent early while the store refuses
     * writes. */
    bool nothing_pending = !d->lost && !d->led && !d->backoff_ms && !d->service.changed &&
                           d->returned_count == 0 && d->failed_count == 0;
    return nothing_pending && verb == FC_VERB_AUTHOR && request.len <= REQUEST_BYTES_MAX;
}

/* Tells the core of the new delta, and sends it at once. If the core also stored records from peers
 * in that step, sending waits for the commit. */
static enum fc_err send_before_commit(struct fc_daemon *d)
{
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    d->service.changed = false;
    enum fc_err err = fc_daemon_step_kind(d, FC_EVENT_LOCAL);
    if (err == FC_OK && fc_replica_arrival_mark(d->replica).index == arrivals) {
        d->led = true;
        fc_daemon_carry_out(d); /* executes the core's effects, which sends the delta */
    }
    return err;
}

/* Signs and stores the delta in one transaction, and sends it before the commit. */
static enum fc_err author_and_commit(struct fc_daemon *d, struct fc_span request,
                                     struct fc_buf *response)
{
    enum fc_err err = fc_service_begin(d->replica, RESERVE_FACTOR * request.len + RESERVE_BYTES);
    if (err != FC_OK)
        return err;
    fc_replica_postpone_indexing(d->replica);
    /* fc_service_look does not begin a transaction of its own. */
    err = fc_service_look(&d->service, request, fc_clock_wall_ms(), response);
    if (err == FC_OK && d->service.changed)
        err = send_before_commit(d);
    err = fc_service_end(d->replica, err);
    if (err == FC_OK) {
        d->led = false;
        fc_daemon_carry_out(d);
    }
    return err;
}

/* Answers a request that qualifies for an early send, like fc_service_run. */
enum fc_err fc_early_send_run(struct fc_daemon *d, struct fc_span request, struct fc_buf *response)
{
    size_t start = response->len;
    enum fc_err err = author_and_commit(d, request, response);
    if (err != FC_OK) {
        fc_effects_clear(&d->effects);
        d->lost = true; /* the core has seen uncommitted data */
        response->len = start;
    }
    if (err == FC_E_MAP_FULL) { /* the map has grown: retry on the normal path */
        err = fc_early_send_settle(d);
        if (err == FC_OK)
            return fc_service_run(&d->service, request, fc_clock_wall_ms(), response);
    }
    /* After an error, this writes a response that says whether the change may still take effect. */
    fc_service_conclude(&d->service, FC_VERB_AUTHOR, err, start, response);
    return err;
}

/* Recovers from an early send whose commit failed (`led` is still set), by starting a new epoch.
 * This must succeed before anything else is stored, or the next arrival would reuse a number that
 * peers have seen. On failure `led` stays set, so the next call tries again. */
enum fc_err fc_early_send_settle(struct fc_daemon *d)
{
    if (!d->led)
        return FC_OK;
    enum fc_err err = fc_replica_begin(d->replica);
    if (err != FC_OK)
        return err;
    err = fc_service_end(d->replica, fc_replica_new_epoch(d->replica));
    d->led = err != FC_OK;
    d->lost = true; /* the core still uses the old epoch */
    return err;
}

/* At startup, detects a crash between an early send and its commit: a key here has then signed
 * something that the replica lacks. */
void fc_early_send_look_back(struct fc_daemon *d)
{
    d->led = fc_author_is_ahead(&d->cli->home, d->replica);
    d->lost = d->lost || d->led;
}
