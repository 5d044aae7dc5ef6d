/* The times are collected by following the arrival log, the replica's numbered list of accepted
 * records. A row of kind 'r' holds the time for one record. The single row of kind 'n' holds the
 * "mark", the position up to which the arrival log has been read. */
#include "store/derived/changelog/received.h"

#include "store/derived/changelog/internal.h"

enum { ARRIVALS_PER_BATCH = 4096, EXACT_WITHIN_US = 60 * 1000 * 1000 };

#define UINT(type, member, max) FC_MEMBER_OF(FC_MEMBER_UINT, type, member, max)

static const struct fc_member received_members[] = {
    UINT(struct fc_received, time_ms, UINT64_MAX), UINT(struct fc_received, exact, 1), {0}};
static const struct fc_member mark_members[] = {UINT(struct fc_arrival_mark, epoch, UINT64_MAX),
                                                UINT(struct fc_arrival_mark, index, UINT64_MAX),
                                                {0}};

bool fc_record_is_decision(enum fc_record_type type)
{
    return fc_record_is_governed(type) || type == FC_RECORD_CHARTER || type == FC_RECORD_EVIDENCE;
}

/* A missing or damaged row leaves `*found` false. */
static enum fc_err read_row(struct fc_txn *txn, struct fc_activity_key key,
                            const struct fc_member *members, void *object, bool *found)
{
    struct fc_buf storage = {};
    enum fc_err err = fc_activity_row_read(txn, key, members, &storage, object);
    fc_buf_finish(&storage);
    *found = err == FC_OK;
    return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
}

enum fc_err fc_received_read(struct fc_replica *replica, const struct fc_hash *record,
                             struct fc_received *out)
{
    struct fc_replica_read read;
    bool found = false;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err == FC_OK) {
        err = read_row(read.txn, fc_activity_key('r', fc_span(record->b, sizeof record->b)),
                       received_members, out, &found);
        fc_replica_read_end(&read);
    }
    if (!found)
        *out = (struct fc_received){};
    return err;
}

struct batch {
    struct fc_buf hashes; /* of the decisions among its arrivals */
    uint64_t last_index;
    uint32_t count;
};

/* Called for each arrival. Stops the iteration with FC_E_AGAIN when the batch is full. */
static enum fc_err add_to_batch(void *ctx, const struct fc_arrival *arrival)
{
    struct batch *batch = ctx;
    if (batch->count++ == ARRIVALS_PER_BATCH)
        return FC_E_AGAIN;
    batch->last_index = arrival->index;
    if (fc_record_is_decision(arrival->type))
        fc_buf_append(&batch->hashes, arrival->hash.b, sizeof arrival->hash.b);
    return fc_buf_check(&batch->hashes);
}

/* An earlier time is kept, because a restore or a repair makes all records arrive again. */
static enum fc_err record_receipt_once(struct fc_activity_log *log, struct fc_span hash, bool exact)
{
    const struct fc_activity_key key = fc_activity_key('r', hash);
    const struct fc_received received = {log->now_us / 1000, exact};
    struct fc_received earlier;
    bool found;
    enum fc_err err = read_row(log->replica->txn, key, received_members, &earlier, &found);
    if (err != FC_OK || found)
        return err;
    return fc_activity_row_write(log, key, received_members, &received);
}

/* Reads the next batch of arrivals, and stores the current time for each decision among them. Sets
 * `*more` if arrivals remain. */
enum fc_err fc_received_record_batch(struct fc_activity_log *log, uint64_t *caught_up_us,
                                     bool *more)
{
    const struct fc_activity_key key = fc_activity_key('n', (struct fc_span){});
    const struct fc_arrival_mark end = fc_replica_arrival_mark(log->replica);
    /* `*caught_up_us` is when this function last reached the end of the arrival log, or 0. All
     * unread records arrived after that, so their time is exact enough if that was recently. */
    const bool exact = *caught_up_us != 0 && log->now_us <= *caught_up_us + EXACT_WITHIN_US;
    struct fc_arrival_mark mark;
    bool found;
    enum fc_err err = read_row(log->replica->txn, key, mark_members, &mark, &found);
    if (err != FC_OK)
        return err;
    /* A restore or a repair starts a new epoch of the arrival log, which is read from its start. */
    if (!found || mark.epoch != end.epoch)
        mark = (struct fc_arrival_mark){.epoch = end.epoch};

    struct batch batch = {.last_index = mark.index};
    err = fc_replica_arrivals(log->replica, mark.index, add_to_batch, &batch);
    if (err == FC_E_AGAIN) {
        *more = true;
        err = FC_OK;
    } else if (err == FC_OK) {
        *caught_up_us = log->now_us;
    }

    for (size_t at = 0; at < batch.hashes.len && err == FC_OK; at += sizeof(struct fc_hash))
        err = record_receipt_once(log, fc_span(batch.hashes.data + at, sizeof(struct fc_hash)),
                                  exact);
    fc_buf_finish(&batch.hashes);
    if (err != FC_OK || batch.last_index == mark.index)
        return err;
    mark.index = batch.last_index;
    return fc_activity_row_write(log, key, mark_members, &mark);
}
