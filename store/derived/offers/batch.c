/* Computes a batch: chooses the jobs and runs them. A job recomputes one document's supplement (the
 * statements of the entries that it links), evidence (the labels, status lists or register row in
 * it) and attestations. It also records a watch list of the names (names.h) that it depends on.
 *
 * First a survey (survey.h) finds the documents that are due. Those whose evidence has just changed
 * are urgent, and go first. Jobs then run until a limit is reached. What they change is collected
 * in `run->triggers`, and makes further documents due for the next batch. batch_store.c writes the
 * results.
 *
 * `run->layers[0]` is the replica that is being updated. A `derived` replica is a private view,
 * whose `source` is the public replica. */
#include "store/derived/offers/batch.h"

#include <stdlib.h>

#include "store/derived/offers/assembly.h"
#include "store/derived/offers/attest.h"
#include "store/derived/offers/evidence_job.h"
#include "store/derived/offers/survey.h"
#include "store/derived/offers/trust.h"
#include "store/derived/offers/unresolved_links.h"
#include "store/derived/offers/variants.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/supplements.h"
#include "store/util/sorted.h"

enum {
    JOBS_MAX = 4096,
    JOBS_BEFORE_EARLY_END = 256, /* a batch that finds new evidence ends after this many */
    FEED_JOBS_MIN = 4,           /* the jobs that a feed gets in one round */
    FEEDS_PER_BATCH = JOBS_MAX / FEED_JOBS_MIN,
    /* The most supplements that one batch changes. Each such entry must be indexed again, and
     * publishers wait meanwhile. */
    REASSEMBLED_MAX = 512,
    BYTES_MAX = 16 * 1024 * 1024,
    UNRECORDED_MAX = 4096, /* changes that need no job are not stored until there are more */
};

static void clear_results(struct fc_offer_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++)
        fc_offer_job_finish(&batch->jobs[i]);
    free(batch->jobs);
    fc_offer_sets_finish(&batch->before);
    fc_offer_sets_finish(&batch->after);
    fc_buf_finish(&batch->facts);
    fc_buf_finish(&batch->uncarried_list);
    *batch = (struct fc_offer_batch){.description_cache = batch->description_cache,
                                     .watch_filters = batch->watch_filters};
}

void fc_offer_batch_finish(struct fc_offer_batch *batch)
{
    clear_results(batch);
    free(batch->description_cache);
    batch->description_cache = nullptr;
    fc_watch_filters_finish(&batch->watch_filters);
}

bool fc_offer_mark(const struct fc_replica *replica, struct fc_offer_mark *mark)
{
    *mark = (struct fc_offer_mark){};
    if (fc_replica_index_state(replica) != FC_INDEX_READY ||
        (replica->derived && fc_replica_index_state(replica->source) != FC_INDEX_READY))
        return false;
    *mark = (struct fc_offer_mark){replica->index->epoch, replica->state.index,
                                   replica->index->next_doc, replica->side_changes};
    return true;
}

uint64_t fc_offer_public_change_count(const struct fc_replica *replica)
{
    const bool is_ready = fc_replica_index_state(replica) == FC_INDEX_READY;
    const uint64_t changes = replica->side_changes + replica->evidence_changes;
    /* The lowest bit makes the number change when the index becomes ready, too. */
    return (2 * changes) + (is_ready ? 1 : 0);
}

/* -- choosing the jobs ------------------------------------------------------------------------- */

/* A job's place in the queue. Each feed's jobs are numbered in rounds of FEED_JOBS_MIN, so sorting
 * by round interleaves the feeds: AAAA BBBB AAAA. The rounds of urgent jobs start at 0, and those
 * of the others at JOBS_MAX. */
struct turn {
    uint32_t round, doc;
};

struct queue {
    struct fc_offer_layer *layer;
    struct fc_buf turns;  /* an array of struct turn */
    uint32_t first_round; /* the round at which the set that is being queued starts */
};

/* Queues up to `share` documents. The newest go first, so that a new entry does not wait for a
 * change to all the others. */
static void enqueue_docs(struct queue *queue, const struct fc_docs *docs, size_t share)
{
    /* Newer documents have higher numbers, and fc_docs_down lists the highest first. */
    uint32_t list[JOBS_MAX];
    const size_t count = fc_docs_down(docs, UINT32_MAX, list, share);
    for (size_t i = 0; i < count; i++) {
        const struct turn turn = {queue->first_round + (uint32_t)(i / FEED_JOBS_MIN), list[i]};
        fc_buf_append(&queue->turns, &turn, sizeof turn);
    }
}

