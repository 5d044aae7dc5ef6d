/* The thread that keeps a triple store ("the store" in this file) in step with the replica. It
 * works in short slices of time, on one shard of the entries after another (graphs.h). To check a
 * shard, it lists the graphs that the shard should have, and contacts the store only if the list's
 * digest has changed.
 *
 * It chooses shards in two ways. Hints are fast: the replica's log of newly arrived records shows
 * which shards were touched. Scans are complete: they queue all shards from time to time.
 *
 * It notices that the store was emptied or restored by reading back a marker, the position, that it
 * writes after its changes. It retries after errors, and saves its progress for `fedcat status`. */
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/daemon/sparql/internal.h"
#include "node/os/clock.h"
#include "store/core/rules/privacy.h"

enum {
    POLL_MS = 50,           /* between polls of the replica */
    SLICE_MS = 500,         /* of work, between checks of the store's position and reports */
    PROBE_MS = 2000,        /* between checks of an idle store's position */
    SCAN_PAUSE_FACTOR = 20, /* pause between scans, in scan times */
    BACKOFF_MS = 250,       /* after the first error; it doubles */
    BACKOFF_MAX_MS = 4000,
    RETRY_MS = 2000, /* before refused entries are sent again; it doubles */
    RETRY_MAX_MS = 3600 * 1000,
    HINT_ARRIVALS_MAX = 256, /* arrivals; after more of them, a scan is cheaper */
};

struct shard {
    struct fc_hash digest; /* of the items that the store has; zero if unknown */
    /* How many of the shard's graphs are up to date, and how many the store has refused. */
    uint64_t graphs, refused;
    uint64_t takedowns; /* a checksum of the shard's takedowns, to notice changes */
    bool unfinished;    /* some graphs were refused or incomplete, and must be sent again */
    /* `hinted`: it has probably changed. `queued`: a scan has yet to check it. */
    bool hinted, queued;
};

struct worker {
    struct fc_sparql_setup *setup;
    struct fc_reader *reader;
    struct fc_sparql_endpoint endpoint;
    char prefix[FC_CONFIG_GRAPH_PREFIX_BYTES + 1];
    struct shard shards[FC_SPARQL_SHARDS];
    unsigned current; /* the shard being processed */
    /* The position: a unique text, "position=TIME.COUNT.", that is written to the store after each
     * slice with changes. If the store returns any other value, it was emptied or restored, or has
     * another writer. This is empty before the first write and after a failure. */
    char position[64];
    uint64_t positions; /* how many were written */
    /* One digit per shard, stored with the position. '1' means that the store may hold graphs of
     * that shard. A shard with '0' is known to be empty there, without a request. */
    char used_shards[FC_SPARQL_SHARDS + 1];
    /* Whether the current slice has checked the store's position, and whether it may have changed
     * any graph there. */
    bool position_checked, graphs_changed;
    /* Why the node's privacy forbids sending any entries, or NULL if they may be sent. */
    const char *withhold_reason;
    /* Entries are withheld only because the node has not learnt yet whether the federation is
     * private. The store is left untouched meanwhile. */
    bool privacy_unknown;
    struct fc_arrival_mark arrivals; /* the end of the arrival log when it was last read */
    struct fc_buf takedowns;         /* see fc_sparql_takedowns */
    uint64_t takedowns_commit;       /* the commit at which `takedowns` was read */
    /* The commit that the last scan began with, and the time that the scan has taken. */
    uint64_t scanned_commit, scan_cost_us;
    /* When to start the next scan, read the position, resend unfinished shards, resume after an
     * error, and save the status. */
    uint64_t next_scan_ms, next_probe_ms, next_retry_ms, resume_ms, next_report_ms;
    /* The current waits before resending unfinished shards, and after an error. */
    uint64_t retry_wait_ms, backoff_ms;
    struct fc_sparql_status status, reported; /* the current status, and the last that was saved */
    struct fc_sparql_status before;           /* the status when work on the current shard began */
};

static uint64_t now_ms(void)
{
    return fc_clock_mono_us() / 1000;
}

static uint64_t next_backoff(uint64_t wait_ms, uint64_t first_ms, uint64_t max_ms)
{
    if (wait_ms == 0)
        return first_ms;
    return 2 * wait_ms < max_ms ? 2 * wait_ms : max_ms;
}

