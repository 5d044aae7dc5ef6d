/* There are two ways to find a feed's parts. The search index has a row for each part, which holds
 * the key hashes of the part and of its main entry. While the index is not ready, all entries of
 * the feed are scanned instead. A step is one call of fc_strays_next. */
#include "store/derived/strays/strays.h"

#include "store/core/replica/state.h"
#include "store/derived/strays/check.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/part_rows.h"

enum {
    STEP_PARTS = 4096,
    STEP_DOCUMENT_BYTES = 16 * 1024 * 1024,
    ROWS_PER_PART = 16, /* index rows that take about as long to read as one part takes to test */
};

struct walk {
    struct fc_stray_check check;
    struct fc_strays_cursor *cursor;
    size_t entries_left; /* limits a step without the index, which reads all entries */
    enum fc_err (*each)(void *ctx, const struct fc_entry *entry);
    void *ctx;
};

static bool has_index(const struct fc_replica *replica)
{
    return fc_replica_index_state(replica) == FC_INDEX_READY;
}

static enum fc_err pass_if_stray(struct walk *walk, const struct fc_entry *entry)
{
    bool is_stray = false;
    if (!fc_part_is(entry->key))
        return FC_OK;
    const enum fc_err err = fc_stray_check_part(&walk->check, entry, &is_stray);
    if (!is_stray)
        return err;
    return walk->each(walk->ctx, entry);
}

/* -- with the index ---------------------------------------------------------------------------- */

/* Appends to `rows` up to `max` of the feed's part rows that follow `after`, which is NULL at the
 * start. A feed that is absent or hidden has none. */
static enum fc_err read_part_rows(const struct fc_stray_check *check,
                                  const struct fc_part_row *after, size_t max, struct fc_buf *rows)
{
    struct fc_replica_row feed;
    struct fc_replica_read read;
    struct fc_kv_prefix_view index_view;
    enum fc_err err = fc_replica_row_seen(check->replica, check->participant, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    err = fc_replica_read_begin(check->replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_part_rows_read(fc_index_view(check->replica->index, read.txn, &index_view),
                            feed.feed.generation, after, max, rows);
    fc_replica_read_end(&read);
    return err;
}

/* Tests the part in each index row, and advances the cursor past it. A row's `whole` is the key
 * hash of the main entry. */
static enum fc_err walk_rows(struct walk *walk, const struct fc_part_row *rows, size_t count)
{
    struct fc_buf entry_buf = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_entry part;
        fc_buf_clear(&entry_buf);
        err = fc_replica_entry(walk->check.replica, walk->check.participant, &rows[i].part,
                               &entry_buf, &part);
        if (err == FC_OK)
            err = pass_if_stray(walk, &part);
        else if (err == FC_E_MISSING || err == FC_E_CORRUPT)
            err = FC_OK; /* fc_replica_verify reports the damage */
        if (err == FC_OK)
            *walk->cursor =
                (struct fc_strays_cursor){FC_STRAYS_BY_INDEX, rows[i].whole, rows[i].part};
    }
    fc_buf_finish(&entry_buf);
    return err;
}

static enum fc_err step_by_index(struct walk *walk)
{
    const struct fc_part_row last = {walk->cursor->main_entry, walk->cursor->part};
    const bool has_begun = walk->cursor->order != FC_STRAYS_AT_START;
    struct fc_buf rows = {};
    enum fc_err err = read_part_rows(&walk->check, has_begun ? &last : nullptr, STEP_PARTS, &rows);
    const size_t count = rows.len / sizeof last;
    if (err == FC_OK)
        err = walk_rows(walk, (const void *)rows.data, count);
    fc_buf_finish(&rows);
    return err == FC_OK && count == STEP_PARTS ? FC_E_AGAIN : err;
}

/* -- without the index ------------------------------------------------------------------------- */

static enum fc_err walk_entry(void *ctx, const struct fc_entry *entry)
{
    struct walk *walk = ctx;
    if (walk->entries_left == 0)
        return FC_E_AGAIN;
    walk->entries_left--;
    const enum fc_err err = pass_if_stray(walk, entry);
    if (err == FC_OK)
        *walk->cursor = (struct fc_strays_cursor){FC_STRAYS_BY_ENTRY, .part = entry->key_hash};
    return err;
}

static enum fc_err step_by_entry(struct walk *walk)
{
    const struct fc_hash last = walk->cursor->part;
    const bool has_begun = walk->cursor->order != FC_STRAYS_AT_START;
    walk->entries_left = (size_t)STEP_PARTS * ROWS_PER_PART;
    const enum fc_err err = fc_replica_entries_all(walk->check.replica, walk->check.participant,
                                                   has_begun ? &last : nullptr, walk_entry, walk);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- listing and counting ---------------------------------------------------------------------- */

enum fc_err fc_strays_next(struct fc_replica *replica, const struct fc_hash *participant,
                           struct fc_strays_cursor *cursor,
                           enum fc_err (*each)(void *ctx, const struct fc_entry *entry), void *ctx)
{
    struct fc_strays_budget budget = {STEP_PARTS, STEP_DOCUMENT_BYTES};
    struct walk walk = {
        .check = {.replica = replica, .participant = participant, .budget = &budget},
        .cursor = cursor,
        .each = each,
        .ctx = ctx};
    if (cursor->order == FC_STRAYS_BY_INDEX && !has_index(replica))
        return FC_E_STALE;
    const bool uses_index = cursor->order != FC_STRAYS_BY_ENTRY && has_index(replica);
    const enum fc_err err = uses_index ? step_by_index(&walk) : step_by_entry(&walk);
    fc_stray_check_finish(&walk.check);
    return err;
}

static enum fc_err count_unless_taken_down(void *ctx, const struct fc_entry *entry)
{
    uint64_t *count = ctx;
    if (entry->state != FC_CONTENT_REFUSED)
        (*count)++;
    return FC_OK;
}

enum fc_err fc_strays_count(struct fc_replica *replica, const struct fc_hash *participant,
                            struct fc_strays_budget *budget, uint64_t *out)
{
    struct fc_strays_cursor cursor = {};
    struct walk walk = {.check = {.replica = replica, .participant = participant, .budget = budget},
                        .cursor = &cursor,
                        .each = count_unless_taken_down,
                        .ctx = out};
    struct fc_buf rows = {};
    *out = 0;
    if (!has_index(replica))
        return FC_E_AGAIN;

    /* Ask for one row more than the budget allows, to detect a feed that exceeds it. */
    enum fc_err err = read_part_rows(&walk.check, nullptr, budget->parts + 1, &rows);
    const size_t count = rows.len / sizeof(struct fc_part_row);
    if (err == FC_OK && count > budget->parts) {
        /* The feed has too many parts to test. Charge only for reading its index rows, so that the
         * other feeds that share the budget can still be counted. */
        budget->parts -= count / ROWS_PER_PART;
        err = FC_E_BOUND;
    }
    if (err == FC_OK)
        err = walk_rows(&walk, (const void *)rows.data, count);
    fc_buf_finish(&rows);
    fc_stray_check_finish(&walk.check);
    if (err != FC_OK)
        *out = 0;
    /* Here FC_E_AGAIN means that the budget ran out during the walk. */
    return err == FC_E_AGAIN ? FC_E_BOUND : err;
}