/* Moves the documents that are in the same feed as `doc` from `remaining` to a new set. */
static enum fc_err split_off_feed(struct fc_offer_layer *layer, uint32_t doc,
                                  struct fc_docs *remaining, struct fc_docs **docs)
{
    struct fc_stored_entry stored;
    enum fc_err err = fc_layer_locate(layer, doc, &stored);
    if (err == FC_OK)
        err = fc_layer_feed_docs(layer, stored.generation, docs);
    if (err != FC_OK)
        return err;
    fc_docs_and(*docs, remaining);
    fc_docs_minus(remaining, *docs);
    return FC_OK;
}

/* Feeds take turns, so that one with thousands of jobs does not delay the others. Reads only as
 * many feeds as can have a turn in this batch. */
static enum fc_err enqueue_by_feed(struct queue *queue, const struct fc_docs *due)
{
    struct fc_docs *remaining = fc_docs_and_of(due, queue->layer->visible);
    struct fc_docs *feeds[FEEDS_PER_BATCH] = {};
    size_t count = 0;
    uint32_t newest;
    enum fc_err err = remaining ? FC_OK : FC_E_NOMEM;
    while (err == FC_OK && count < FEEDS_PER_BATCH &&
           fc_docs_down(remaining, UINT32_MAX, &newest, 1))
        err = split_off_feed(queue->layer, newest, remaining, &feeds[count++]);
    for (size_t i = 0; i < count; i++) {
        if (err == FC_OK)
            enqueue_docs(queue, feeds[i], JOBS_MAX / count);
        fc_docs_destroy(feeds[i]);
    }
    fc_docs_destroy(remaining);
    return err;
}

/* Queues `docs`, without those in `except`, behind all that is queued already. */
static enum fc_err enqueue_set(struct queue *queue, const struct fc_docs *docs,
                               const struct fc_docs *except)
{
    enum { FEED_TURNS_THRESHOLD = 64 };
    struct fc_docs *due = fc_docs_copy(docs);
    enum fc_err err = FC_OK;
    if (!due)
        return FC_E_NOMEM;
    fc_docs_minus(due, except);
    /* A small set is queued without regard to feeds. Of a large set, only the documents that are
     * gone, and so have no feed, are queued in that way. */
    if (fc_docs_count(due) > FEED_TURNS_THRESHOLD) {
        err = enqueue_by_feed(queue, due);
        fc_docs_minus(due, queue->layer->visible);
    }
    enqueue_docs(queue, due, JOBS_MAX);
    fc_docs_destroy(due);
    queue->first_round += JOBS_MAX;
    if (err != FC_OK)
        return err;
    return fc_buf_check(&queue->turns);
}

static int compare_turns(const void *a, const void *b)
{
    const struct turn *left = a, *right = b;
    if (left->round != right->round)
        return left->round < right->round ? -1 : 1;
    return (left->doc < right->doc) - (left->doc > right->doc);
}

static enum fc_err schedule_jobs(struct fc_offer_run *run, const struct fc_offer_sets *sets,
                                 struct fc_buf *turns)
{
    struct queue queue = {.layer = run->layers};
    enum fc_err err = enqueue_set(&queue, sets->of[FC_OFFERS_URGENT], nullptr);
    if (err == FC_OK)
        err = enqueue_set(&queue, sets->of[FC_OFFERS_DUE], sets->of[FC_OFFERS_URGENT]);
    if (queue.turns.len > 0)
        qsort(queue.turns.data, queue.turns.len / sizeof(struct turn), sizeof(struct turn),
              compare_turns);
    *turns = queue.turns;
    return err;
}

/* -- one job ----------------------------------------------------------------------------------- */

/* Resources, such as data centres, are excluded: labels list them only as parts of an offer. */
static bool can_be_attested(const struct fc_document *document)
{
    return fc_document_is_offer(fc_span_str(document->kind)) &&
           strcmp(document->kind, "resource") != 0 && !document->about.is_supporting;
}

static enum fc_err assemble_and_attest(struct fc_offer_run *run, struct fc_offer_job *job,
                                       const struct fc_stored_entry *stored, struct fc_arena *arena)
{
    struct fc_document document;
    enum fc_err err = FC_E_JSON;
    if (stored->content.len > 0)
        err = fc_assembly_describe(run, job, stored, &document);
    if (err == FC_E_JSON) /* without a document, any earlier evidence ends */
        return fc_evidence_job_run(run, job, nullptr, arena);
    if (err != FC_OK)
        return err;

    const bool carries_evidence =
        document.about.has_evidence || fc_is_register_media_type(stored->entry.media_type);
    err = fc_evidence_job_run(run, job, carries_evidence ? stored : nullptr, arena);
    struct fc_attester attester = {
        .run = run, .job = job, .stored = stored, .document = &document, .arena = arena};
    if (err == FC_OK)
        err = fc_variant_inherit(&attester);
    if (err == FC_OK && can_be_attested(&document))
        err = fc_attest_offer(&attester);
    fc_document_finish(&document);
    return err;
}

/* Keeps the entry's own name first, and each of the other names once. Returns false if
 * there are more than can be stored. */
