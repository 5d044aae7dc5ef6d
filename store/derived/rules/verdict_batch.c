/* Verdicts are stored as sets of index documents: one per verdict, and one per feed and kind of
 * violation. A set has a row for each chunk of 65,536 documents. A visible document that is in no
 * verdict's set is due.
 *
 * All rows share one stamp, a hash of the rules, the release and the build of the index. While the
 * stored stamp is not the current one, batches validate nothing and delete the outdated rows
 * instead. */
#include "store/derived/rules/verdict_batch.h"

#include "store/derived/rules/verdict_sets.h"
#include "store/util/list.h"

enum {
    CLEAR_ROWS = 2000,  /* of outdated verdicts, per transaction */
    BATCH_ITEMS = 8192, /* a batch ends when it has this many */
    RESERVED_BYTES = 16 * 1024 * 1024,
};

/* A document to add to one set. Each validated entry has one item with its verdict and a zero `id`.
 * It has a further item for each violation, in which `verdict` is FC_VERDICT_NONE and `id`
 * identifies the broken rule. `generation` identifies the entry's feed. */
struct fc_verdict_item {
    uint32_t doc, generation;
    struct fc_violation_id id;
    enum fc_verdict verdict;
    bool has_parts; /* the result also depends on other entries, its parts */
};

bool fc_verdict_mark(const struct fc_replica *replica, struct fc_verdict_mark *mark)
{
    *mark = (struct fc_verdict_mark){};
    if (!fc_verdict_stamp(replica, &mark->stamp))
        return false;
    mark->arrivals = replica->state.index;
    mark->documents = replica->index->next_doc;
    mark->part_changes = replica->index->part_changes;
    return true;
}

bool fc_verdict_mark_eq(const struct fc_verdict_mark *a, const struct fc_verdict_mark *b)
{
    return fc_hash_eq(&a->stamp, &b->stamp) && a->arrivals == b->arrivals &&
           a->documents == b->documents && a->part_changes == b->part_changes;
}

void fc_verdict_batch_finish(struct fc_verdict_batch *batch)
{
    free(batch->items);
    *batch = (struct fc_verdict_batch){};
}

/* -- validating -------------------------------------------------------------------------------- */

struct due_entry {
    uint32_t doc, generation;
    struct fc_hash participant, key_hash;
};

struct plan {
    uint32_t docs[FC_VERDICT_BATCH_ENTRIES];
    struct due_entry list[FC_VERDICT_BATCH_ENTRIES];
    size_t count;
    uint64_t total; /* all due entries, including those beyond this batch */
};

static enum fc_err locate_entry(struct fc_txn *txn, uint32_t doc, struct due_entry *out)
{
    struct fc_index_doc location;
    struct fc_index_generation row;
    enum fc_err err = fc_index_doc_get(txn, doc, &location);
    if (err == FC_OK)
        err = fc_index_generation_get(txn, location.generation, &row);
    if (err == FC_OK)
        *out = (struct due_entry){doc, location.generation, row.participant, location.key_hash};
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

/* Newest first, so that a new entry does not wait while new rules are applied to all others. */
static enum fc_err find_due(const struct fc_verdict_sets *sets, struct plan *plan)
{
    struct fc_docs *docs = fc_docs_create();
    enum fc_err err = docs ? fc_verdict_sets_add_visible(sets, 0, docs) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_verdict_sets_keep_due(sets, docs);
    if (err == FC_OK) {
        plan->total = fc_docs_count(docs);
        plan->count = fc_docs_down(docs, UINT32_MAX, plan->docs, FC_VERDICT_BATCH_ENTRIES);
    }
    fc_docs_destroy(docs);
    for (size_t i = 0; i < plan->count && err == FC_OK; i++)
        err = locate_entry(sets->txn, plan->docs[i], &plan->list[i]);
    return err;
}

/* Lists the entries to validate. The plan stays empty, and another batch is requested, if the stamp
 * or the rules have changed since this batch began, or if outdated rows must be deleted first. */
static enum fc_err make_plan(struct fc_verdict_batch *batch, struct fc_entry_validator *validator,
                             struct plan *plan)
{
    struct fc_verdict_sets sets;
    struct fc_replica *replica;
    enum fc_err err = fc_entry_validator_read_begin(validator, &replica);
    if (err != FC_OK)
        return err;
    err = fc_verdict_sets_begin(&sets, replica);
    /* `sets.txn` is NULL if there are no rules or the index is not ready. `sets.current` means that
     * the stored rows have the current stamp. */
    bool rules_match = sets.txn && fc_hash_eq(&sets.stamp, &batch->mark.stamp) &&
                       fc_hash_eq(&sets.rules, &validator->rules);
    batch->outdated = rules_match && !sets.current;
    batch->more = !rules_match || !sets.current;
    if (err == FC_OK && !batch->more)
        err = find_due(&sets, plan);
    fc_verdict_sets_end(&sets);
    fc_entry_validator_read_end(validator);
    return err;
}

static enum fc_err add_item(struct fc_verdict_batch *batch, const struct fc_verdict_item *item)
{
    if (!fc_list_room(batch->items, batch->count, batch->cap))
        return FC_E_NOMEM;
    batch->items[batch->count++] = *item;
    return FC_OK;
}

/* Validates one entry, and adds its items to the batch. The entry may have changed since the plan
 * was made. That is harmless: it then has a new document number, and the verdict under the old
 * number is never used. */
static enum fc_err validate_entry(struct fc_verdict_batch *batch,
                                  struct fc_entry_validator *validator, const struct due_entry *due)
{
    struct fc_entry_validation result;
    enum fc_err err = fc_entry_validator_run(validator, &due->participant, &due->key_hash, &result);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    struct fc_verdict_item item = {.doc = due->doc,
                                   .generation = due->generation,
                                   .verdict = result.verdict,
                                   .has_parts = result.has_parts};
    err = add_item(batch, &item);
    /* Add an item for each violation. */
    item.verdict = FC_VERDICT_NONE;
    for (uint32_t i = 0; i < result.details.result_count && err == FC_OK; i++) {
        item.id = fc_violation_id(&result.details.results[i]);
        err = add_item(batch, &item);
    }
    return err;
}

enum fc_err fc_verdict_batch_validate(struct fc_verdict_batch *batch,
                                      struct fc_entry_validator *validator,
                                      bool (*should_stop)(void *ctx), void *ctx,
                                      struct fc_error *error)
{
    batch->count = 0;
    batch->more = batch->outdated = false;
    enum fc_err err = fc_entry_validator_load_rules(validator, true, error); /* waits for them */
    if (err != FC_OK)
        return err;

