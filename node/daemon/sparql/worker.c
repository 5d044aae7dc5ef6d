/* The thread that keeps a triple store in step: finds the shards that changed, notices when the
 * store was emptied or restored, retries after errors, and reports its progress. */
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/daemon/sparql/internal.h"
#include "node/os/clock.h"
#include "store/core/rules/privacy.h"

enum {
    POLL_MS = 50,     /* between looks at the replica */
    SLICE_MS = 500,   /* of work, between checks of the store's position and reports */
    PROBE_MS = 2000,  /* between checks of an idle store's position */
    SCAN_REST = 20,   /* pause between scans, in scan times */
    BACKOFF_MS = 250, /* after the first error; it doubles */
    BACKOFF_END_MS = 4000,
    RETRY_MS = 2000, /* before refused entries are sent again; it doubles */
    RETRY_END_MS = 3600 * 1000,
    HINTS = 256, /* arrivals; after more of them, a scan is cheaper */
};

struct shard {
    struct fc_hash digest; /* of the list that the store has; zero: ask the store */
    uint64_t graphs, refused;
    uint64_t takedowns; /* the sum of their stamps */
    bool unfinished;
    bool hinted, queued; /* it has probably changed; it is to be scanned */
};

struct worker {
    struct fc_sparql_setup *setup;
    struct fc_reader *reader;
    struct fc_sparql_endpoint endpoint;
    char prefix[FC_CONFIG_GRAPH_PREFIX_BYTES + 1];
    struct shard shards[FC_SPARQL_SHARDS];
    unsigned at; /* the shard in hand */
    /* Written to the store after each slice of changes. Any other value there means that the store
     * was emptied or restored, or has another writer. Empty: none was written yet. */
    char position[64];
    uint64_t positions;
    /* Stored with it: '1' for each shard that may have a manifest. The others need no request. */
    char used[FC_SPARQL_SHARDS + 1];
    bool checked, changed; /* in this slice: the position was checked; graphs were written */
    const char *refusal;   /* why no entries may be sent; or NULL */
    bool undecided;        /* and that is because the node does not know the rules yet */
    struct fc_arrival_mark arrivals;
    struct fc_buf takedowns; /* see fc_sparql_takedowns */
    uint64_t takedowns_commit;
    uint64_t scanned_commit, scan_cost_us;
    uint64_t scan_ms, probe_ms, retry_ms, resume_ms, report_ms; /* when each is next due */
    uint64_t retry_wait_ms, backoff_ms;
    struct fc_sparql_status status, reported;
    struct fc_sparql_status before; /* when the shard in hand was begun */
};

static uint64_t now_ms(void)
{
    return fc_clock_mono_us() / 1000;
}

static uint64_t doubled(uint64_t wait_ms, uint64_t first_ms, uint64_t end_ms)
{
    return wait_ms == 0 ? first_ms : 2 * wait_ms < end_ms ? 2 * wait_ms : end_ms;
}

static void queue_all(struct worker *w)
{
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++)
        w->shards[i].queued = true;
}

static void forget_store(struct worker *w)
{
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++)
        w->shards[i].digest = (struct fc_hash){0};
    queue_all(w);
}

/* Local takedowns have no arrival, and a part is not in its main entry's shard. So the shards whose
 * takedowns have changed are hinted here. */
static enum fc_err read_takedowns(struct worker *w, struct fc_replica *replica)
{
    const uint64_t commit = fc_replica_commit_number(replica);
    uint64_t sums[FC_SPARQL_SHARDS] = {0};
    struct fc_sparql_item item;
    if (commit == w->takedowns_commit)
        return FC_OK;
    fc_buf_finish(&w->takedowns);
    enum fc_err err = fc_sparql_takedowns(replica, &w->takedowns);
    if (err != FC_OK)
        return err;
    for (size_t at = 0; at < w->takedowns.len; at += sizeof item) {
        memcpy(&item, w->takedowns.data + at, sizeof item);
        sums[item.key_hash.b[0]] += fc_get_be64(item.stamp);
    }
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        w->shards[i].hinted = w->shards[i].hinted || w->shards[i].takedowns != sums[i];
        w->shards[i].takedowns = sums[i];
    }
    w->takedowns_commit = commit;
    return FC_OK;
}

