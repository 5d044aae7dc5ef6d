/* Incremental purging of the rows of dropped generations. */
#include <assert.h>

#include "store/core/replica/priv.h"

/* Deletes rows whose keys begin with `prefix`; *left goes down by one for each. */
static enum fc_err delete_range(struct fc_txn *txn, enum fc_table table, struct fc_span prefix,
                                uint32_t *left)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, table, prefix);
    for (; *left > 0 && fc_kv_scan_next(&scan); (*left)--)
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

static enum fc_err tidy_generation(struct fc_replica *replica, uint32_t generation, uint32_t *left)
{
    static const enum fc_table tables[] = {FC_TABLE_CONTENT, FC_TABLE_BYVER, FC_TABLE_DELETED,
                                           FC_TABLE_TREE, FC_TABLE_ENTRY};
    uint8_t prefix[4];
    fc_put_be32(prefix, generation);
    replica->removals.count++;
    enum fc_err err = FC_OBSERVE(replica, purging, generation, left);
    for (unsigned i = 0; i < sizeof tables / sizeof tables[0] && err == FC_OK && *left > 0; i++)
        err = delete_range(replica->txn, tables[i], fc_span(prefix, sizeof prefix), left);
    uint8_t missing[5] = {'M', prefix[0], prefix[1], prefix[2], prefix[3]};
    if (err == FC_OK && *left > 0)
        err = delete_range(replica->txn, FC_TABLE_LOCAL, fc_span(missing, sizeof missing), left);
    if (err == FC_OK && *left > 0)
        err = fc_replica_generation_forget(replica, generation);
    return err;
}

/* The first dropped generation above `after` that no load is filling. */
static enum fc_err next_dropped(struct fc_replica *replica, uint32_t after, uint32_t *generation)
{
    enum fc_err err;
    *generation = after;
    do
        err = fc_replica_generation_dropped(replica, *generation, generation);
    while (err == FC_OK && fc_load_uses_generation(replica, *generation));
    return err;
}

enum fc_err fc_replica_tidy(struct fc_replica *replica, uint32_t rows_max, bool *more)
{
    assert(replica->txn);
    uint32_t left = rows_max, generation = 0;
    fc_replica_guest_destroy(&replica->helpers); /* stops the worker threads */
    enum fc_err err = next_dropped(replica, 0, &generation);
    while (err == FC_OK && left > 0) {
        err = tidy_generation(replica, generation, &left);
        if (err == FC_OK && left > 0)
            err = next_dropped(replica, generation, &generation);
    }
    *more = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    bool purges = false;
    err = FC_OBSERVE(replica, idle, rows_max, &purges);
    *more = *more || purges;
    return err;
}

bool fc_replica_has_dropped(struct fc_replica *replica)
{
    uint32_t generation;
    return next_dropped(replica, 0, &generation) != FC_E_MISSING;
}
