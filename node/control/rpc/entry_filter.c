#include "node/control/rpc/entry_filter.h"

#include "store/core/record/part.h"

void fc_entry_filter_pack(const struct fc_entry_filter *filter, struct fc_buf *out)
{
    fc_pack_array(out, 2);
    fc_pack_uint(out, filter->status);
    fc_pack_bin(out, filter->prefix); /* it may end within a character */
}

struct fc_entry_filter fc_entry_filter_unpack(struct fc_unpack *in)
{
    struct fc_entry_filter filter = {};
    if (in->pos == in->len)
        return filter;
    fc_unpack_array(in, 2, 2);
    filter.status = (enum fc_status)fc_unpack_uint(in, FC_STATUS_REVOKED);
    filter.prefix = fc_unpack_bin(in, in->len);
    return filter;
}

bool fc_entry_filter_matches(const struct fc_entry_filter *filter, const struct fc_entry *entry)
{
    return (filter->status == 0 || filter->status == entry->status) &&
           (filter->prefix.len == 0 || fc_span_begins(entry->key, filter->prefix));
}

bool fc_entry_filter_sends(const struct fc_entry_filter *filter, const struct fc_entry *entry)
{
    return fc_entry_filter_matches(filter, entry) || fc_part_is(entry->key);
}