/* Begins a snapshot. Its own ledger decides about privacy: an entry may have arrived in the same
 * commit as the rule, which the event loop reports only afterwards. */
static enum fc_err begin_read(struct worker *w, struct fc_replica **replica)
{
    enum fc_err err = fc_reader_begin(w->reader, replica);
    if (err != FC_OK)
        return err;
    err = read_takedowns(w, *replica);
    if (err != FC_OK) {
        fc_reader_end(w->reader);
        return err;
    }
    pthread_mutex_lock(&w->setup->mutex);
    struct fc_privacy_state state = w->setup->privacy;
    pthread_mutex_unlock(&w->setup->mutex);
    const struct fc_hash federation = fc_replica_federation(*replica);
    const struct fc_ledger *ledger = fc_replica_ledger(*replica);
    const struct fc_privacy_memory memory = fc_privacy_state_memory(&state, ledger);
    state.rule_on = fc_privacy_rule(ledger, &federation, &memory).on;
    const char *refusal = fc_privacy_state_push_refusal(&state, w->setup->config.allow_private);
    if (refusal != w->refusal) {
        fc_log_say(w->setup->log, refusal ? FC_LOG_WARNING : FC_LOG_INFO, "sparql: %s%s",
                   refusal ? "withholding all entries without sparql.allow_private: "
                           : "sending entries",
                   refusal ? refusal : "");
        queue_all(w);
    }
    w->refusal = refusal;
    w->undecided = refusal && state.setting == FC_PRIVACY_BY_RULE && !state.rule_on;
    if (!w->prefix[0]) {
        char id[17];
        fc_hex(federation.b, 8, id);
        snprintf(w->prefix, sizeof w->prefix, "urn:fedcat:graph:%s:", id);
    }
    return FC_OK;
}

/* Finding changes. Hints from the arrival log only make it fast; scans make it complete. */

struct hinting {
    struct worker *w;
    struct fc_replica *replica;
    uint64_t index, heads; /* of the previous arrival; heads left to read */
};

static enum fc_err hint_ops(void *ctx, struct fc_span head, struct fc_span packed)
{
    struct hinting *hinting = ctx;
    struct fc_ops ops;
    struct fc_op op;
    (void)head;
    if (fc_ops_init(&ops, packed) == FC_OK)
        while (fc_ops_next(&ops, &op))
            hinting->w->shards[op.key_hash.b[0]].hinted = true;
    return --hinting->heads > 0 ? FC_OK : FC_E_AGAIN;
}

static enum fc_err hint_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct hinting *hinting = ctx;
    if (arrival->type == FC_RECORD_HEAD) {
        hinting->heads = arrival->index - hinting->index; /* a feed is listed only once */
        enum fc_err err =
            fc_replica_history(hinting->replica, &arrival->subject, 0, hint_ops, hinting);
        return err == FC_E_NOMEM ? err : FC_OK;
    }
    if (arrival->type != FC_RECORD_CHECKPOINT && arrival->type != FC_RECORD_DESCRIPTOR)
        hinting->w->scan_ms = 0;
    return FC_OK;
}

static enum fc_err find_changes(struct worker *w)
{
    struct hinting hinting = {.w = w, .index = w->arrivals.index};
    enum fc_err err = begin_read(w, &hinting.replica);
    if (err != FC_OK)
        return err;
    const struct fc_arrival_mark mark = fc_replica_arrival_mark(hinting.replica);
    const uint64_t commit = fc_replica_commit_number(hinting.replica);
    if (mark.epoch != w->arrivals.epoch || mark.index - w->arrivals.index > HINTS)
        w->scan_ms = 0;
    else if (mark.index != w->arrivals.index)
        err = fc_replica_arrivals(hinting.replica, w->arrivals.index, hint_arrival, &hinting);
    fc_reader_end(w->reader);
    w->arrivals = mark;
    if (commit != w->scanned_commit && now_ms() >= w->scan_ms) {
        queue_all(w);
        w->scanned_commit = commit;
        w->scan_ms = now_ms() + SLICE_MS + SCAN_REST * w->scan_cost_us / 1000;
        w->scan_cost_us = 0;
    }
    return err;
}

