#include "node/control/rpc/early_lists.h"

void fc_early_lists_finish(struct fc_early_lists *early)
{
    for (size_t i = 0; i < FC_EARLY_LISTS_MAX; i++)
        fc_buf_finish(&early->lists[i].bytes);
}

enum fc_err fc_early_lists_add(struct fc_early_lists *early, struct fc_span list, uint64_t now_ms)
{
    struct fc_early_list *slot = &early->lists[early->next];
    early->next = (early->next + 1) % FC_EARLY_LISTS_MAX;
    fc_buf_finish(&slot->bytes);
    fc_buf_append(&slot->bytes, list.data, list.len);
    slot->since_ms = now_ms;
    return fc_buf_check(&slot->bytes);
}

void fc_early_lists_expire(struct fc_early_lists *early, uint64_t now_ms)
{
    for (size_t i = 0; i < FC_EARLY_LISTS_MAX; i++)
        if (now_ms - early->lists[i].since_ms >= FC_EARLY_LIST_MS)
            fc_buf_finish(&early->lists[i].bytes);
}

enum fc_err fc_early_lists_store(const struct fc_early_lists *early, struct fc_replica *replica)
{
    for (size_t i = 0; i < FC_EARLY_LISTS_MAX; i++) {
        const struct fc_span list = fc_buf_span(&early->lists[i].bytes);
        if (list.len == 0)
            continue;
        const enum fc_err err = fc_replica_add_record(replica, list);
        /* Skip a list whose charter has not arrived, that is stored already, or whose charter lost
         * to a pinned rival. */
        if (err != FC_OK && err != FC_E_UNKNOWN && err != FC_E_KNOWN && err != FC_E_EXCLUDED)
            return err;
    }
    return FC_OK;
}
