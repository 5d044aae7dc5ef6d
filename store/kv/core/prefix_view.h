/* Key-prefixed view of a table: a transaction wrapper that adds a one-byte prefix to every key and
 * strips it again, so that two users can share a table. Other tables are unaffected. */
#ifndef FC_STORE_KV_CORE_PREFIX_VIEW_H
#define FC_STORE_KV_CORE_PREFIX_VIEW_H

#include "store/kv/core/kv.h"

struct fc_kv_prefix_view {
    struct fc_txn base;
    struct fc_txn *whole; /* the transaction that is wrapped */
    enum fc_table table;
    uint8_t prefix; /* must be less than UINT8_MAX */
};

/* Initialises `view` and returns it as a transaction, which supports reads, writes and cursors as
 * long as `view` and `inner` exist. Commit or abort only `inner`, after closing the cursors. The
 * maximum key length is one byte less than usual. */
struct fc_txn *fc_kv_prefix_view(struct fc_kv_prefix_view *view, struct fc_txn *inner,
                                 enum fc_table table, uint8_t prefix);

#endif
