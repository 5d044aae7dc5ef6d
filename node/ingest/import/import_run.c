/* The pipeline of an import. fc_dcat_split turns the graph into one document per entry, and divides
 * a large dataset into a main entry and parts. Each document then passes these stages:
 *
 * 1. is_cached: if the import cache (`run->memory`) knows its statements, it is not even built.
 * 2. read_ahead: a worker thread parses it if its key is not in the feed (`run->there`).
 * 3. on_prepared_document: in order again, it is queued for comparison with the feed.
 * 4. on_compared: if it is new, or changed and not held by the review, it joins the batch.
 * 5. send_delta: the batch's own thread publishes it.
 *
 * In `run->harvest`, `now` collects this catalogue's keys, `others` are keys to leave alone, and
 * `part` says that the graph is only a part of the catalogue. */
#include "node/ingest/import/import_run.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/split.h"
#include "node/formats/restricted/restricted.h"
#include "store/core/record/part.h"

/* Whether the key has the import's prefix, if there is one. */
bool fc_harvesting_has(const struct fc_harvest *harvest, struct fc_span key)
{
    return !harvest->prefix || fc_span_begins(key, fc_span_str(harvest->prefix));
}

/* Records that the entry with this key belongs to the imported catalogue. */
enum fc_err fc_harvesting_note(const struct fc_harvesting *run, const struct fc_hash *key_hash)
{
    if (!run->harvest->now)
        return FC_OK;
    return fc_harvest_keys_add(run->harvest->now, key_hash);
}

static void report_failure(struct fc_harvesting *run, const char *name, const char *text)
{
    run->counts->failed++;
    run->harvest->fault(run->harvest->ctx, name, text);
}

/* Reports a failure. The queued documents are processed first, so that failures appear in the
 * catalogue's order. */
static void report_in_order(void *ctx, const char *name, const char *text)
{
    struct fc_harvesting *run = ctx;
    if (run->err == FC_OK)
        run->err = fc_compare_flush(run->compare);
    if (run->err == FC_OK)
        report_failure(run, name, text);
}

static void on_rejected(void *ctx, const char *iri, const char *text)
{
    report_failure(ctx, iri, text);
}

/* Data attached to a document that was prepared ahead. */
struct prepared {
    struct fc_dcat_source source; /* the hash of its statements, for the import cache */
    bool done;                    /* read_document has run */
    struct fc_document metadata;  /* its metadata, once parsed */
    char *problem;                /* why it cannot be read */
    enum fc_err err;
};

static void free_prepared(void *attachment)
{
    struct prepared *prepared = attachment;
    fc_document_finish(&prepared->metadata);
    free(prepared->problem);
    free(prepared);
}

/* Parsing a document just to find warnings is costly. If a catalogue has more than CHECKED_ENTRIES
 * entries, that is done only for a sample. */
enum { CHECKED_ENTRIES = 10000, SAMPLE_ONE_IN = 32 };

/* Finds the document's key, media type and warnings. If `source.plain` is set, the key is certain
 * to be `iri`, so parsing would only add warnings, and is skipped outside the sample. */
static void read_document(const struct fc_harvesting *run, struct prepared *prepared,
                          const char *iri, struct fc_span document)
{
    prepared->done = true;
    if (!prepared->source.plain || run->total <= CHECKED_ENTRIES ||
        fc_key_hash(fc_span_str(iri)).b[0] % SAMPLE_ONE_IN == 0) {
        struct fc_error error;
        prepared->err = fc_document_read(document, &prepared->metadata, &error);
        if (prepared->err != FC_OK) {
            prepared->problem = strdup(error.text);
            if (!prepared->problem)
                prepared->err = FC_E_NOMEM;
        }
        return;
    }

    prepared->metadata.key = fc_arena_copy(&prepared->metadata.arena, fc_span_str(iri));
    prepared->metadata.media_type =
        fc_arena_copy(&prepared->metadata.arena, fc_span_str(FC_DCAT_DOCUMENT_TYPE));
    prepared->err = prepared->metadata.key && prepared->metadata.media_type ? FC_OK : FC_E_NOMEM;
}

