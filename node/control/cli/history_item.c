#include "node/control/cli/history_item.h"

enum fc_err fc_history_item_read(struct fc_unpack *in, struct fc_history_item *item)
{
    fc_unpack_array(in, 2, 2);
    const struct fc_span record = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
    item->ops = fc_unpack_bin(in, FC_OPS_BYTES_MAX);
    if (in->err != FC_OK)
        return in->err;
    const enum fc_err err = fc_record_parse(record, &item->record);
    if (err != FC_OK)
        return err;
    return fc_head_parse(&item->record, &item->head);
}
