/* Attestations are stored in the search index, in one row for each offer, under its document number
 * (`doc`). The scan reads them through a snapshot of the replica and its index (struct
 * fc_offer_run), whose first layer is the scanned replica.
 *
 * `scan->participants` points to the current participant. `scan->position` is 0 until that
 * participant itself has been reported. After that, it is 1 more than the document number at which
 * to resume. */
#include "store/derived/offers/attested_scan.h"

#include "store/derived/offers/attest.h"
#include "store/derived/offers/batch.h"
#include "store/derived/offers/standing.h"

struct slice {
    struct fc_attested_scan *scan;
    struct fc_offer_run run;
    struct fc_arena arena;
    struct fc_kv_cursor *cursor;
};

enum fc_err fc_attested_item_key(const struct fc_attested_item *scanned, const char **key)
{
    struct fc_stored_entry stored = {.key = ""};
    enum fc_err err = FC_OK;
    if (scanned->is_offer)
        /* 0: no content */
        err = fc_layer_read(scanned->layer, scanned->doc, 0, scanned->arena, &stored);
    *key = stored.key;
    return err;
}

static enum fc_err report_item(struct slice *slice, struct fc_attested_item scanned,
                               struct fc_span packed)
{
    scanned.participant = slice->scan->participants;
    scanned.layer = slice->run.layers;
    scanned.arena = &slice->arena;
    fc_arena_clear(&slice->arena);
    enum fc_err err = fc_attestations_unpack(packed, &slice->arena, &scanned.attestations);
    /* The cast removes const from what has just been unpacked. */
    struct fc_attestation *items = (struct fc_attestation *)(uintptr_t)scanned.attestations.items;
    for (uint32_t i = 0; i < scanned.attestations.count && err == FC_OK; i++)
        err = fc_standing_apply(fc_offer_run_public_layer(&slice->run)->replica, &slice->arena,
                                &items[i]);
    if (err != FC_OK)
        return err == FC_E_FORMAT ? FC_E_CORRUPT : err;
    return slice->scan->each(slice->scan->ctx, &scanned);
}

static enum fc_err visit_participant(struct slice *slice)
{
    struct fc_buf packed = {};
    enum fc_err err = fc_attest_holder(&slice->run, slice->scan->participants, &packed);
    slice->scan->position = 1;
    if (err == FC_OK)
        err =
            report_item(slice, (struct fc_attested_item){.is_active = true}, fc_buf_span(&packed));
    fc_buf_finish(&packed);
    return err;
}

/* Advances `*doc` to the first document at or after it that has attestations, or to UINT32_MAX if
 * none has. */
static enum fc_err seek_row(struct fc_kv_cursor *cursor, uint32_t *doc, struct fc_span *row)
{
    const struct fc_index_key from = fc_offer_key_numbered(FC_OFFER_ROW_ATTESTATIONS, *doc);
    const size_t prefix_len = from.len - sizeof *doc;
    struct fc_span key;
    const enum fc_err err = fc_kv_seek(cursor, fc_index_span(&from), &key, row);
    *doc = UINT32_MAX;
    if (err == FC_OK && key.len == from.len && fc_span_begins(key, fc_span(from.b, prefix_len)))
        *doc = fc_get_be32(key.data + prefix_len);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Reports each document in `docs` that has attestations, from the scan's position on. The documents
 * and the attestation rows are both ordered by number, so they are walked side by side. `attested`
 * is the number of the next document that has a row, and the documents below it are skipped without
 * a lookup. */
static enum fc_err visit_offers(struct slice *slice, const struct fc_docs *docs)
{
    struct fc_attested_scan *scan = slice->scan;
    uint32_t attested = scan->position - 1;
    struct fc_span row = {};
    enum fc_err err = seek_row(slice->cursor, &attested, &row);
    for (struct fc_doc_walk walk = {.docs = docs}; err == FC_OK && fc_doc_walk_next(&walk);) {
        if (attested < walk.doc) {
            attested = walk.doc;
            err = seek_row(slice->cursor, &attested, &row);
        }
        if (attested != walk.doc)
            continue;
        const bool is_active = fc_docs_has(slice->run.layers->active, walk.doc);
        scan->position = walk.doc + 2; /* resume at document `walk.doc` + 1 */
        err = report_item(
            slice,
            (struct fc_attested_item){.is_offer = true, .is_active = is_active, .doc = walk.doc},
            row);
    }
    return err;
}

static enum fc_err visit_feed(struct slice *slice)
{
    struct fc_attested_scan *scan = slice->scan;
    struct fc_docs *docs = nullptr;
    uint32_t generation = 0;
    enum fc_err err = scan->position == 0 ? visit_participant(slice) : FC_OK;
    if (err == FC_OK)
        err = fc_layer_generation(slice->run.layers, scan->participants, &generation);
    if (err == FC_OK)
        err = fc_layer_feed_docs(slice->run.layers, generation, &docs);
    if (err == FC_OK)
        err = visit_offers(slice, docs);
    fc_docs_destroy(docs);
    if (err == FC_OK) {
        scan->participants++;
        scan->count--;
        scan->position = 0;
    }
    return err;
}

enum fc_err fc_attested_scan_run(struct fc_attested_scan *scan, struct fc_replica *replica)
{
    struct slice slice = {.scan = scan};
    bool needed;
    enum fc_err err = fc_attested_scan_is_needed(replica, &needed);
    if (err == FC_OK && !needed)
        scan->count = 0;
    if (err != FC_OK || scan->count == 0)
        return err;

    err = fc_offer_run_open(&slice.run, replica, nullptr);
    if (err == FC_OK)
        err = fc_kv_cursor_open(slice.run.layers->txn, FC_TABLE_INDEX, &slice.cursor);
    while (err == FC_OK && scan->count > 0)
        err = visit_feed(&slice);

    if (slice.cursor)
        fc_kv_cursor_close(slice.cursor);
    fc_arena_finish(&slice.arena);
    fc_offer_run_close(&slice.run);
    return err == FC_E_AGAIN ? FC_OK : err;
}

enum fc_err fc_attested_scan_is_needed(struct fc_replica *replica, bool *needed)
{
    struct fc_offer_mark mark;
    struct fc_replica_read read;
    struct fc_kv_prefix_view side;
    *needed = false;
    /* This call only tests whether the index is ready. */
    if (!fc_offer_mark(replica, &mark))
        return FC_OK;

    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct fc_txn *txn = fc_index_view(replica->index, read.txn, &side);
    err = fc_offer_rows_exist(txn, fc_offer_key(FC_OFFER_ROW_EVIDENCE), needed);
    if (err == FC_OK && !*needed) /* a private view's evidence may be in the public replica */
        err = fc_offer_rows_exist(txn, fc_offer_key(FC_OFFER_ROW_ATTESTATIONS), needed);
    fc_replica_read_end(&read);
    return err;
}