    struct plan *plan = malloc(sizeof *plan);
    if (!plan)
        return FC_E_NOMEM;
    plan->total = plan->count = 0;
    err = make_plan(batch, validator, plan);

    size_t done = 0;
    while (err == FC_OK && done < plan->count && batch->count < BATCH_ITEMS) {
        err = validate_entry(batch, validator, &plan->list[done++]);
        if (should_stop && should_stop(ctx))
            break;
    }
    batch->more = batch->more || done < plan->total;
    free(plan);
    return err;
}

/* -- storing ----------------------------------------------------------------------------------- */

static struct fc_index_key key_of(const struct fc_verdict_item *item)
{
    const uint32_t chunk = item->doc >> FC_DOCS_CHUNK_BITS;
    if (item->verdict != FC_VERDICT_NONE)
        return fc_verdict_key_chunk(fc_verdict_key_set(item->verdict), chunk);
    return fc_verdict_key_chunk(fc_verdict_key_violation(item->generation, item->id.b), chunk);
}

static int compare_sets(const struct fc_verdict_item *a, const struct fc_verdict_item *b)
{
    if (a->verdict != b->verdict)
        return a->verdict < b->verdict ? -1 : 1;
    if (a->verdict == FC_VERDICT_NONE && a->generation != b->generation)
        return a->generation < b->generation ? -1 : 1;
    return memcmp(a->id.b, b->id.b, sizeof a->id.b);
}

static int compare_items(const void *left, const void *right)
{
    const struct fc_verdict_item *a = left, *b = right;
    int order = compare_sets(a, b);
    return order != 0 ? order : (a->doc > b->doc) - (a->doc < b->doc);
}

static bool same_row(const struct fc_verdict_item *a, const struct fc_verdict_item *b)
{
    return compare_sets(a, b) == 0 && a->doc >> FC_DOCS_CHUNK_BITS == b->doc >> FC_DOCS_CHUNK_BITS;
}

/* Adds each item's document to its set. The items are sorted first, so that each row is written
 * once. */
static enum fc_err write_rows(struct fc_verdict_batch *batch, struct fc_index *index)
{
    const struct fc_verdict_item *items = batch->items;
    uint32_t docs[FC_VERDICT_BATCH_ENTRIES];
    enum fc_err err = FC_OK;
    if (batch->count > 0)
        qsort(batch->items, batch->count, sizeof *batch->items, compare_items);
    for (size_t first = 0, end; first < batch->count && err == FC_OK; first = end) {
        size_t count = 0;
        for (end = first; end < batch->count && same_row(&items[first], &items[end]); end++)
            if (count == 0 || docs[count - 1] != items[end].doc)
                docs[count++] = items[end].doc;
        struct fc_index_key key = key_of(&items[first]);
        err = fc_index_docs_patch(index, &key, docs, count, true); /* add them */
    }
    return err;
}

/* Removes a document from all its feed's sets of violations. An entry is validated again when one
 * of its parts changes, but keeps its document number. Its earlier violations would otherwise
 * stay. */
static enum fc_err clear_violations(struct fc_index *index, const struct fc_verdict_item *item)
{
    struct fc_index_key prefix = fc_verdict_key_violation(item->generation, nullptr);
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, fc_index_span(&prefix));
    while (fc_kv_scan_next(&scan) && scan.key.len > prefix.len + FC_VIOLATION_ID_BYTES) {
        struct fc_index_key key = fc_verdict_key_chunk(
            fc_verdict_key_violation(item->generation, scan.key.data + prefix.len),
            item->doc >> FC_DOCS_CHUNK_BITS);
        /* Of each set's rows, only the one for the document's chunk is changed. */
        if (fc_span_eq(scan.key, fc_index_span(&key)))
            scan.err = fc_index_docs_patch(index, &key, &item->doc, 1, false); /* remove it */
    }
    return fc_kv_scan_end(&scan);
}

