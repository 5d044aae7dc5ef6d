#include "node/ingest/harvesters/signed_documents.h"

#include <stdlib.h>

#include "node/formats/input/documents.h"
#include "node/formats/sheet/sheet.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/import/compare.h"
#include "node/ingest/publish/existing_entries.h"

enum fc_err fc_signed_documents_add(struct fc_catalogue *catalogue, const char *place,
                                    const char *record_id, struct fc_span bytes)
{
    struct fc_document document = {};
    struct fc_error error = {};
    struct fc_buf storage = {};
    struct fc_span content;
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = fc_documents_single(bytes, &storage, &content, &error);
    if (err == FC_OK)
        err = fc_document_identify(content, &document, &error);
    if (err == FC_OK)
        err = fc_newest_put(catalogue->rdf, document.key, content);
    if (err == FC_OK && record_id)
        fc_inventory_record(&catalogue->inventory, record_id, document.key);
    /* An invalid document is only reported. FC_E_BOUND is the document's fault if it comes with a
     * message. */
    if (err == FC_E_JSON || err == FC_E_SUBJECT || err == FC_E_FORMAT ||
        (err == FC_E_BOUND && error.text[0])) {
        const char *why = error.text[0] ? error.text : fc_err_text(err);
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(place),
                                     fc_span_str(why));
        err = FC_OK;
    }
    fc_document_finish(&document);
    fc_buf_finish(&storage);
    return err;
}

/* -- publishing -------------------------------------------------------------------------------- */

/* In `harvest`, `mine` and `now` are the source's keys before and after this run, and `others` are
 * the keys that it must leave alone. */
struct publish_run {
    const struct fc_harvest *harvest;
    struct fc_harvest_counts *counts;
    struct fc_harvest_keys listed; /* the source's current keys */
    struct fc_batch *batch;        /* collects the documents and signs them as deltas */
    struct fc_feed_comparison *compare;
    uint64_t done; /* documents handled, for the progress display */
};

static enum fc_err collect_key(void *ctx, const char *key, struct fc_span bytes)
{
    struct publish_run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    (void)bytes;
    return fc_harvest_keys_add(&run->listed, &key_hash);
}

/* Called for each entry of the feed. An entry of this source is counted in `earlier`. If the source
 * no longer lists the entry, it is also counted in `gone` and added to `harvest->absent`. */
static enum fc_err check_feed_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct publish_run *run = ctx;
    const struct fc_hash *key_hash = &entry->entry.key_hash;
    if (!fc_harvest_keys_have(run->harvest->mine, key_hash))
        return FC_OK;
    run->counts->earlier++;
    if (fc_harvest_keys_have(&run->listed, key_hash))
        return FC_OK;
    run->counts->gone++;
    return fc_harvest_keys_add(run->harvest->absent, key_hash);
}

/* Called for a document that the batch could not publish. */
static void on_rejected(void *ctx, const char *key, const char *text)
{
    struct publish_run *run = ctx;
    run->harvest->fault(run->harvest->ctx, key, text);
    run->counts->failed++;
}

/* A document that was made from a row has been checked already. */
static enum fc_err add_to_batch(struct fc_batch *batch, const char *key, struct fc_span bytes)
{
    struct fc_document document;
    if (!fc_sheet_listed_document(bytes) ||
        fc_document_identify(bytes, &document, nullptr) != FC_OK)
        return fc_batch_add(batch, key, bytes);
    const enum fc_err err = fc_batch_add_read(
        batch, key, bytes,
        &(struct fc_document){.key = document.key, .media_type = document.media_type});
    fc_document_finish(&document);
    return err;
}

static enum fc_err on_compared(void *ctx, const struct fc_compared *compared)
{
    struct publish_run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(compared->key));
    run->counts->unchanged += compared->same;
    const enum fc_err err = compared->same
                                ? fc_plan_keep(fc_batch_plan(run->batch), &key_hash)
                                : add_to_batch(run->batch, compared->key, compared->document);
    if (err != FC_OK || !run->harvest->now)
        return err;
    return fc_harvest_keys_add(run->harvest->now, &key_hash);
}

static enum fc_err compare_document(void *ctx, const char *key, struct fc_span bytes)
{
    struct publish_run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    fc_report_step(&run->harvest->publisher->reporter, ++run->done, run->listed.count);
    if (!fc_harvest_keys_have(run->harvest->others, &key_hash))
        return fc_compare_add(run->compare, key, bytes, nullptr);
    run->counts->elsewhere++;
    return fc_plan_keep(fc_batch_plan(run->batch), &key_hash);
}

static enum fc_err publish_all(struct publish_run *run, const struct fc_rdf *rdf,
                               const struct fc_harvest_names *gone)
{
    const struct fc_harvest *harvest = run->harvest;
    const struct fc_compare_plan comparison = {
        .publisher = harvest->publisher, .ctx = run, .each = on_compared};
    enum fc_err err = fc_harvest_begin_batch(
        harvest, (struct fc_batch_config){.ctx = run, .fault = on_rejected}, &run->batch);
    if (err == FC_OK)
        err = fc_harvest_plan_deletions(harvest, run->batch, gone, run->counts);
    if (err == FC_OK)
        err = fc_compare_create(&comparison, &run->compare);
    if (err == FC_OK)
        err = fc_newest_each(rdf, run, compare_document);
    if (err == FC_OK)
        err = fc_compare_flush(run->compare);
    err = fc_harvest_end_batch(harvest, run->batch, err, run->counts);
    fc_compare_destroy(run->compare);
    fc_batch_destroy(run->batch);
    return err;
}

enum fc_err fc_signed_documents_import(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                       const struct fc_harvest_names *gone,
                                       struct fc_harvest_counts *counts)
{
    return publish_all(&(struct publish_run){.harvest = harvest, .counts = counts}, rdf, gone);
}

/* Adds the source's earlier keys to its new key list. An entry that it no longer lists still
 * belongs to it until the entry is deleted. */
static enum fc_err keep_earlier_keys(struct publish_run *run)
{
    const struct fc_harvest *harvest = run->harvest;
    enum fc_err err = FC_OK;
    for (size_t i = 0; harvest->now && i < harvest->mine->count && err == FC_OK; i++)
        err = fc_harvest_keys_add(harvest->now, &harvest->mine->list[i]);
    if (harvest->now)
        fc_harvest_keys_sort(harvest->now);
    return err;
}

enum fc_err fc_signed_documents_publish(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                        struct fc_harvest_counts *counts)
{
    struct publish_run run = {.harvest = harvest, .counts = counts};
    const struct fc_publisher *publisher = harvest->publisher;
    *counts = (struct fc_harvest_counts){};
    enum fc_err err = fc_newest_each(rdf, &run, collect_key);
    fc_harvest_keys_sort(&run.listed);
    if (err == FC_OK)
        err = fc_held_entries(publisher, check_feed_entry, &run);
    if (err == FC_E_MISSING) /* nothing was published yet */
        err = FC_OK;
    fc_harvest_keys_sort(harvest->absent);
    if (err == FC_OK)
        err = publish_all(&run, rdf, &(struct fc_harvest_names){});
    if (err == FC_OK)
        err = keep_earlier_keys(&run);
    free(run.listed.list);
    return err;
}
