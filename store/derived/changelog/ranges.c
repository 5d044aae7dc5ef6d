/* Finds the changelog's ranges, and prunes empty ones. The logged changes (activities) are grouped
 * by time into parts, and the parts into volumes. A range is the period that a part or a volume
 * covers. Only its start is stored, in the key of a row. It ends where the next range of the same
 * level starts. */
#include "store/derived/changelog/internal.h"
#include "store/kv/core/scan.h"

static char row_kind_of(enum fc_activity_level level)
{
    return level == FC_ACTIVITY_VOLUME ? 'v' : 'p';
}

/* Finds the time of the first row of this kind at or after `from_time`, or UINT64_MAX if there is
 * none. Times are in the rows' unit: microseconds for activities ('t'), and milliseconds for parts
 * ('p') and volumes ('v'). */
static enum fc_err next_start(struct fc_txn *txn, char kind, uint64_t from_time,
                              uint64_t *start_time)
{
    struct fc_activity_key from = fc_activity_time_key(kind, from_time);
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), FC_ACTIVITY_PREFIX_BYTES);
    *start_time =
        fc_kv_scan_next(&scan) ? fc_get_be64(scan.key.data + FC_ACTIVITY_PREFIX_BYTES) : UINT64_MAX;
    return fc_kv_scan_end(&scan);
}

static enum fc_err each_range(struct fc_txn *txn, enum fc_activity_level level,
                              const struct fc_activity_range *within,
                              enum fc_err (*each)(void *ctx, const struct fc_activity_range *range),
                              void *ctx)
{
    struct fc_activity_range range = {};
    enum fc_err err =
        next_start(txn, row_kind_of(level), within ? within->from_ms : 0, &range.from_ms);
    while (err == FC_OK && range.from_ms < (within ? within->to_ms : UINT64_MAX)) {
        err = next_start(txn, row_kind_of(level), range.from_ms + 1, &range.to_ms);
        if (err == FC_OK)
            err = each(ctx, &range);
        range.from_ms = range.to_ms;
    }
    return err;
}

enum fc_err fc_activity_ranges(struct fc_replica *replica, enum fc_activity_level level,
                               const struct fc_activity_range *within,
                               enum fc_err (*each)(void *ctx,
                                                   const struct fc_activity_range *range),
                               void *ctx)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = each_range(read.txn, level, within, each, ctx);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_activity_range_at(struct fc_replica *replica, enum fc_activity_level level,
                                 uint64_t from_ms, struct fc_activity_range *range)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = next_start(read.txn, row_kind_of(level), from_ms, &range->from_ms);
    if (err == FC_OK && range->from_ms != from_ms)
        err = FC_E_MISSING;
    if (err == FC_OK)
        err = next_start(read.txn, row_kind_of(level), from_ms + 1, &range->to_ms);
    fc_replica_read_end(&read);
    return err;
}

/* -- pruning ----------------------------------------------------------------------------------- */

/* A range is deleted once it has no children. Those of a part are activities, and those of a volume
 * are parts. */
struct pruning {
    struct fc_txn *txn;
    char child_kind;
    uint64_t child_units_per_ms; /* the resolution of the times in the children's keys */
    char kind;
};

static enum fc_err prune_range(void *ctx, const struct fc_activity_range *range)
{
    const struct pruning *pruning = ctx;
    uint64_t next;
    if (range->to_ms == UINT64_MAX) /* the last range still grows */
        return FC_OK;
    enum fc_err err = next_start(pruning->txn, pruning->child_kind,
                                 range->from_ms * pruning->child_units_per_ms, &next);
    /* Keep the range if the first child at or after its start lies before its end. */
    if (err != FC_OK || next / pruning->child_units_per_ms < range->to_ms)
        return err;
    struct fc_activity_key key = fc_activity_time_key(pruning->kind, range->from_ms);
    return fc_kv_del(pruning->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key));
}

enum fc_err fc_activity_prune(struct fc_activity_log *log)
{
    struct fc_txn *txn = log->replica->txn;
    struct pruning parts = {.txn = txn, .child_kind = 't', .child_units_per_ms = 1000, .kind = 'p'};
    struct pruning volumes = {.txn = txn, .child_kind = 'p', .child_units_per_ms = 1, .kind = 'v'};
    enum fc_err err = each_range(txn, FC_ACTIVITY_PART, nullptr, prune_range, &parts);
    if (err != FC_OK)
        return err;
    return each_range(txn, FC_ACTIVITY_VOLUME, nullptr, prune_range, &volumes);
}