/* Writes the items, except those whose document is gone or whose parts may have changed. */
static enum fc_err write_results(struct fc_verdict_batch *batch, struct fc_index *index)
{
    bool parts_changed = index->part_changes != batch->mark.part_changes;
    enum fc_err err = FC_OK;
    size_t kept = 0;
    for (size_t i = 0; i < batch->count && err == FC_OK; i++) {
        const struct fc_verdict_item item = batch->items[i];
        struct fc_index_doc location;
        err = fc_index_doc_get(index->txn, item.doc, &location);
        if (err == FC_E_MISSING || (err == FC_OK && item.has_parts && parts_changed)) {
            batch->more = true;
            err = FC_OK;
            continue;
        }
        /* Only one item of each entry has a verdict, so this happens once per entry. */
        if (err == FC_OK && item.has_parts && item.verdict != FC_VERDICT_NONE)
            err = clear_violations(index, &item);
        batch->items[kept++] = item;
    }
    batch->count = kept;
    if (err != FC_OK)
        return err;
    return write_rows(batch, index);
}

/* Deletes a batch of outdated rows. The old stamp is deleted first, and the new one is written once
 * no row is left. */
static enum fc_err clear_outdated(struct fc_index *index, const struct fc_hash *stamp)
{
    static constexpr uint8_t kind = FC_INDEX_VERDICTS;
    struct fc_index_key key = fc_verdict_key_stamp();
    uint32_t left = CLEAR_ROWS;
    enum fc_err err = fc_verdict_rows_delete(index, fc_span(&kind, 1), &left);
    /* If the allowance is used up, rows may remain for the next batch. */
    if (err != FC_OK || left == 0)
        return err;
    return fc_index_row_put(index, &key, fc_span(stamp->b, sizeof stamp->b));
}

enum fc_err fc_verdict_batch_store(struct fc_verdict_batch *batch, struct fc_replica *replica)
{
    struct fc_hash stamp;
    if (!fc_verdict_stamp(replica, &stamp) || !fc_hash_eq(&stamp, &batch->mark.stamp)) {
        batch->more = true;
        return FC_OK;
    }
    if (batch->count == 0 && !batch->outdated)
        return FC_OK;

    enum fc_err err = fc_kv_reserve(replica->kv, RESERVED_BYTES);
    if (err == FC_OK)
        err = fc_replica_begin(replica);
    if (err != FC_OK)
        return err;
    if (batch->outdated)
        err = clear_outdated(replica->index, &stamp);
    else
        err = write_results(batch, replica->index);
    if (err == FC_OK)
        return fc_replica_commit(replica);
    fc_replica_abort(replica);
    return err;
}

enum fc_err fc_verdict_catch_up(struct fc_replica *replica)
{
    struct fc_entry_validator validator = {.replica = replica};
    struct fc_verdict_batch batch = {};
    if (!fc_verdict_mark(replica, &batch.mark))
        return FC_OK;
    enum fc_err err = FC_OK;
    batch.more = fc_entry_validator_load_rules(&validator, true, nullptr) == FC_OK;
    while (batch.more && err == FC_OK) {
        err = fc_verdict_batch_validate(&batch, &validator, nullptr, nullptr, nullptr);
        if (err == FC_OK)
            err = fc_verdict_batch_store(&batch, replica);
    }
    fc_verdict_batch_finish(&batch);
    fc_entry_validator_finish(&validator);
    return err;
}
