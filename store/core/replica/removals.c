#include "store/core/replica/removals.h"

#include "store/core/replica/priv.h"

static const char key_scrubbed[] = "scrubbed";

enum fc_err fc_removals_load(struct fc_replica *replica)
{
    struct fc_span row;
    struct fc_txn *txn;
    enum fc_err err = fc_kv_begin(replica->kv, false, &txn); /* read-only */
    if (err != FC_OK)
        return err;
    err = fc_kv_get(txn, FC_TABLE_META, fc_span_str(key_scrubbed), &row);
    replica->removals = (struct fc_removals){.marked = err == FC_OK};
    /* Releases up to 0.7 stored a value, and their row could outlive a removal. */
    if (err == FC_OK && row.len > 0)
        replica->removals.count++;
    fc_kv_abort(txn);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_removals_mark(struct fc_replica *replica)
{
    return fc_kv_put(replica->txn, FC_TABLE_META, fc_span_str(key_scrubbed), (struct fc_span){});
}

enum fc_err fc_removals_write(struct fc_replica *replica)
{
    if (!replica->removals.marked || fc_removals_none(&replica->removals))
        return FC_OK;
    enum fc_err err = fc_kv_del(replica->txn, FC_TABLE_META, fc_span_str(key_scrubbed));
    return err == FC_E_MISSING ? FC_OK : err;
}