static void queue_all(struct worker *worker)
{
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++)
        worker->shards[i].queued = true;
}

/* Forgets what the store holds, so that every shard is compared with it again. */
static void forget_store(struct worker *worker)
{
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++)
        worker->shards[i].digest = (struct fc_hash){};
    queue_all(worker);
}

/* Rereads the takedowns, and hints the shards in which they have changed. The arrival log cannot
 * show that: local takedowns are not in it, and a large dataset's part need not be in the shard of
 * the graph that contains it. */
static enum fc_err read_takedowns(struct worker *worker, struct fc_replica *replica)
{
    const uint64_t commit = fc_replica_commit_number(replica);
    uint64_t sums[FC_SPARQL_SHARDS] = {};
    struct fc_sparql_item item;
    if (commit == worker->takedowns_commit)
        return FC_OK;
    fc_buf_finish(&worker->takedowns);
    enum fc_err err = fc_sparql_takedowns(replica, &worker->takedowns);
    if (err != FC_OK)
        return err;
    for (size_t at = 0; at < worker->takedowns.len; at += sizeof item) {
        memcpy(&item, worker->takedowns.data + at, sizeof item);
        /* The first byte of an entry's key hash is the number of its shard. */
        sums[item.key_hash.b[0]] += fc_get_be64(item.stamp);
    }
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        if (worker->shards[i].takedowns != sums[i])
            worker->shards[i].hinted = true;
        worker->shards[i].takedowns = sums[i];
    }
    worker->takedowns_commit = commit;
    return FC_OK;
}

/* Begins a snapshot of the replica, and updates the worker's state from it: the takedowns, whether
 * entries must be withheld, and the default prefix for graph names. */
static enum fc_err begin_read(struct worker *worker, struct fc_replica **replica)
{
    enum fc_err err = fc_reader_begin(worker->reader, replica);
    if (err != FC_OK)
        return err;
    err = read_takedowns(worker, *replica);
    if (err != FC_OK) {
        fc_reader_end(worker->reader);
        return err;
    }

    /* Work out from the snapshot's own ledger whether the governors have made the federation
     * private. An entry may have arrived in the same commit as that rule, and the event loop
     * reports the rule only afterwards. */
    pthread_mutex_lock(&worker->setup->mutex);
    struct fc_privacy_state state = worker->setup->privacy;
    pthread_mutex_unlock(&worker->setup->mutex);
    const struct fc_hash federation = fc_replica_federation(*replica);
    const struct fc_ledger *ledger = fc_replica_ledger(*replica);
    const struct fc_privacy_memory memory = fc_privacy_state_memory(&state, ledger);
    state.rule_on = fc_privacy_rule(ledger, &federation, &memory).on;

    const char *withhold_reason =
        fc_privacy_state_push_refusal(&state, worker->setup->config.allow_private);
    if (withhold_reason !=
        worker->withhold_reason) { /* the texts are static, so their addresses identify them */
        fc_log_say(worker->setup->log, withhold_reason ? FC_LOG_WARNING : FC_LOG_INFO,
                   "sparql: %s%s",
                   withhold_reason ? "withholding all entries without sparql.allow_private: "
                                   : "sending entries",
                   withhold_reason ? withhold_reason : "");
        queue_all(worker);
    }
    worker->withhold_reason = withhold_reason;
    /* If neither the setting nor a known rule makes the node private, it withholds entries only
     * because it has not synced yet. The triple store is then left alone, not emptied. */
    worker->privacy_unknown =
        withhold_reason && state.setting == FC_PRIVACY_BY_RULE && !state.rule_on;

    if (!worker->prefix[0]) {
        char id[17];
        fc_hex(federation.b, 8, id);
        snprintf(worker->prefix, sizeof worker->prefix, "urn:fedcat:graph:%s:", id);
    }
    return FC_OK;
}

/* -- finding changes --------------------------------------------------------------------------- */

struct hinting {
    struct worker *worker;
    struct fc_replica *replica;
    /* `index` is the position in the arrival log up to which hints were collected last time.
     * `heads` is the number of deltas that are still to be read in the current feed. */
    uint64_t index, heads;
};

