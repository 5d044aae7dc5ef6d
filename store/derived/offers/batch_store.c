/* Stores the results of a batch of jobs (batch.h). A job concerns one entry, and has up to four
 * results:
 *
 * - the supplement, which holds the statements that the entry takes from entries that it links;
 * - the entry's attestations, and the periods in which they are valid, which searches use;
 * - the evidence (labels, status lists or a register row) that the entry carries;
 * - the watch list, which names everything that these results depend on.
 *
 * The rows are keyed by the entry's document number in the search index. If the supplement has
 * changed (`job->reassembled`), the entry is indexed again under a new number, and its rows move
 * there. `job->reattested` means that the attestations have changed. */
#include "store/derived/offers/batch.h"
#include "store/derived/offers/evidence.h"
#include "store/derived/offers/kept_lists.h"
#include "store/derived/offers/tables/periods.h"
#include "store/derived/offers/tables/withdrawn_claims.h"
#include "store/index/postings/supplements.h"

enum {
    RESERVED_BYTES = 64 * 1024 * 1024, /* free space to secure in the store before writing */
    BULK_MIN = 48,                     /* reassembled entries that are worth indexing together */
    CHANGE_ROWS_KEPT = 4096,           /* batches that the log of changed offers remembers */
};

struct writer {
    struct fc_offer_batch *batch;
    struct fc_replica *replica;
    struct fc_page_writer pages; /* collects the changes to periods and watch lists */
    struct fc_arena arena;
    /* `changed_docs` is an array of uint32_t: the documents for the log of changed offers. */
    struct fc_buf scratch, content, changed_docs;
    /* `in_bulk` is set if the batch indexes at least BULK_MIN entries again. `evidence_changed` is
     * set once a job with changed evidence has been written. */
    bool in_bulk, evidence_changed;
};

/* Reads the entry, and decompresses its document into `writer->content`. */
static enum fc_err read_entry(struct writer *writer, const struct fc_index_doc *location,
                              struct fc_entry *entry)
{
    struct fc_txn *txn = writer->replica->txn;
    struct fc_codec *codec;
    struct fc_span frame;
    fc_buf_clear(&writer->scratch);
    fc_buf_clear(&writer->content);
    enum fc_err err =
        fc_entry_get(txn, location->generation, &location->key_hash, &writer->scratch, entry);
    if (err == FC_OK)
        err = fc_entry_frame(txn, location->generation, entry, &frame);
    if (err == FC_OK)
        err = fc_replica_codec(writer->replica, &codec);
    if (err == FC_OK)
        err = fc_content_unpack(codec, frame, (size_t)entry->size, &writer->content);
    return err == FC_OK || err == FC_E_NOMEM ? err : FC_E_CORRUPT;
}

/* Indexes the entry again with its new supplement, and sets `*doc` to its new number. Does nothing
 * if the entry has changed or gone since the job ran, or its generation is no longer the feed's
 * current copy (HELD). */
static enum fc_err reindex_entry(struct writer *writer, const struct fc_offer_job *job,
                                 uint32_t *doc)
{
    struct fc_index *index = writer->replica->index;
    struct fc_index_doc location;
    struct fc_index_generation feed;
    struct fc_entry entry;
    struct fc_span before;
    enum fc_err err = fc_index_doc_get(index->txn, job->doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(index->txn, location.generation, &feed);
    if (err != FC_OK || feed.state != FC_GENERATION_HELD)
        return err == FC_E_MISSING ? FC_OK : err;

    err = fc_supplement_get(index->txn, location.generation, &location.key_hash, &before);
    /* The old supplement quotes other entries, whose text may have to be erased from the disk.
     * Replacing it therefore counts as a removal. */
    if (before.len > 0)
        writer->replica->removals.count++;
    if (err == FC_OK)
        err = read_entry(writer, &location, &entry);
    /* Announcing this many changes makes the index buffer them and write them together. */
    if (err == FC_OK && writer->in_bulk)
        err = fc_index_changes_begin(index, location.generation, FC_INDEX_CHANGES_MIN);
    if (err != FC_OK)
        return err;
    return fc_index_put_assembled(index, location.generation, &entry, fc_buf_span(&writer->content),
                                  fc_buf_span(&job->supplement), doc);
}

/* Adds the periods of the packed attestations to a document or, if `remove` is set, deletes
 * them. */
static enum fc_err write_periods(struct writer *writer, uint32_t doc, struct fc_span packed,
                                 bool remove)
{
    struct fc_attestations attestations;
    fc_arena_clear(&writer->arena);
    const enum fc_err err = fc_attestations_unpack(packed, &writer->arena, &attestations);
    fc_periods_write(&writer->pages, doc, attestations, remove);
    return err == FC_E_FORMAT ? FC_E_CORRUPT : err;
}

/* Replaces the attestations of `job->doc` with the new ones, under the number `doc`. */
static enum fc_err write_attestations(struct writer *writer, const struct fc_offer_job *job,
                                      uint32_t doc)
{
    struct fc_index *index = writer->replica->index;
    const struct fc_index_key key = fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, job->doc);
    const struct fc_span packed = fc_buf_span(&job->attestations);
    struct fc_span before;
    enum fc_err err = fc_offer_row_get(index->txn, key, &before);
    /* The old attestations quote other entries, so their text may have to be erased too. */
    if (before.len > 0 && job->reattested)
        writer->replica->removals.count++;
    if (err == FC_OK)
        err = write_periods(writer, job->doc, before, true); /* delete the old ones */
    if (err == FC_OK)
        err = write_periods(writer, doc, packed, false); /* add the new ones */
    /* A document's claims never change under one number, so these change only here. */
    if (before.len > 0)
        fc_withdrawn_claims_write(&writer->pages, job->doc, (struct fc_span){});
    if (job->withdrawn_claims.len > 0)
        fc_withdrawn_claims_write(&writer->pages, doc, fc_buf_span(&job->withdrawn_claims));
    if (err == FC_OK && doc != job->doc)
        err = fc_index_row_del(index, &key);
    if (err != FC_OK)
        return err;
    return fc_offer_row_put(index, fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, doc), packed);
}