/* Runs on a worker thread, and returns a struct prepared that travels with the document as its
 * attachment. A new document is parsed here. One whose key is already in the feed is parsed later,
 * and only if it has changed. */
static void *read_ahead(void *ctx, const char *iri, struct fc_span document,
                        const struct fc_dcat_source *source)
{
    const struct fc_harvesting *run = ctx;
    struct fc_hash key_hash = fc_key_hash(fc_span_str(iri));
    struct prepared *prepared = calloc(1, sizeof *prepared);
    if (!prepared)
        return nullptr;
    prepared->source = *source;
    /* Without a cache, the feed was not fully scanned, so it is unknown whether the key is new. */
    if (run->memory && !fc_harvest_keys_have(&run->there, &key_hash))
        read_document(run, prepared, iri, document);
    return prepared;
}

/* Publishes a new or changed document. Its key must be the IRI that the catalogue uses for it. */
static enum fc_err publish_document(struct fc_harvesting *run, const struct fc_compared *compared,
                                    const struct prepared *prepared)
{
    const char *iri = compared->key;
    struct fc_hash key_hash = fc_key_hash(fc_span_str(iri));
    if (prepared->err == FC_E_NOMEM)
        return prepared->err;
    if (prepared->err != FC_OK) {
        report_failure(run, iri, prepared->problem);
        return FC_OK;
    }
    if (strcmp(prepared->metadata.key, iri) != 0) {
        report_failure(run, iri,
                       "its description would be published under a different key than its IRI");
        return FC_OK;
    }

    unsigned effects = 0;
    if (!fc_part_is(fc_span_str(iri)))
        effects = compared->lookup_err == FC_OK ? FC_BATCH_CHANGED : FC_BATCH_FRESH;

    enum fc_err err = FC_OK;
    if (run->harvest->dry_run) {
        run->counts->fresh += effects == FC_BATCH_FRESH;
        run->counts->changed += effects == FC_BATCH_CHANGED;
        run->harvest->publisher->filter_notes.lists_all = true;
        fc_batch_warn(run->batch, iri, &prepared->metadata);
    } else {
        err =
            fc_batch_add_counted(run->batch, iri, compared->document, &prepared->metadata, effects);
    }
    /* Only a document that went through read_ahead has an attachment, and thus a valid `source`. */
    if (err == FC_OK && run->memory && compared->attachment)
        err = fc_harvest_memory_note_publishing(run->memory, &key_hash, &prepared->source);
    if (err != FC_OK)
        return err;
    return fc_harvesting_note(run, &key_hash);
}

static enum fc_err keep_unchanged(struct fc_harvesting *run, const char *iri,
                                  const struct prepared *prepared)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(iri));
    if (!fc_part_is(fc_span_str(iri)))
        run->counts->unchanged++;
    if (run->memory && prepared)
        fc_harvest_memory_note_unchanged(run->memory, &key_hash, &prepared->source);
    return fc_harvesting_note(run, &key_hash);
}

static enum fc_err read_and_publish(void *ctx, const struct fc_compared *compared)
{
    struct fc_harvesting *run = ctx;
    struct prepared *prepared = compared->attachment;
    if (!prepared)
        prepared = calloc(1, sizeof *prepared);
    if (!prepared)
        return FC_E_NOMEM;
    if (!prepared->done)
        read_document(run, prepared, compared->key, compared->document);
    const enum fc_err err = publish_document(run, compared, prepared);
    if (!compared->attachment)
        free_prepared(prepared);
    return err;
}

