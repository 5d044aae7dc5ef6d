/* Incremental purging of dropped generations. A generation is one copy of a feed's rows, whose keys
 * begin with its number (generation.c). */
#include <assert.h>

#include "store/core/replica/priv.h"

/* Deletes rows whose keys begin with `prefix`, and decrements `*budget` for each until it is 0. */
static enum fc_err delete_range(struct fc_txn *txn, enum fc_table table, struct fc_span prefix,
                                uint32_t *budget)
{
    struct fc_kv_scan scan = fc_kv_scan(txn, table, prefix);
    for (; *budget > 0 && fc_kv_scan_next(&scan); (*budget)--)
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

static enum fc_err purge_generation(struct fc_replica *replica, uint32_t generation,
                                    uint32_t *budget)
{
    static const enum fc_table tables[] = {FC_TABLE_CONTENT, FC_TABLE_BYVER, FC_TABLE_DELETED,
                                           FC_TABLE_TREE, FC_TABLE_ENTRY};
    uint8_t prefix[4];
    fc_put_be32(prefix, generation);
    replica->removals.count++;
    enum fc_err err = FC_OBSERVE(replica, purging, generation, budget);
    for (unsigned i = 0; i < sizeof tables / sizeof tables[0] && err == FC_OK && *budget > 0; i++)
        err = delete_range(replica->txn, tables[i], fc_span(prefix, sizeof prefix), budget);

    /* The marks of missing contents (struct fc_missing_key). */
    uint8_t missing_prefix[5] = {'M', prefix[0], prefix[1], prefix[2], prefix[3]};
    if (err == FC_OK && *budget > 0)
        err = delete_range(replica->txn, FC_TABLE_LOCAL,
                           fc_span(missing_prefix, sizeof missing_prefix), budget);
    /* If some budget is left, all rows are gone, and the drop mark can go too. */
    if (err == FC_OK && *budget > 0)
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

/* Does one step of background work: purges at most `rows_max` rows, and then lets the observer (the
 * search index) do its merging. Sets `*more` if either has work left. */
enum fc_err fc_replica_tidy(struct fc_replica *replica, uint32_t rows_max, bool *more)
{
    assert(replica->txn);
    uint32_t budget = rows_max, generation = 0;
    fc_replica_guest_destroy(&replica->worker_pool); /* stops the worker threads */
    enum fc_err err = next_dropped(replica, 0, &generation);
    while (err == FC_OK && budget > 0) {
        err = purge_generation(replica, generation, &budget);
        if (err == FC_OK && budget > 0)
            err = next_dropped(replica, generation, &generation);
    }
    /* FC_OK means that the budget ran out, and FC_E_MISSING that nothing is left to purge. */
    *more = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    bool observer_has_more = false;
    err = FC_OBSERVE(replica, idle, rows_max, &observer_has_more);
    *more = *more || observer_has_more;
    return err;
}

bool fc_replica_has_dropped(struct fc_replica *replica)
{
    uint32_t generation;
    return next_dropped(replica, 0, &generation) != FC_E_MISSING;
}