/* Hints the shards that one delta touches. Returns FC_E_AGAIN to stop the walk through the feed's
 * history once `hinting->heads` deltas have been read. */
static enum fc_err hint_ops(void *ctx, struct fc_span head, struct fc_span packed)
{
    struct hinting *hinting = ctx;
    struct fc_ops ops;
    struct fc_op op;
    (void)head;
    if (fc_ops_init(&ops, packed) == FC_OK)
        while (fc_ops_next(&ops, &op))
            hinting->worker->shards[op.key_hash.b[0]].hinted = true;
    return --hinting->heads > 0 ? FC_OK : FC_E_AGAIN;
}

static enum fc_err hint_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct hinting *hinting = ctx;
    if (arrival->type == FC_RECORD_HEAD) {
        /* The log lists only a feed's latest head, and not how many it has replaced. At worst,
         * every arrival since the last search was a head of this feed, so go back that many
         * deltas. */
        hinting->heads = arrival->index - hinting->index;
        enum fc_err err =
            fc_replica_history(hinting->replica, &arrival->subject, 0, hint_ops, hinting);
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    if (arrival->type != FC_RECORD_CHECKPOINT && arrival->type != FC_RECORD_DESCRIPTOR)
        hinting->worker->next_scan_ms = 0; /* other records may affect any shard: scan now */
    return FC_OK;
}

/* Collects hints from the new arrivals, and starts a scan if one is due and the replica has
 * changed. */
static enum fc_err find_changes(struct worker *worker)
{
    struct hinting hinting = {.worker = worker, .index = worker->arrivals.index};
    enum fc_err err = begin_read(worker, &hinting.replica);
    if (err != FC_OK)
        return err;
    const struct fc_arrival_mark mark = fc_replica_arrival_mark(hinting.replica);
    const uint64_t commit = fc_replica_commit_number(hinting.replica);
    /* If the log was renumbered or has grown too much, scan at once instead of collecting hints. */
    if (mark.epoch != worker->arrivals.epoch ||
        mark.index - worker->arrivals.index > HINT_ARRIVALS_MAX)
        worker->next_scan_ms = 0;
    else if (mark.index != worker->arrivals.index)
        err = fc_replica_arrivals(hinting.replica, worker->arrivals.index, hint_arrival, &hinting);
    fc_reader_end(worker->reader);
    worker->arrivals = mark;

    if (commit != worker->scanned_commit && now_ms() >= worker->next_scan_ms) {
        queue_all(worker);
        worker->scanned_commit = commit;
        worker->next_scan_ms =
            now_ms() + SLICE_MS + SCAN_PAUSE_FACTOR * worker->scan_cost_us / 1000;
        worker->scan_cost_us = 0;
    }
    return err;
}

/* -- the position ------------------------------------------------------------------------------ */

/* Parses "shards=0110...", which has one digit per shard. Missing digits count as '0'. */
static void parse_used_shards(struct worker *worker, struct fc_span text)
{
    static const char marker[] = "shards=";
    const uint8_t *at =
        text.len > 0 ? memmem(text.data, text.len, marker, sizeof marker - 1) : nullptr;
    const size_t from = at ? (size_t)(at - text.data) + sizeof marker - 1 : text.len;
    for (size_t i = 0; i < FC_SPARQL_SHARDS; i++)
        worker->used_shards[i] = from + i < text.len && text.data[from + i] == '1' ? '1' : '0';
}

/* Reads the store's position and used shards. `*matches` says whether the position is the one last
 * written. */
static enum fc_err probe_position(struct worker *worker, bool *matches)
{
    char name[FC_SPARQL_NAME_BYTES];
    struct fc_span text;
    snprintf(name, sizeof name, "%ssync", worker->prefix);
    enum fc_err err = fc_sparql_read(&worker->endpoint, name, &text);
    if (err == FC_OK)
        parse_used_shards(worker, text);
    *matches = err == FC_OK && text.len > 0 && worker->position[0] &&
               memmem(text.data, text.len, worker->position, strlen(worker->position));
    worker->next_probe_ms = now_ms() + PROBE_MS;
    return err;
}