static enum fc_err on_changed_part(struct fc_harvesting *run, const struct fc_compared *part)
{
    const struct fc_publisher *publisher = run->harvest->publisher;
    bool waits = false;
    enum fc_err err = FC_OK;
    if (publisher->review.holds || publisher->review.confirm) {
        err = fc_batch_wait(run->batch);
        if (err == FC_OK)
            err = fc_waiting_parts_add(&run->waiting, publisher, part, &waits);
    }
    if (err != FC_OK || waits)
        return err;
    return read_and_publish(run, part);
}

/* An entry that is held still belongs to the catalogue, but is not noted in the import cache. */
static enum fc_err on_main_entry(struct fc_harvesting *run, const struct fc_compared *compared)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(compared->key));
    const struct fc_reviewed_offer offer = {compared->key, compared->published, compared->document,
                                            run->harvest->dry_run};
    struct fc_error reason;
    enum fc_err err = FC_OK;
    if (compared->lookup_err == FC_OK && !compared->same)
        err = fc_review_offer(run->harvest->publisher, &offer, &reason);
    if (err == FC_E_DENIED) {
        fc_waiting_parts_drop(&run->waiting);
        report_failure(run, compared->key, reason.text);
        return fc_harvesting_note(run, &key_hash);
    }
    if (err == FC_OK)
        err = fc_waiting_parts_release(&run->waiting, run, read_and_publish);
    if (err != FC_OK)
        return err;
    if (compared->same)
        return keep_unchanged(run, compared->key, compared->attachment);
    return read_and_publish(run, compared);
}

static enum fc_err on_compared(void *ctx, const struct fc_compared *compared)
{
    struct fc_harvesting *run = ctx;
    enum fc_err err;
    if (!fc_part_is(fc_span_str(compared->key)))
        err = on_main_entry(run, compared);
    else if (compared->same)
        err = keep_unchanged(run, compared->key, compared->attachment);
    else
        err = on_changed_part(run, compared);
    if (compared->attachment)
        free_prepared(compared->attachment);
    return err;
}

/* Waits for the sending thread before a look-up, because both use the single connection to the
 * node. */
static enum fc_err await_sent(void *ctx)
{
    const struct fc_harvesting *run = ctx;
    return fc_batch_wait(run->batch);
}

/* Publishes the operations atomically; runs on the sending thread. */
static enum fc_err send_delta(void *ctx, const struct fc_op *ops, uint32_t op_count,
                              const struct fc_content *contents, uint32_t content_count,
                              uint32_t *changed)
{
    const struct fc_harvesting *run = ctx;
    return fc_harvest_memory_send(
        run->memory, run->harvest->publisher,
        &(struct fc_harvest_delta){ops, op_count, contents, content_count}, changed);
}

/* Returns whether this catalogue may publish the document. A key of another catalogue is counted in
 * `elsewhere`, and a key without the required prefix is reported as a failure. For a part,
 * `main_key` is the key of its dataset, which decides who owns it. For other entries, `main_key` is
 * empty. */
static bool admit_document(struct fc_harvesting *run, const char *iri)
{
    struct fc_span key = fc_span_str(iri), main_key = fc_part_whole(key);
    struct fc_hash main_hash = fc_key_hash(main_key.len > 0 ? main_key : key);
    if (fc_harvest_keys_have(run->harvest->others, &main_hash)) {
        if (main_key.len == 0) /* parts are not counted */
            run->counts->elsewhere++;
        return false;
    }
    if (fc_harvesting_has(run->harvest, key))
        return true;
    if (main_key.len == 0)
        report_in_order(run, iri, "does not begin with the specified prefix");
    return false;
}

/* Reports progress, and returns whether the entry may be published. If so, adds its key to
 * `run->given`, the keys that the catalogue has now. */
static bool begin_entry(struct fc_harvesting *run, const char *iri)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(iri));
    if (!fc_part_is(fc_span_str(iri)))
        run->done++;
    fc_report_step(&run->harvest->publisher->reporter, run->done, run->total);
    bool ours = run->err == FC_OK && admit_document(run, iri);
    if (ours && run->err == FC_OK)
        run->err = fc_harvest_keys_add(&run->given, &key_hash);
    return ours && run->err == FC_OK;
}