/* The position. */

static void read_used(struct worker *w, struct fc_span text)
{
    static const char marker[] = "shards=";
    const uint8_t *at =
        text.len > 0 ? memmem(text.data, text.len, marker, sizeof marker - 1) : NULL;
    const size_t from = at ? (size_t)(at - text.data) + sizeof marker - 1 : text.len;
    for (size_t i = 0; i < FC_SPARQL_SHARDS; i++)
        w->used[i] = from + i < text.len && text.data[from + i] == '1' ? '1' : '0';
}

static enum fc_err has_position(struct worker *w, bool *has)
{
    char name[FC_SPARQL_NAME_BYTES];
    struct fc_span text;
    snprintf(name, sizeof name, "%ssync", w->prefix);
    enum fc_err err = fc_sparql_read(&w->endpoint, name, &text);
    if (err == FC_OK)
        read_used(w, text);
    *has = err == FC_OK && text.len > 0 && w->position[0] &&
           memmem(text.data, text.len, w->position, strlen(w->position));
    w->probe_ms = now_ms() + PROBE_MS;
    return err;
}

static enum fc_err write_position(struct worker *w)
{
    char name[FC_SPARQL_NAME_BYTES], triple[FC_SPARQL_NAME_BYTES + FC_SPARQL_SHARDS + 128];
    snprintf(name, sizeof name, "%ssync", w->prefix);
    snprintf(w->position, sizeof w->position, "position=%" PRIu64 ".%" PRIu64 ".",
             fc_clock_wall_ms(), ++w->positions);
    snprintf(triple, sizeof triple, "<%s> <urn:fedcat:sync> \"%s shards=%s\" .\n", name,
             w->position, w->used);
    const struct fc_sparql_graph graph = {name, fc_span_str(triple)};
    return fc_sparql_write(&w->endpoint, &graph, 1);
}

static enum fc_err check_position(struct worker *w)
{
    bool has = false;
    enum fc_err err = has_position(w, &has);
    w->checked = true;
    if (err != FC_OK || has)
        return err;
    if (w->position[0])
        fc_log_say(w->setup->log, FC_LOG_WARNING,
                   "sparql: the store was emptied or restored, or another node writes the same "
                   "graphs; comparing all of them");
    forget_store(w);
    err = write_position(w);
    if (err == FC_OK)
        err = has_position(w, &has);
    if (err != FC_OK || has)
        return err;
    return fc_error_set(
        &w->endpoint.fault, FC_E_IO,
        "the store does not return what was written to it; check the URLs under sparql in "
        "fedcat.yaml");
}

/* One shard. */

static enum fc_err render(void *ctx, const struct fc_sparql_item *item,
                          struct fc_sparql_rendered *out)
{
    struct worker *w = ctx;
    struct fc_replica *replica;
    enum fc_err err = w->setup->stop ? FC_E_CLOSED : begin_read(w, &replica);
    if (err != FC_OK)
        return err;
    if (w->refusal)
        out->provisional = true;
    else
        err = fc_sparql_render(replica, fc_buf_span(&w->takedowns), w->prefix, w->setup->contexts,
                               item, out);
    fc_reader_end(w->reader);
    return err;
}

static void note_refusal(void *ctx, const char *graph, const char *key, const char *reason)
{
    struct worker *w = ctx;
    struct fc_sparql_refusal refusal = {.shard = w->at};
    bool known = false;
    snprintf(refusal.key, sizeof refusal.key, "%s", key);
    snprintf(refusal.reason, sizeof refusal.reason, "%s", reason);
    for (unsigned i = 0; i < w->before.listed; i++)
        known = known || strcmp(w->before.refusals[i].key, refusal.key) == 0;
    if (!known)
        fc_log_say(w->setup->log, FC_LOG_WARNING, "sparql: graph %s was refused: %s", graph,
                   reason);
    if (w->status.listed < FC_SPARQL_REFUSALS_LISTED)
        w->status.refusals[w->status.listed++] = refusal;
    w->shards[w->at].refused++;
}

