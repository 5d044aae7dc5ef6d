#include "node/ingest/harvesters/signed_documents.h"

#include <stdlib.h>

#include "node/formats/input/documents.h"
#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/existing_entries.h"

enum fc_err fc_signed_add(struct fc_catalogue *catalogue, const char *place, struct fc_span bytes)
{
    struct fc_document document = {0};
    struct fc_error fault = {0};
    struct fc_buf hold = {0};
    struct fc_span one;
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = fc_documents_single(bytes, &hold, &one, &fault);
    if (err == FC_OK)
        err = fc_document_identify(one, &document, &fault);
    if (err == FC_OK)
        err = fc_newest_put(catalogue->rdf, document.key, one);
    if (err == FC_E_JSON || err == FC_E_SUBJECT || err == FC_E_FORMAT ||
        (err == FC_E_BOUND && fault.text[0])) {
        const char *why = fault.text[0] ? fault.text : fc_err_text(err);
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(place),
                                     fc_span_str(why));
        err = FC_OK;
    }
    fc_document_finish(&document);
    fc_buf_finish(&hold);
    return err;
}

/* -- publishing -------------------------------------------------------------------------------- */

struct running {
    const struct fc_harvest *harvest;
    struct fc_harvest_counts *counts;
    struct fc_harvest_keys given; /* the source's current keys */
    struct fc_batch *batch;
    uint64_t done;
};

static enum fc_err note_given(void *ctx, const char *key, struct fc_span bytes)
{
    struct running *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    (void)bytes;
    return fc_harvest_keys_add(&run->given, &key_hash);
}

static enum fc_err look_at(void *ctx, const struct fc_message_entry *entry)
{
    struct running *run = ctx;
    const struct fc_hash *key_hash = &entry->entry.key_hash;
    if (!fc_harvest_keys_have(run->harvest->mine, key_hash))
        return FC_OK;
    run->counts->held++;
    if (fc_harvest_keys_have(&run->given, key_hash))
        return FC_OK;
    run->counts->gone++;
    return fc_harvest_keys_add(run->harvest->absent, key_hash);
}

/* The document was counted when it entered the batch, but was not published. */
static void tell(void *ctx, const char *key, const char *text)
{
    struct running *run = ctx;
    const struct fc_publisher *publisher = run->harvest->publisher;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf held = {0};
    run->harvest->fault(run->harvest->ctx, key, text); /* before the client reuses `text` */
    run->counts->failed++;
    bool known = fc_held_content(publisher, &key_hash, &held) != FC_E_MISSING;
    known ? run->counts->changed-- : run->counts->fresh--;
    fc_buf_finish(&held);
}

static enum fc_err put(void *ctx, const char *key, struct fc_span bytes)
{
    struct running *run = ctx;
    const struct fc_harvest *harvest = run->harvest;
    const struct fc_publisher *publisher = harvest->publisher;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct fc_buf held = {0};
    fc_report_step(&publisher->reporter, ++run->done, run->given.count);
    if (fc_harvest_keys_have(harvest->others, &key_hash)) {
        run->counts->elsewhere++;
        return FC_OK;
    }
    enum fc_err err = fc_held_content(publisher, &key_hash, &held);
    bool known = err == FC_OK, same = known && fc_span_eq(fc_buf_span(&held), bytes);
    fc_buf_finish(&held);
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_WITHHELD)
        return err;
    *(same ? &run->counts->unchanged : known ? &run->counts->changed : &run->counts->fresh) += 1;
    if (harvest->dry_run && known && !same)
        fc_label_warnings_preview(harvest->publisher, key, bytes);
    err = same || harvest->dry_run ? FC_OK : fc_batch_add(run->batch, key, bytes);
    return err == FC_OK && harvest->now ? fc_harvest_keys_add(harvest->now, &key_hash) : err;
}

static enum fc_err put_all(struct running *run, const struct fc_rdf *rdf)
{
    const struct fc_batch_config config = {.ops_max = run->harvest->publisher->ops_max,
                                           .publisher = run->harvest->publisher,
                                           .ctx = run,
                                           .fault = tell};
    enum fc_err err = fc_batch_create(&config, &run->batch);
    if (err == FC_OK)
        err = fc_newest_each(rdf, run, put);
    if (err == FC_OK)
        err = fc_batch_flush(run->batch);
    fc_batch_destroy(run->batch);
    return err;
}

/* Absent entries belong to this source until they are deleted. */
static enum fc_err note_kept(struct running *run)
{
    const struct fc_harvest *harvest = run->harvest;
    enum fc_err err = FC_OK;
    for (size_t i = 0; harvest->now && i < harvest->mine->count && err == FC_OK; i++)
        err = fc_harvest_keys_add(harvest->now, &harvest->mine->list[i]);
    if (harvest->now)
        fc_harvest_keys_sort(harvest->now);
    return err;
}

enum fc_err fc_signed_run(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                          struct fc_harvest_counts *counts)
{
    struct running run = {.harvest = harvest, .counts = counts};
    const struct fc_publisher *publisher = harvest->publisher;
    *counts = (struct fc_harvest_counts){0};
    enum fc_err err = fc_newest_each(rdf, &run, note_given);
    fc_harvest_keys_sort(&run.given);
    if (err == FC_OK)
        err = fc_held_entries(publisher, look_at, &run);
    if (err == FC_E_MISSING) /* nothing was published yet */
        err = FC_OK;
    fc_harvest_keys_sort(harvest->absent);
    if (err == FC_OK)
        err = put_all(&run, rdf);
    if (err == FC_OK)
        err = note_kept(&run);
    free(run.given.list);
    return err;
}