/* Replaces the evidence rows of `job->doc` with the new ones, under the number `doc`. The CARRIED
 * row lists the old ones. It is copied first, because writing invalidates borrowed rows. */
static enum fc_err write_evidence(struct writer *writer, const struct fc_offer_job *job,
                                  uint32_t doc)
{
    struct fc_index *index = writer->replica->index;
    const struct fc_index_key key = fc_offer_key_numbered(FC_OFFER_ROW_CARRIED, job->doc);
    const struct fc_span list = fc_buf_span(&job->evidence);
    struct fc_span before;
    enum fc_err err = fc_offer_row_get(index->txn, key, &before);
    fc_buf_clear(&writer->scratch);
    fc_buf_append(&writer->scratch, before.data, before.len);
    if (err == FC_OK)
        err = fc_buf_check(&writer->scratch);
    if (err == FC_OK)
        err = fc_evidence_write(index, job->doc, fc_buf_span(&writer->scratch), true);
    if (err == FC_OK)
        err = fc_index_row_del(index, &key);

    if (err == FC_OK)
        err = fc_evidence_write(index, doc, list, false);
    if (err == FC_OK)
        err = fc_kept_lists_write(writer->replica, fc_buf_span(&job->kept_lists));
    if (err != FC_OK)
        return err;
    return fc_offer_row_put(index, fc_offer_key_numbered(FC_OFFER_ROW_CARRIED, doc), list);
}

/* Records a finished job in the sets of documents that track the work. `doc` is the document's
 * number from now on. An empty watch list means that the document is gone or hidden, so it leaves
 * the set of those with stored results (TRACKED).
 *
 * Also adds the document to the log of changed offers if its results changed, unless it is gone or
 * is new (FRESH). */
static void update_sets(struct writer *writer, const struct fc_offer_job *job, uint32_t doc)
{
    struct fc_docs *const *sets = writer->batch->after.of;
    const bool is_reportable = (job->reassembled || job->reattested) && job->watched.len > 0 &&
                               !fc_docs_has(sets[FC_OFFERS_FRESH], job->doc);
    if (is_reportable)
        fc_buf_append(&writer->changed_docs, &doc, sizeof doc);
    fc_docs_remove(sets[FC_OFFERS_FRESH], job->doc);
    if (job->watched.len > 0)
        fc_docs_add(sets[FC_OFFERS_TRACKED], job->doc);
    else
        fc_docs_remove(sets[FC_OFFERS_TRACKED], job->doc);

    /* A renumbered document takes its old number's place in every set. */
    for (unsigned set = 0; doc != job->doc && set < FC_OFFER_SETS; set++) {
        if (fc_docs_has(sets[set], job->doc))
            fc_docs_add(sets[set], doc);
        fc_docs_remove(sets[set], job->doc);
    }
}

