/* The pipeline of an import. fc_dcat_split turns the graph into one document per entry, and divides
 * a large dataset into a main entry and parts. Each document then passes these stages:
 *
 * 1. is_cached: if the import cache (`run->memory`) knows its statements, it is not even built.
 * 2. read_ahead: a worker thread parses it if its key is not in the feed (`run->there`).
 * 3. on_prepared_document: in order again, it is queued for comparison with the feed.
 * 4. on_compared: if it is new or changed, it joins the batch, which reviews it.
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
#include "store/util/sorted.h"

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

    enum fc_err err;
    if (compared->lookup_err == FC_E_MISSING && run->memory &&
        !fc_harvest_keys_have(&run->there, &key_hash))
        err = fc_batch_add_absent(run->batch, iri, compared->document, &prepared->metadata);
    else
        err = fc_batch_add_read(run->batch, iri, compared->document, &prepared->metadata);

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

static enum fc_err on_compared(void *ctx, const struct fc_compared *compared)
{
    struct fc_harvesting *run = ctx;
    const enum fc_err err = compared->same
                                ? keep_unchanged(run, compared->key, compared->attachment)
                                : read_and_publish(run, compared);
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

static bool is_gone(void *ctx, const char *key)
{
    const struct fc_harvesting *run = ctx;
    if (run->harvest->mine) /* a source may have lost its keys, and then all entries count */
        return !fc_dcat_has(run->rdf, key);
    return bsearch((const void *)&key, (const void *)run->gone.list, run->gone.count,
                   sizeof *run->gone.list, fc_compare_strings) != nullptr;
}

static enum fc_err begin_batch(struct fc_harvesting *run)
{
    const struct fc_harvest *harvest = run->harvest;
    const struct fc_batch_config config = {
        .ahead = true,
        .ctx = run,
        .send = send_delta,
        .fault = on_rejected,
        .review = {.lacks = is_gone,
                   .lacks_ctx = run,
                   .lacks_nothing = !harvest->mine && run->gone.count == 0}};
    harvest->publisher->filter_notes.lists_all |= harvest->dry_run;
    const enum fc_err err = fc_harvest_begin_batch(harvest, config, &run->batch);
    if (err != FC_OK || harvest->keep)
        return err;
    return fc_harvest_plan_deletions(harvest, run->batch, &run->gone, run->counts);
}

/* Connects the stages that the top of this file describes, and runs the whole catalogue through
 * them. */
enum fc_err fc_harvesting_put(struct fc_harvesting *run)
{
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

    enum fc_err err = begin_batch(run);
    if (err == FC_OK)
        err = fc_compare_create(&plan, &run->compare);
    if (err == FC_OK)
        err = fc_dcat_split(run->rdf, &split);
    if (err == FC_OK)
        err = run->err;
    if (err == FC_OK)
        err = fc_compare_flush(run->compare);
    if (err == FC_OK)
        err = fc_batch_wait(run->batch);
    if (err == FC_OK && !run->harvest->part)
        err = fc_dcat_listed_each_undescribed(run->rdf, report_undescribed, run);
    err = fc_harvest_end_batch(run->harvest, run->batch, err, run->counts);
    fc_compare_destroy(run->compare);
    fc_batch_destroy(run->batch);
    return err;
}