static bool deduplicate_watched(struct fc_buf *watched)
{
    uint32_t *names = (uint32_t *)(void *)watched->data;
    const size_t count = watched->len / sizeof *names;
    const size_t max = FC_PAGE_RECORD_BYTES_MAX / sizeof *names;
    if (count < 2)
        return true;
    const size_t kept = 1 + fc_sort_unique(names + 1, count - 1, sizeof *names, fc_compare_u32);
    watched->len = (kept < max ? kept : max) * sizeof *names;
    return kept <= max;
}

/* Runs the job of a visible document. Sets `job->reassembled` if the new supplement differs from
 * the stored one. */
static enum fc_err update_document(struct fc_offer_run *run, struct fc_offer_job *job,
                                   struct fc_arena *arena)
{
    struct fc_offer_layer *layer = run->layers;
    struct fc_stored_entry stored;
    struct fc_span supplement;
    bool is_done = false;
    enum fc_err err = fc_layer_locate(layer, job->doc, &stored);
    if (err != FC_OK)
        return err;
    fc_offer_job_watch(
        job, fc_offer_name_in_feed(&stored.participant, fc_get_be32(stored.entry.key_hash.b)));
    err = fc_supplement_get(layer->txn, stored.generation, &stored.entry.key_hash, &supplement);
    if (err == FC_OK)
        err = fc_unresolved_links_watch(run, job, &stored, supplement, &is_done);
    if (err == FC_OK && !is_done)
        err = fc_layer_read(layer, job->doc, SIZE_MAX, arena, &stored);
    if (err == FC_OK && !is_done)
        err = assemble_and_attest(run, job, &stored, arena);
    job->reassembled =
        err == FC_OK && !is_done && !fc_span_eq(supplement, fc_buf_span(&job->supplement));
    if (!deduplicate_watched(&job->watched) && err == FC_OK)
        err = fc_attest_as_unknown(job, arena);
    return err;
}

/* Runs the job of a document that is gone or hidden: withdraws its evidence, and makes the offers
 * that link it due.
 *
 * Those offers watch the hashed name of the entry's key, so that name is reported as changed. The
 * document's number would not do, because they may know an earlier one. The key can no longer be
 * read from the entry, but update_document always puts its name first in the stored watch list. */
static enum fc_err retire_document(struct fc_offer_run *run, struct fc_offer_job *job,
                                   struct fc_arena *arena)
{
    const struct fc_page_table table = fc_offer_watched_table();
    struct fc_span watched;
    const enum fc_err err = fc_page_get(run->layers[0].txn, &table, job->doc, &watched);
    uint32_t own_name;
    if (watched.len >= sizeof own_name) {
        memcpy(&own_name, watched.data, sizeof own_name);
        fc_docs_add(run->triggers.names, own_name);
    }
    if (err != FC_OK)
        return err;
    return fc_evidence_job_run(run, job, nullptr, arena);
}

static enum fc_err run_job(struct fc_offer_run *run, struct fc_offer_job *job,
                           struct fc_arena *arena)
{
    struct fc_span before = {};
    fc_arena_clear(arena);
    enum fc_err err;
    if (fc_docs_has(run->layers[0].visible, job->doc))
        err = update_document(run, job, arena);
    else
        err = retire_document(run, job, arena);
    if (err == FC_OK)
        err = fc_offer_row_get(run->layers[0].txn,
                               fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, job->doc), &before);
    job->reattested = !fc_span_eq(before, fc_buf_span(&job->attestations));
    const bool failed = job->watched.failed || job->supplement.failed || job->evidence.failed ||
                        job->kept_lists.failed;
    return err == FC_OK && failed ? FC_E_NOMEM : err;
}

/* -- the batch --------------------------------------------------------------------------------- */

/* Runs jobs in the order of `turns`, an array of struct turn, until a limit is reached. Removes
 * each job's document from the due and urgent sets. */
