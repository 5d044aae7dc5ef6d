/* The optional last argument of LIST, which spares sending entries that the client would drop. */
#ifndef FC_NODE_CONTROL_RPC_ENTRY_FILTER_H
#define FC_NODE_CONTROL_RPC_ENTRY_FILTER_H

#include "store/core/record/entry.h"
#include "store/util/pack.h"

struct fc_entry_filter { /* all zero: every entry passes */
    enum fc_status status;
    struct fc_span prefix; /* of the key; borrowed */
};

/* FILTER is [status or 0, prefix]. */
void fc_entry_filter_pack(const struct fc_entry_filter *filter, struct fc_buf *out);

/* If `in` is at its end, the filter passes every entry. */
struct fc_entry_filter fc_entry_filter_unpack(struct fc_unpack *in);

bool fc_entry_filter_matches(const struct fc_entry_filter *filter, const struct fc_entry *entry);

/* Whether LIST sends the entry: it matches, or it is a part, which tells the client to ask for
 * strays. */
bool fc_entry_filter_sends(const struct fc_entry_filter *filter, const struct fc_entry *entry);

#endif
