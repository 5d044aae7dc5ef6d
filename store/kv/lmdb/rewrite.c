#include "store/kv/lmdb/rewrite.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/kv/lmdb/lmdb.h"
#include "store/kv/lmdb/spare.h"
#include "store/util/os/file.h"

enum {
    /* Added to each row's size, so that a step of small rows takes no longer than others. */
    ROW_COST_BYTES = 64,
    /* A rewrite is given up when its list of changed keys exceeds this. */
    CHANGED_BYTES = 64 * 1024 * 1024,
    /* Disk space that is left for the store's own commits. */
    RESERVE_BYTES = 128 * 1024 * 1024,
    /* Changed rows are copied in transactions of about this size. */
    BATCH_BYTES = 32 * 1024 * 1024,
};

/* Rows up to this one have been copied. */
struct position {
    unsigned table; /* FC_TABLE_COUNT once all are copied */
    size_t key_len; /* 0 if no row of this table is copied yet */
    uint8_t key[FC_KV_KEY_BYTES_MAX];
};

struct fc_rewrite {
    struct fc_kv *kv;
    struct fc_kv *spare; /* the new store; NULL after the switch */
    int old_file;        /* kept open, so that it can be freed in steps */
    struct position position;
    /* The rows that were written after they were copied. Each is encoded as: table (1 byte), key
     * length (1), key. Values are read when they are copied again, so a write that was rolled back
     * does no harm. */
    struct fc_buf changed;
    bool must_restart;
};

/* Called for each write to the store. Rows that are yet to be copied need no tracking. An empty key
 * means that the table was cleared. */
static void track_write(void *ctx, enum fc_table table, struct fc_span key)
{
    struct fc_rewrite *rewrite = ctx;
    const struct position *position = &rewrite->position;
    if (table > position->table ||
        (table == position->table &&
         fc_span_cmp(key, fc_span(position->key, position->key_len)) > 0))
        return;

    if (key.len == 0 || rewrite->changed.len > CHANGED_BYTES)
        rewrite->must_restart = true;
    if (rewrite->must_restart)
        return;

    const uint8_t header[] = {(uint8_t)table, (uint8_t)key.len};
    fc_buf_append(&rewrite->changed, header, sizeof header);
    fc_buf_append(&rewrite->changed, key.data, key.len);
}

enum fc_err fc_rewrite_create(struct fc_kv *kv, struct fc_rewrite **out)
{
    *out = nullptr;
    struct fc_rewrite *rewrite = calloc(1, sizeof *rewrite);
    if (!rewrite)
        return FC_E_NOMEM;
    *rewrite = (struct fc_rewrite){.kv = kv, .old_file = -1};
    enum fc_err err = fc_kv_lmdb_spare_open(kv, track_write, rewrite, &rewrite->spare);
    if (!err)
        err = fc_lmdb_spare_open_replaced(fc_kv_lmdb_directory(kv), &rewrite->old_file);
    if (err)
        fc_rewrite_destroy(rewrite);
    else
        *out = rewrite;
    return err;
}

void fc_rewrite_destroy(struct fc_rewrite *rewrite)
{
    if (!rewrite)
        return;
    if (rewrite->spare)
        fc_kv_lmdb_spare_discard(rewrite->kv, rewrite->spare);
    if (rewrite->old_file >= 0)
        close(rewrite->old_file);
    fc_buf_finish(&rewrite->changed);
    free(rewrite);
}

/* One transaction of the spare store. The rewrite advances only once it is committed. */
struct batch {
    struct fc_txn *from, *to; /* `from` reads the old store, and `to` writes the spare */
    struct fc_span changed;   /* still to be copied */
    struct position position;
    size_t bytes; /* the remaining budget for rows after `position` */
};

/* Brings the rows in `batch->changed` up to date in the spare store, until about BATCH_BYTES are
 * copied. A row that no longer exists is deleted there, if the spare has it. */
static enum fc_err copy_changed(struct batch *batch)
{
    enum fc_err err = FC_OK;
    for (size_t bytes = 0; !err && batch->changed.len > 0 && bytes < BATCH_BYTES;) {
        const uint8_t *header = batch->changed.data;
        enum fc_table table = (enum fc_table)header[0];
        struct fc_span key = fc_span(header + 2, header[1]), value = {};
        batch->changed = fc_span(key.data + key.len, batch->changed.len - 2 - key.len);

        err = fc_kv_get(batch->from, table, key, &value);
        if (!err)
            err = fc_kv_put(batch->to, table, key, value);
        else if (err == FC_E_MISSING)
            err = fc_kv_del(batch->to, table, key);
        if (err == FC_E_MISSING)
            err = FC_OK;
        bytes += value.len + ROW_COST_BYTES;
    }
    return err;
}

static enum fc_err copy_row(struct batch *batch, struct fc_span key, struct fc_span value)
{
    struct position *position = &batch->position;
    size_t bytes = key.len + value.len + ROW_COST_BYTES;
    if (fc_span_cmp(key, fc_span(position->key, position->key_len)) <= 0) /* keys must ascend */
        return FC_E_CORRUPT;
    memcpy(position->key, key.data, key.len);
    position->key_len = key.len;
    batch->bytes -= bytes < batch->bytes ? bytes : batch->bytes;
    return fc_kv_append(batch->to, (enum fc_table)position->table, key, value);
}