static enum fc_err on_prepared_document(void *ctx, const char *iri, struct fc_span document,
                                        void *attachment)
{
    struct fc_harvesting *run = ctx;
    if (begin_entry(run, iri))
        return fc_compare_add(run->compare, iri, document, attachment);
    if (attachment)
        free_prepared(attachment);
    return run->err;
}

/* Receives a document that has no attachment from read_ahead, such as a part. */
static enum fc_err on_document(void *ctx, const char *iri, struct fc_span document)
{
    return on_prepared_document(ctx, iri, document, nullptr);
}

static bool is_cached(void *ctx, const char *iri, struct fc_dcat_source *source)
{
    const struct fc_harvesting *run = ctx;
    struct fc_hash key_hash = fc_key_hash(fc_span_str(iri));
    return run->memory && fc_harvest_memory_is_current(run->memory, &key_hash, source);
}

static enum fc_err on_cached_document(void *ctx, const char *iri)
{
    struct fc_harvesting *run = ctx;
    if (!begin_entry(run, iri))
        return run->err;
    return keep_unchanged(run, iri, nullptr);
}

static void report_undescribed(void *ctx, const char *iri)
{
    struct fc_harvesting *run = ctx;
    if (fc_harvesting_has(run->harvest, fc_span_str(iri)))
        report_failure(run, iri, "is listed in the catalogue but not described");
}

enum fc_err fc_harvest_end_batch(struct fc_batch *batch, enum fc_err err,
                                 struct fc_harvest_counts *counts)
{
    if (!batch)
        return err;
    err = fc_batch_end(batch, err);
    counts->fresh += fc_batch_counts(batch).fresh;
    counts->changed += fc_batch_counts(batch).changed;
    return err;
}

/* Connects the stages that the top of this file describes, and runs the whole catalogue through
 * them. */
enum fc_err fc_harvesting_put(struct fc_harvesting *run)
{
    struct fc_batch_config config = {.ops_max = run->harvest->publisher->ops_max,
                                     .ahead = true,
                                     .publisher = run->harvest->publisher,
                                     .ctx = run,
                                     .send = send_delta,
                                     .fault = on_rejected};
    const bool restricted = run->harvest->publisher->audience.group != nullptr;
    const struct fc_dcat_split split = {.ctx = run,
                                        .each = on_document,
                                        .fault = report_in_order,
                                        .ahead = read_ahead,
                                        .each_with = on_prepared_document,
                                        .forget = free_prepared,
                                        .is_known = restricted ? nullptr : is_cached,
                                        .each_known = on_cached_document,
                                        .bytes_max =
                                            restricted ? FC_RESTRICTED_DOCUMENT_BYTES_MAX : 0};
    const struct fc_compare_plan plan = {.publisher = run->harvest->publisher,
                                         .feed_keys = run->harvest->part ? nullptr : &run->there,
                                         .ctx = run,
                                         .before_lookup = await_sent,
                                         .each = on_compared,
                                         .free_attachment = free_prepared};

    enum fc_err err = fc_batch_create(&config, &run->batch);
    if (err == FC_OK)
        err = fc_compare_create(&plan, &run->compare);
    if (err == FC_OK)
        err = fc_dcat_split(run->rdf, &split);
    if (err == FC_OK)
        err = run->err;
    if (err == FC_OK)
        err = fc_compare_flush(run->compare);
    err = fc_harvest_end_batch(run->batch, err, run->counts);
    if (err == FC_OK && !run->harvest->part)
        err = fc_dcat_listed_each_undescribed(run->rdf, report_undescribed, run);
    fc_waiting_parts_drop(&run->waiting);
    fc_compare_destroy(run->compare);
    fc_batch_destroy(run->batch);
    return err;
}