static enum fc_err run_jobs(struct fc_offer_batch *batch, struct fc_offer_run *run,
                            struct fc_span turns, bool (*should_stop)(void *ctx), void *ctx)
{
    const struct turn *list = (const struct turn *)(const void *)turns.data;
    const size_t due = turns.len / sizeof *list, count = due < JOBS_MAX ? due : JOBS_MAX;
    struct fc_arena arena = {};
    size_t reassembled = 0, bytes = 0;
    batch->jobs = calloc(count + 1, sizeof *batch->jobs);
    enum fc_err err = batch->jobs ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && count > 0)
        err = fc_offer_run_load_identities(run);
    while (err == FC_OK && batch->count < count) {
        struct fc_offer_job *job = &batch->jobs[batch->count];
        job->doc = list[batch->count++].doc;
        err = run_job(run, job, &arena);
        fc_docs_remove(batch->after.of[FC_OFFERS_DUE], job->doc);
        fc_docs_remove(batch->after.of[FC_OFFERS_URGENT], job->doc);
        if (job->reassembled)
            reassembled++;
        bytes +=
            job->supplement.len + job->attestations.len + job->evidence.len + job->kept_lists.len;

        /* End the batch early after the last urgent job, so that its result is stored, or when new
         * evidence has made other offers urgent. A caller without `should_stop` gets full
         * batches. */
        const bool urgent_done = batch->count < count && list[batch->count - 1].round < JOBS_MAX &&
                                 list[batch->count].round >= JOBS_MAX;
        const bool has_new_evidence =
            fc_docs_count(run->triggers.urgent_names) > 0 && batch->count >= JOBS_BEFORE_EARLY_END;
        if (reassembled == REASSEMBLED_MAX || bytes + run->arena.total_bytes > BYTES_MAX)
            break;
        if (should_stop && (urgent_done || has_new_evidence || should_stop(ctx)))
            break;
    }
    fc_arena_finish(&arena);
    return err;
}

static bool changes_anything(const struct fc_offer_batch *batch)
{
    for (size_t i = 0; i < batch->count; i++) {
        const struct fc_offer_job *job = &batch->jobs[i];
        if (job->reassembled || job->reattested || job->evidence_changed)
            return true;
    }
    return false;
}

static enum fc_err compute_batch(struct fc_offer_batch *batch, struct fc_offer_run *run,
                                 struct fc_offer_survey *survey, bool (*should_stop)(void *ctx),
                                 void *ctx)
{
    struct fc_buf turns = {};
    /* Without jobs, a batch would only record which documents are visible. That is put off until
     * many have changed. */
    batch->needs_storing =
        fc_offer_survey_pending(run, survey) > 0 ||
        fc_docs_count(survey->appeared) + fc_docs_count(survey->vanished) > UNRECORDED_MAX;
    batch->has_dependencies = survey->has_dependencies;
    batch->settled = !batch->needs_storing;
    if (!batch->needs_storing)
        return FC_OK;

    struct fc_offer_counters counters;
    enum fc_err err = fc_offer_counters_get(run->layers[0].txn, &counters);
    fc_watch_filters_validate(&batch->watch_filters, batch->epoch, counters.batches);
    run->watch_filters = &batch->watch_filters;
    if (err == FC_OK)
        err = fc_offer_sets_copy(&survey->stored, &batch->after);
    if (err == FC_OK)
        err = fc_offer_survey_apply(run, survey, &batch->after);
    if (err == FC_OK)
        err = schedule_jobs(run, &batch->after, &turns);
    if (err == FC_OK)
        err = run_jobs(batch, run, fc_buf_span(&turns), should_stop, ctx);
    if (err == FC_OK)
        err = fc_offer_survey_mark_due(run, batch->jobs, batch->count, &batch->after);
    fc_buf_finish(&turns);

    /* The batch takes over the survey's sets and facts. */
    batch->before = survey->stored;
    batch->facts = survey->facts;
    batch->facts_changed = survey->facts_changed;
    survey->stored = (struct fc_offer_sets){};
    survey->facts = (struct fc_buf){};
    batch->settled = fc_docs_up(batch->after.of[FC_OFFERS_DUE], 0, &batch->oldest_due, 1) == 0;
    batch->changed_nothing =
        !changes_anything(batch) && fc_docs_count(batch->after.of[FC_OFFERS_URGENT]) == 0;
    /* Any batch that ran a job is followed by one more, which checks whether work remains. */
    batch->more = batch->count > 0 || !batch->settled;
    return err;
}

enum fc_err fc_offer_batch_compute(struct fc_offer_batch *batch, struct fc_replica *replica,
                                   const struct fc_issuer_checks *checks,
                                   bool (*should_stop)(void *ctx), void *ctx)
{
    struct fc_offer_mark mark;
    struct fc_offer_run run;
    struct fc_offer_survey survey = {};
    clear_results(batch);
    if (!fc_offer_mark(replica, &mark))
        return FC_OK;
    batch->epoch = mark.epoch;

    enum fc_err err = fc_offer_run_open(&run, replica, checks);
    if (err == FC_OK)
        err = fc_offer_survey_compare(&run, &survey);
    if (survey.has_dependencies && !batch->description_cache)
        batch->description_cache = calloc(1, sizeof *batch->description_cache);
    run.description_cache = batch->description_cache;
    if (err == FC_OK)
        err = compute_batch(batch, &run, &survey, should_stop, ctx);
    if (err == FC_OK && !batch->more && !replica->derived)
        err = fc_trust_find_uncarried_list(&run, &batch->uncarried_list);

    fc_offer_survey_finish(&survey);
    fc_offer_run_close(&run);
    if (err != FC_OK)
        clear_results(batch);
    return err;
}