/* Copies rows until the budget is spent, and moves on to the next table at the end of this one. */
static enum fc_err copy_table(struct batch *batch)
{
    struct fc_kv_cursor *cursor;
    struct fc_span key, value, last = fc_span(batch->position.key, batch->position.key_len);
    enum fc_err err = fc_kv_cursor_open(batch->from, (enum fc_table)batch->position.table, &cursor);
    if (err)
        return err;

    err = fc_kv_seek(cursor, last, &key, &value);
    if (!err && fc_span_eq(key, last))
        err = fc_kv_next(cursor, &key, &value);
    while (!err && batch->bytes > 0) {
        err = copy_row(batch, key, value);
        if (!err)
            err = fc_kv_next(cursor, &key, &value);
    }
    fc_kv_cursor_close(cursor);

    if (err != FC_E_MISSING)
        return err;
    batch->position = (struct position){.table = batch->position.table + 1};
    return FC_OK;
}

/* Runs one transaction of the spare store. It first updates the rows that have changed since they
 * were copied. Only if none of them is left does it copy further rows. */
static enum fc_err run_batch(const struct fc_rewrite *rewrite, struct batch *batch)
{
    enum fc_err err = fc_kv_begin(rewrite->kv, false, &batch->from);
    if (err)
        return err;
    err = fc_kv_begin(rewrite->spare, true, &batch->to);
    if (!err) {
        err = copy_changed(batch);
        while (!err && batch->changed.len == 0 && batch->bytes > 0 &&
               batch->position.table < FC_TABLE_COUNT)
            err = copy_table(batch);
        if (err)
            fc_kv_abort(batch->to);
        else
            err = fc_kv_commit(batch->to);
    }
    fc_kv_abort(batch->from);
    return err;
}

/* Returns FC_E_FULL unless the disk has space for the next `bytes` of the copy, and a reserve for
 * the store's own commits. Each of the two amounts is limited to half the store's size, so that a
 * small store needs less. */
static enum fc_err check_disk(const struct fc_rewrite *rewrite, uint64_t bytes)
{
    struct fc_kv_stat stat;
    enum fc_err err = fc_kv_stat(rewrite->kv, &stat);
    uint64_t half = stat.used_bytes / 2;
    const uint64_t reserve = half < RESERVE_BYTES ? half : RESERVE_BYTES;
    const uint64_t step = half < bytes ? half : bytes;
    if (!err && fc_file_free_bytes(fc_kv_lmdb_directory(rewrite->kv)) < reserve + step)
        return FC_E_FULL;
    return err;
}

enum fc_err fc_rewrite_copy(struct fc_rewrite *rewrite, size_t bytes, bool *more)
{
    assert(rewrite->spare && bytes > 0);
    struct fc_span changed = fc_buf_span(&rewrite->changed);
    enum fc_err err = rewrite->must_restart ? FC_E_AGAIN : fc_buf_check(&rewrite->changed);
    if (!err)
        err = check_disk(rewrite, bytes);

    /* Run batches until all changed rows are copied. The last batch then goes on to copy new
     * rows. */
    for (bool again = true; !err && again;) {
        struct batch batch = {.changed = changed, .position = rewrite->position, .bytes = bytes};
        err = run_batch(rewrite, &batch);
        if (!err) {
            changed = batch.changed;
            rewrite->position = batch.position;
            again = changed.len > 0;
        }
        err = err == FC_E_MAP_FULL ? FC_OK : err; /* the map has grown: retry */
    }

    if (!err)
        fc_buf_clear(&rewrite->changed);
    *more = rewrite->position.table < FC_TABLE_COUNT;
    return err;
}

/* If damage hides rows from a cursor, the copy lacks them but looks sound. The row counts reveal
 * that. */
static enum fc_err compare_counts(const struct fc_rewrite *rewrite)
{
    struct fc_kv_stat old, copy;
    enum fc_err err = fc_kv_stat(rewrite->kv, &old);
    if (!err)
        err = fc_kv_stat(rewrite->spare, &copy);
    return !err && memcmp(old.rows, copy.rows, sizeof old.rows) != 0 ? FC_E_CORRUPT : err;
}

enum fc_err fc_rewrite_switch(struct fc_rewrite *rewrite)
{
    assert(rewrite->position.table == FC_TABLE_COUNT && rewrite->changed.len == 0 &&
           !rewrite->must_restart);
    enum fc_err err = compare_counts(rewrite);
    if (err)
        return err;
    struct fc_kv *spare = rewrite->spare;
    rewrite->spare = nullptr;
    return fc_kv_lmdb_spare_switch(rewrite->kv, spare);
}

bool fc_rewrite_release(struct fc_rewrite *rewrite, size_t bytes)
{
    struct stat file;
    /* A file that still has a name is somebody's copy, made with a hard link. */
    if (fstat(rewrite->old_file, &file) != 0 || file.st_nlink > 0)
        return false;
    off_t new_size = file.st_size > (off_t)bytes ? file.st_size - (off_t)bytes : 0;
    return ftruncate(rewrite->old_file, new_size) == 0 && new_size > 0;
}