static enum fc_err write_position(struct worker *worker)
{
    char name[FC_SPARQL_NAME_BYTES], triple[FC_SPARQL_NAME_BYTES + FC_SPARQL_SHARDS + 128];
    snprintf(name, sizeof name, "%ssync", worker->prefix);
    snprintf(worker->position, sizeof worker->position, "position=%" PRIu64 ".%" PRIu64 ".",
             fc_clock_wall_ms(), ++worker->positions);
    snprintf(triple, sizeof triple, "<%s> <urn:fedcat:sync> \"%s shards=%s\" .\n", name,
             worker->position, worker->used_shards);
    const struct fc_sparql_graph graph = {name, fc_span_str(triple)};
    return fc_sparql_write(&worker->endpoint, &graph, 1);
}

/* If the store does not have our position, queues all shards for comparison and writes a new
 * one. */
static enum fc_err check_position(struct worker *worker)
{
    bool matches = false;
    enum fc_err err = probe_position(worker, &matches);
    worker->position_checked = true;
    if (err != FC_OK || matches)
        return err;

    if (worker->position[0])
        fc_log_say(worker->setup->log, FC_LOG_WARNING,
                   "sparql: the store was emptied or restored, or another node writes the same "
                   "graphs; comparing all of them");
    forget_store(worker);
    err = write_position(worker);
    if (err == FC_OK)
        err = probe_position(worker, &matches);
    if (err != FC_OK || matches)
        return err;
    return fc_error_set(
        &worker->endpoint.error, FC_E_IO,
        "the store does not return what was written to it; check the URLs under sparql in "
        "fedcat.yaml");
}

/* -- one shard --------------------------------------------------------------------------------- */

/* Renders one graph from a fresh snapshot. If the node has become private since the shard was
 * listed, the graph is left empty and marked as provisional, so that it is looked at again. */
static enum fc_err render(void *ctx, const struct fc_sparql_item *item,
                          struct fc_sparql_rendered *out)
{
    struct worker *worker = ctx;
    struct fc_replica *replica;
    if (worker->setup->stop)
        return FC_E_CLOSED;
    enum fc_err err = begin_read(worker, &replica);
    if (err != FC_OK)
        return err;
    if (worker->withhold_reason)
        out->provisional = true;
    else
        err = fc_sparql_render(replica, fc_buf_span(&worker->takedowns), worker->prefix,
                               worker->setup->contexts, item, out);
    fc_reader_end(worker->reader);
    return err;
}

static void record_refusal(void *ctx, const char *graph, const char *key, const char *reason)
{
    struct worker *worker = ctx;
    struct fc_sparql_refusal refusal = {.shard = worker->current};
    bool known = false;
    snprintf(refusal.key, sizeof refusal.key, "%s", key);
    snprintf(refusal.reason, sizeof refusal.reason, "%s", reason);
    for (unsigned i = 0; i < worker->before.refusal_count; i++)
        known = known || strcmp(worker->before.refusals[i].key, refusal.key) == 0;
    if (!known)
        fc_log_say(worker->setup->log, FC_LOG_WARNING, "sparql: graph %s was refused: %s", graph,
                   reason);
    if (worker->status.refusal_count < FC_SPARQL_REFUSALS_LISTED)
        worker->status.refusals[worker->status.refusal_count++] = refusal;
    worker->shards[worker->current].refused++;
}

static enum fc_err reconcile(struct worker *worker, struct fc_span wanted)
{
    struct shard *shard = &worker->shards[worker->current];
    struct fc_sparql_shard_job job = {.endpoint = &worker->endpoint,
                                      .prefix = worker->prefix,
                                      .shard = worker->current,
                                      .wanted = wanted,
                                      .ctx = worker,
                                      .render = render,
                                      .refused = record_refusal};

    /* Drop this shard's refusals from the status; the job reports those that remain. */
    worker->before = worker->status;
    worker->status.refusal_count = 0;
    for (unsigned i = 0; i < worker->before.refusal_count; i++)
        if (worker->before.refusals[i].shard != worker->current)
            worker->status.refusals[worker->status.refusal_count++] = worker->before.refusals[i];
    shard->refused = 0;