static enum fc_err write_job(struct writer *writer, const struct fc_offer_job *job)
{
    const struct fc_page_table watched = fc_offer_watched_table();
    uint32_t doc = job->doc;
    enum fc_err err = job->reassembled ? reindex_entry(writer, job, &doc) : FC_OK;
    const bool moved = doc != job->doc;
    if (err == FC_OK && (job->reattested || moved))
        err = write_attestations(writer, job, doc);
    if (err == FC_OK && (job->evidence_changed || (moved && job->evidence.len > 0)))
        err = write_evidence(writer, job, doc);
    writer->evidence_changed |= job->evidence_changed;
    /* An empty value deletes the watch list under the old number. */
    if (moved)
        fc_page_writer_add(&writer->pages, &watched, job->doc, (struct fc_span){});
    fc_page_writer_add(&writer->pages, &watched, doc, fc_buf_span(&job->watched));
    fc_watch_filters_drop(&writer->batch->watch_filters, doc);
    update_sets(writer, job, doc);
    return err;
}

/* Updates the counters, and logs the changed documents for fc_offer_read_changes. */
static enum fc_err write_counters(struct writer *writer)
{
    struct fc_index *index = writer->replica->index;
    struct fc_offer_counters counters;
    enum fc_err err = fc_offer_counters_get(index->txn, &counters);
    if (err == FC_OK)
        err = fc_buf_check(&writer->changed_docs);
    if (err != FC_OK || writer->batch->count == 0)
        return err;

    /* If the commit fails, the two numbers differ, and the next batch drops all filters. */
    counters.batches++;
    writer->batch->watch_filters.batches++;
    if (writer->evidence_changed)
        counters.evidence++;
    if (writer->changed_docs.len > 0) {
        const uint32_t serial = ++counters.changes;
        const struct fc_index_key oldest =
            fc_offer_key_numbered(FC_OFFER_ROW_CHANGES, serial - CHANGE_ROWS_KEPT);
        err = fc_offer_row_put(index, fc_offer_key_numbered(FC_OFFER_ROW_CHANGES, serial),
                               fc_buf_span(&writer->changed_docs));
        if (err == FC_OK)
            err = fc_index_row_del(index, &oldest);
    }
    if (err != FC_OK)
        return err;
    return fc_offer_counters_put(index, &counters);
}

static enum fc_err write_batch(struct writer *writer)
{
    struct fc_offer_batch *batch = writer->batch;
    struct fc_index *index = writer->replica->index;
    size_t reassembled = 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < batch->count; i++)
        if (batch->jobs[i].reassembled)
            reassembled++;
    writer->in_bulk = reassembled >= BULK_MIN;

    for (size_t i = 0; i < batch->count && err == FC_OK; i++)
        err = write_job(writer, &batch->jobs[i]);
    if (err == FC_OK)
        err = fc_index_changes_write(index);
    if (err == FC_OK)
        err = fc_page_writer_flush(&writer->pages, index);
    if (err == FC_OK)
        err = fc_offer_sets_write(index, &batch->before, &batch->after);
    if (err == FC_OK && batch->facts_changed)
        err = fc_offer_row_put(index, fc_offer_key(FC_OFFER_ROW_FACTS), fc_buf_span(&batch->facts));
    if (err != FC_OK)
        return err;
    return write_counters(writer);
}

enum fc_err fc_offer_batch_store(struct fc_offer_batch *batch, struct fc_replica *replica)
{
    struct writer writer = {.batch = batch, .replica = replica};
    struct fc_offer_mark mark;
    if (!batch->needs_storing)
        return FC_OK;
    batch->needs_storing = false;
    /* A rebuilt index numbers its documents differently, so the results are discarded. */
    if (!fc_offer_mark(replica, &mark) || mark.epoch != batch->epoch) {
        batch->more = true;
        batch->settled = false;
        return FC_OK;
    }

    enum fc_err err =
        fc_kv_reserve(replica->kv, batch->count > 0 ? RESERVED_BYTES : RESERVED_BYTES / 16);
    if (err == FC_OK)
        err = fc_replica_begin(replica);
    if (err != FC_OK)
        return err;
    err = write_batch(&writer);
    if (err == FC_OK)
        err = fc_replica_commit(replica);
    else
        fc_replica_abort(replica);
    if (writer.evidence_changed)
        replica->evidence_changes++;

    fc_page_writer_finish(&writer.pages);
    fc_arena_finish(&writer.arena);
    fc_buf_finish(&writer.scratch);
    fc_buf_finish(&writer.content);
    fc_buf_finish(&writer.changed_docs);
    return err;
}

enum fc_err fc_offers_catch_up(struct fc_replica *replica, const struct fc_issuer_checks *checks)
{
    struct fc_offer_batch batch = {.more = true};
    enum fc_err err = FC_OK;
    while (err == FC_OK && batch.more) {
        err = fc_offer_batch_compute(&batch, replica, checks, nullptr, nullptr);
        if (err == FC_OK)
            err = fc_offer_batch_store(&batch, replica);
        if (err == FC_E_MAP_FULL) { /* the store has grown, so try again */
            batch.more = true;
            err = FC_OK;
        }
    }
    fc_offer_batch_finish(&batch);
    return err;
}
