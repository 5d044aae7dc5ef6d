#include "store/core/replica/updates/load_differences.h"

#include "store/core/replica/load_priv.h"

enum fc_err fc_load_differences(const struct fc_load *load, fc_difference_visitor *visit, void *ctx)
{
    struct fc_buf hold = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < load->item_count && err == FC_OK; i++) {
        const struct fc_load_item *item = &load->items[i];
        struct fc_entry entry;
        fc_buf_clear(&hold);
        err = fc_replica_entry(load->replica, &load->row.feed.participant, &item->key_hash, &hold,
                               &entry);
        if (err == FC_E_MISSING && !item->deleted)
            visit(ctx, FC_DIFFERENCE_ONLY_THERE,
                  fc_span(load->bytes.data + item->offset, item->key_len), 0);
        else if (err == FC_OK && item->deleted)
            visit(ctx, FC_DIFFERENCE_ONLY_HERE, entry.key, entry.version);
        else if (err == FC_OK && (!fc_hash_eq(&entry.commitment, &item->commitment) ||
                                  entry.status != item->status))
            visit(ctx, FC_DIFFERENCE_CHANGED, entry.key, entry.version);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    fc_buf_finish(&hold);
    return err;
}