    enum fc_err err = fc_sparql_reconcile(&job);
    worker->graphs_changed = worker->graphs_changed || job.written > 0 || job.unfinished;
    worker->status.written += job.written;
    if (job.unfinished && !shard->unfinished) {
        worker->retry_wait_ms = RETRY_MS;
        worker->next_retry_ms = now_ms() + RETRY_MS;
    }
    shard->graphs = job.graphs;
    shard->unfinished = job.unfinished;
    return err;
}

/* Brings the store's copy of the current shard in line with `wanted`. A shard that is unused in the
 * store and has nothing to send is skipped. Any other unused shard is marked as used in the store
 * before its first graph is written, so that a '0' in `used_shards` can be trusted even after a
 * crash. */
static enum fc_err sync_shard(struct worker *worker, struct fc_span wanted)
{
    const struct shard *shard = &worker->shards[worker->current];
    enum fc_err err = FC_OK;
    if (!worker->position_checked)
        err = check_position(worker);
    if (err == FC_OK && worker->used_shards[worker->current] != '1') {
        if (wanted.len == 0 && shard->graphs == 0 && !shard->unfinished)
            return FC_OK;
        /* Check again first: overwriting the position unread could hide a restore of the store. */
        err = check_position(worker);
        worker->used_shards[worker->current] = '1';
        if (err == FC_OK)
            err = write_position(worker);
    }
    if (err != FC_OK)
        return err;
    return reconcile(worker, wanted);
}

/* Lists the current shard's graphs, and updates the store if the list has changed. */
static enum fc_err check_shard(struct worker *worker)
{
    struct shard *shard = &worker->shards[worker->current];
    struct fc_replica *replica;
    struct fc_buf wanted = {};
    const uint64_t start_us = fc_clock_mono_us();
    enum fc_err err = begin_read(worker, &replica);
    if (err != FC_OK)
        return err;
    /* While entries are withheld, the list stays empty, so the shard's graphs are dropped. */
    if (!worker->withhold_reason)
        err = fc_sparql_list(replica, fc_buf_span(&worker->takedowns), worker->current, &wanted);
    fc_reader_end(worker->reader);

    const struct fc_hash digest = fc_hash("fedcat.sparql.1", fc_buf_span(&wanted));
    if (shard->queued)
        worker->scan_cost_us += fc_clock_mono_us() - start_us;
    shard->hinted = shard->queued = false;
    if (err == FC_OK && !worker->privacy_unknown && !fc_hash_eq(&digest, &shard->digest)) {
        err = sync_shard(worker, fc_buf_span(&wanted));
        shard->digest = digest; /* after an error, handle_failure clears it */
    }
    fc_buf_finish(&wanted);
    return err;
}

/* Moves on to the next shard that needs a check, in rotation, hinted ones first. Returns false if
 * there is none. */
static bool select_next_shard(struct worker *worker)
{
    for (unsigned i = 1; i <= 2 * FC_SPARQL_SHARDS; i++) {
        const unsigned next = (worker->current + i) % FC_SPARQL_SHARDS;
        const bool is_first_lap = i <= FC_SPARQL_SHARDS;
        if (is_first_lap ? worker->shards[next].hinted : worker->shards[next].queued) {
            worker->current = next;
            return true;
        }
    }
    return false;
}

/* -- the loop ---------------------------------------------------------------------------------- */

static void retry_unfinished(struct worker *worker)
{
    worker->retry_wait_ms = next_backoff(worker->retry_wait_ms, RETRY_MS, RETRY_MAX_MS);
    worker->next_retry_ms = now_ms() + worker->retry_wait_ms;
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        if (worker->shards[i].unfinished) {
            worker->shards[i].digest = (struct fc_hash){};
            worker->shards[i].queued = true;
        }
    }
}

/* Works for about SLICE_MS: finds the shards that may have changed, and checks them one by one.
 * Sets `*more` if the time ran out. */
static enum fc_err run_slice(struct worker *worker, bool *more)
{
    const struct fc_sparql_setup *setup = worker->setup;
    const uint64_t until_ms = now_ms() + SLICE_MS;
    worker->position_checked = worker->graphs_changed = false;
    fc_error_clear(&worker->endpoint.error);
    enum fc_err err = FC_OK;
    if (!worker->reader)
        err = fc_reader_open(setup->readers, &worker->reader);
    if (err == FC_OK)
        err = find_changes(worker);
    if (err != FC_OK || worker->privacy_unknown)
        return err;

