#include "store/derived/changelog/activity_tail.h"

#include "store/derived/changelog/internal.h"

enum fc_err fc_activity_end(struct fc_replica *replica, struct fc_activity_end *end)
{
    struct fc_activity_mark mark = {};
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_activity_mark_read(read.txn, &mark);
    fc_replica_read_end(&read);

    /* A restore or a repair restarts the list of arrivals under a new epoch. If the writer's stored
     * state, `mark`, is from another epoch, it has read none of the current list. A review and a
     * sweep are the writer's scans of all feeds and of all logged keys. */
    const uint64_t epoch = fc_replica_arrival_mark(replica).epoch;
    *end = (struct fc_activity_end){.time_us = mark.last_us,
                                    .arrival = {epoch, mark.epoch == epoch ? mark.arrival : 0},
                                    .scanning = mark.needs_review || mark.needs_sweep};
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Merges the duplicates into the activities of the main log. */
struct merge {
    struct fc_txn *txn;
    uint64_t after_us;
    struct fc_activity duplicate; /* the next one; its time is UINT64_MAX at the end */
    struct fc_buf storage;        /* backs the key of `duplicate` */
    enum fc_err (*each)(void *ctx, const struct fc_activity *activity);
    void *ctx;
};

static enum fc_err emit_duplicates_before(struct merge *merge, uint64_t time_us)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && merge->duplicate.time_us < time_us) {
        err = merge->each(merge->ctx, &merge->duplicate);
        if (err == FC_OK)
            err = fc_duplicate_after(merge->txn, merge->duplicate.time_us, &merge->storage,
                                     &merge->duplicate);
    }
    return err;
}

static enum fc_err merge_activity(void *ctx, const struct fc_activity *activity)
{
    struct merge *merge = ctx;
    /* The range starts on a whole millisecond, so it may include slightly earlier activities. */
    if (activity->time_us <= merge->after_us)
        return FC_OK;
    enum fc_err err = emit_duplicates_before(merge, activity->time_us);
    if (err != FC_OK)
        return err;
    return merge->each(merge->ctx, activity);
}

enum fc_err fc_activity_tail(struct fc_replica *replica, uint64_t after_us,
                             enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                             void *ctx)
{
    const struct fc_activity_range range = {after_us / 1000, UINT64_MAX};
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    struct merge merge = {.txn = read.txn, .after_us = after_us, .each = each, .ctx = ctx};
    err = fc_duplicate_after(read.txn, after_us, &merge.storage, &merge.duplicate);
    if (err == FC_OK)
        err = fc_activity_each_in_txn(read.txn, &range, merge_activity, &merge);
    if (err == FC_OK)
        err = emit_duplicates_before(&merge, UINT64_MAX);
    fc_buf_finish(&merge.storage);
    fc_replica_read_end(&read);
    return err;
}