static enum fc_err reconcile(struct worker *w, struct fc_span wanted)
{
    struct shard *shard = &w->shards[w->at];
    struct fc_sparql_shard_job job = {.endpoint = &w->endpoint,
                                      .prefix = w->prefix,
                                      .shard = w->at,
                                      .wanted = wanted,
                                      .ctx = w,
                                      .render = render,
                                      .refused = note_refusal};
    w->before = w->status;
    w->status.listed = 0;
    for (unsigned i = 0; i < w->before.listed; i++)
        if (w->before.refusals[i].shard != w->at)
            w->status.refusals[w->status.listed++] = w->before.refusals[i];
    shard->refused = 0;
    enum fc_err err = fc_sparql_reconcile(&job);
    w->changed = w->changed || job.written > 0 || job.unfinished;
    w->status.written += job.written;
    if (job.unfinished && !shard->unfinished) {
        w->retry_wait_ms = RETRY_MS;
        w->retry_ms = now_ms() + RETRY_MS;
    }
    shard->graphs = job.graphs;
    shard->unfinished = job.unfinished;
    return err;
}

static enum fc_err bring_in_step(struct worker *w, struct fc_span wanted)
{
    const struct shard *shard = &w->shards[w->at];
    enum fc_err err = w->checked ? FC_OK : check_position(w);
    if (err == FC_OK && w->used[w->at] != '1') {
        if (wanted.len == 0 && shard->graphs == 0 && !shard->unfinished)
            return FC_OK;
        err = check_position(w); /* or writing it could hide a restore */
        w->used[w->at] = '1';
        err = err == FC_OK ? write_position(w) : err;
    }
    return err == FC_OK ? reconcile(w, wanted) : err;
}

static enum fc_err visit(struct worker *w)
{
    struct shard *shard = &w->shards[w->at];
    struct fc_replica *replica;
    struct fc_buf wanted = {0};
    const uint64_t start_us = fc_clock_mono_us();
    enum fc_err err = begin_read(w, &replica);
    if (err != FC_OK)
        return err;
    if (!w->refusal)
        err = fc_sparql_list(replica, fc_buf_span(&w->takedowns), w->at, &wanted);
    fc_reader_end(w->reader);
    const struct fc_hash digest = fc_hash("fedcat.sparql.1", fc_buf_span(&wanted));
    w->scan_cost_us += shard->queued ? fc_clock_mono_us() - start_us : 0;
    shard->hinted = shard->queued = false;
    if (err == FC_OK && !w->undecided && !fc_hash_eq(&digest, &shard->digest)) {
        err = bring_in_step(w, fc_buf_span(&wanted));
        shard->digest = digest;
    }
    fc_buf_finish(&wanted);
    return err;
}

/* Moves on to the next shard that needs a visit, in rotation, hinted ones first. */
static bool choose(struct worker *w)
{
    for (unsigned i = 1; i <= 2 * FC_SPARQL_SHARDS; i++) {
        const unsigned at = (w->at + i) % FC_SPARQL_SHARDS;
        if (i <= FC_SPARQL_SHARDS ? w->shards[at].hinted : w->shards[at].queued) {
            w->at = at;
            return true;
        }
    }
    return false;
}

/* The loop. */

static void retry_unfinished(struct worker *w)
{
    w->retry_wait_ms = doubled(w->retry_wait_ms, RETRY_MS, RETRY_END_MS);
    w->retry_ms = now_ms() + w->retry_wait_ms;
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        if (w->shards[i].unfinished) {
            w->shards[i].digest = (struct fc_hash){0};
            w->shards[i].queued = true;
        }
    }
}

