#include "store/core/replica/removals.h"

#include "store/core/replica/priv.h"

static const char key_scrubbed[] = "scrubbed";

/* The row's value: the arrival log's epoch and last index, and the number of local takedowns. */
struct mark {
    uint8_t b[24];
};

static struct mark current_mark(const struct fc_replica *replica)
{
    struct mark mark;
    fc_put_be64(mark.b, replica->state.epoch);
    fc_put_be64(mark.b + 8, replica->state.index);
    fc_put_be64(mark.b + 16, replica->takedowns_local);
    return mark;
}

enum fc_err fc_removals_load(struct fc_replica *replica)
{
    struct mark mark = current_mark(replica);
    struct fc_span row;
    struct fc_txn *txn;
    enum fc_err err = fc_kv_begin(replica->kv, false, &txn); /* read-only */
    if (err != FC_OK)
        return err;
    err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_scrubbed), &row);
    replica->removals = (struct fc_removals){.marked = err == FC_OK};
    /* If the row is out of date, an older release has written to the store. Assume that it removed
     * something. */
    if (err == FC_OK && !fc_span_eq(row, fc_span(mark.b, sizeof mark.b)))
        replica->removals.count++;
    fc_kv_abort(txn);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_removals_mark(struct fc_replica *replica)
{
    struct mark mark = current_mark(replica);
    return fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_scrubbed),
                     fc_span(mark.b, sizeof mark.b));
}

enum fc_err fc_removals_write(struct fc_replica *replica)
{
    if (!replica->removals.marked)
        return FC_OK;
    /* The store is still clean, so keep the row's values current. */
    if (fc_removals_none(&replica->removals))
        return replica->state_changed || replica->local_changed ? fc_removals_mark(replica) : FC_OK;
    enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_META, fc_span_str(key_scrubbed));
    return err == FC_E_MISSING ? FC_OK : err;
}