    if (!worker->endpoint.fetch)
        err = fc_sparql_open(&worker->endpoint, &setup->config, setup->home, &setup->stop);
    if (err == FC_OK && (!worker->position[0] || now_ms() >= worker->next_probe_ms))
        err = check_position(worker);
    if (now_ms() >= worker->next_retry_ms)
        retry_unfinished(worker);

    while (err == FC_OK && !*more && !setup->stop && select_next_shard(worker)) {
        err = check_shard(worker);
        *more = now_ms() >= until_ms;
    }

    /* Write a new position after changes, so that a restore of the store to an earlier state will
     * be noticed. Check the old position first, since overwriting it could hide such a restore. */
    if (err == FC_OK && worker->graphs_changed)
        err = check_position(worker);
    if (err == FC_OK && worker->graphs_changed)
        err = write_position(worker);
    return err;
}

/* Nothing is assumed about a store that has failed, and its credentials are read again. */
static void handle_failure(struct worker *worker, enum fc_err err)
{
    char *error = worker->status.error;
    const bool first = !error[0];
    if (!worker->endpoint.error.text[0])
        (void)fc_error_set(&worker->endpoint.error, err, "%s", fc_err_text(err));
    fc_error_copy_text(&worker->endpoint.error, error, sizeof worker->status.error);
    if (first)
        fc_log_say(worker->setup->log, FC_LOG_WARNING, "sparql: %s; will retry", error);
    worker->status.failures++;
    worker->position[0] = 0;
    forget_store(worker);
    fc_sparql_close(&worker->endpoint);
    worker->backoff_ms = next_backoff(worker->backoff_ms, BACKOFF_MS, BACKOFF_MAX_MS);
    worker->resume_ms = now_ms() + worker->backoff_ms;
}

static void handle_result(struct worker *worker, enum fc_err err)
{
    if (err != FC_OK) {
        if (!worker->setup->stop)
            handle_failure(worker, err);
        return;
    }
    if (worker->status.error[0])
        fc_log_say(worker->setup->log, FC_LOG_INFO, "sparql: the store works again");
    worker->status.error[0] = 0;
    worker->backoff_ms = 0;
}

static void save_status(struct worker *worker)
{
    struct fc_sparql_status *status = &worker->status;
    bool queued = false;
    unsigned shards_done = 0;
    status->graphs = status->refused = 0;
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        const struct shard *shard = &worker->shards[i];
        queued = queued || shard->queued;
        status->graphs += shard->graphs;
        status->refused += shard->refused;
        /* A shard is done if it has been compared with the store and no change is hinted. An
         * unfinished shard counts too, although a retry clears its digest. */
        if (!shard->hinted && (shard->unfinished || !fc_hash_is_zero(&shard->digest)))
            shards_done++;
    }
    status->percent = shards_done * 100 / FC_SPARQL_SHARDS;
    if (worker->graphs_changed && queued && status->percent == 100)
        status->percent = 99; /* a scan is finding changes */
    snprintf(status->withheld, sizeof status->withheld, "%s",
             worker->withhold_reason ? worker->withhold_reason : "");
    memcpy(status->prefix, worker->prefix, sizeof status->prefix);

    if (now_ms() < worker->next_report_ms || fc_sparql_status_equal(status, &worker->reported))
        return;
    worker->next_report_ms = now_ms() + SLICE_MS;
    if (fc_sparql_status_save(worker->setup->home, status) == FC_OK)
        worker->reported = *status;
}

void fc_sparql_worker_main(void *arg)
{
    struct fc_sparql_setup *setup = arg;
    struct worker *worker = calloc(1, sizeof *worker);
    if (!worker)
        return;
    worker->setup = setup;
    if (setup->config.graph_prefix)
        (void)fc_config_sparql_normalise_prefix(setup->config.graph_prefix, worker->prefix);
    while (!setup->stop) {
        bool more = false;
        if (now_ms() >= worker->resume_ms)
            handle_result(worker, run_slice(worker, &more));
        save_status(worker);
        if (!more)
            usleep(POLL_MS * 1000);
    }
    fc_sparql_close(&worker->endpoint);
    fc_reader_close(worker->reader);
    fc_buf_finish(&worker->takedowns);
    free(worker);
}