/* `*more`: the time ended before the work did. */
static enum fc_err work_slice(struct worker *w, bool *more)
{
    const struct fc_sparql_setup *setup = w->setup;
    const uint64_t until_ms = now_ms() + SLICE_MS;
    w->checked = w->changed = false;
    fc_error_clear(&w->endpoint.fault);
    enum fc_err err = w->reader ? FC_OK : fc_reader_open(setup->readers, &w->reader);
    if (err == FC_OK)
        err = find_changes(w);
    if (err != FC_OK || w->undecided)
        return err;
    if (!w->endpoint.fetch)
        err = fc_sparql_open(&w->endpoint, &setup->config, setup->home, &setup->stop);
    if (err == FC_OK && (!w->position[0] || now_ms() >= w->probe_ms))
        err = check_position(w);
    if (now_ms() >= w->retry_ms)
        retry_unfinished(w);
    while (err == FC_OK && !*more && !setup->stop && choose(w)) {
        err = visit(w);
        *more = now_ms() >= until_ms;
    }
    if (err == FC_OK && w->changed)
        err = check_position(w);
    return err == FC_OK && w->changed ? write_position(w) : err;
}

/* Nothing is assumed about a store that has failed, and its credentials are read again. */
static void note_failure(struct worker *w, enum fc_err err)
{
    char *error = w->status.error;
    const bool first = !error[0];
    if (!w->endpoint.fault.text[0])
        fc_error_set(&w->endpoint.fault, err, "%s", fc_err_text(err));
    fc_error_copy_text(&w->endpoint.fault, error, sizeof w->status.error);
    if (first)
        fc_log_say(w->setup->log, FC_LOG_WARNING, "sparql: %s; will retry", error);
    w->status.failures++;
    w->position[0] = 0;
    forget_store(w);
    fc_sparql_close(&w->endpoint);
    w->backoff_ms = doubled(w->backoff_ms, BACKOFF_MS, BACKOFF_END_MS);
    w->resume_ms = now_ms() + w->backoff_ms;
}

static void note_result(struct worker *w, enum fc_err err)
{
    if (err != FC_OK) {
        if (!w->setup->stop)
            note_failure(w, err);
        return;
    }
    if (w->status.error[0])
        fc_log_say(w->setup->log, FC_LOG_INFO, "sparql: the store works again");
    w->status.error[0] = 0;
    w->backoff_ms = 0;
}

static void report(struct worker *w)
{
    struct fc_sparql_status *status = &w->status;
    bool queued = false;
    status->graphs = status->refused = status->percent = 0;
    for (unsigned i = 0; i < FC_SPARQL_SHARDS; i++) {
        const struct shard *shard = &w->shards[i];
        queued = queued || shard->queued;
        status->graphs += shard->graphs;
        status->refused += shard->refused;
        status->percent +=
            !shard->hinted && (shard->unfinished || !fc_hash_is_zero(&shard->digest));
    }
    status->percent = status->percent * 100 / FC_SPARQL_SHARDS;
    if (w->changed && queued && status->percent == 100)
        status->percent = 99; /* a scan is finding changes */
    snprintf(status->withheld, sizeof status->withheld, "%s", w->refusal ? w->refusal : "");
    memcpy(status->prefix, w->prefix, sizeof status->prefix);
    if (now_ms() < w->report_ms || fc_sparql_status_same(status, &w->reported))
        return;
    w->report_ms = now_ms() + SLICE_MS;
    if (fc_sparql_status_save(w->setup->home, status) == FC_OK)
        w->reported = *status;
}

void fc_sparql_work(void *arg)
{
    struct fc_sparql_setup *setup = arg;
    struct worker *w = calloc(1, sizeof *w);
    if (!w)
        return;
    w->setup = setup;
    if (setup->config.graph_prefix)
        (void)fc_config_sparql_prefix(setup->config.graph_prefix, w->prefix);
    while (!setup->stop) {
        bool more = false;
        if (now_ms() >= w->resume_ms)
            note_result(w, work_slice(w, &more));
        report(w);
        if (!more)
            usleep(POLL_MS * 1000);
    }
    fc_sparql_close(&w->endpoint);
    fc_reader_close(w->reader);
    fc_buf_finish(&w->takedowns);
    free(w);
}
