/* The other side of a table: a transaction as it is seen by who keeps his rows there under keys
 * that all begin with one byte, which he neither gives nor gets. So two of a kind share a table.
 * Other tables are seen as they are. */
#ifndef FC_STORE_KV_CORE_PREFIX_VIEW_H
#define FC_STORE_KV_CORE_PREFIX_VIEW_H

#include "store/kv/core/kv.h"

struct fc_kv_prefix_view {
    struct fc_txn base;
    struct fc_txn *whole;
    enum fc_table table;
    uint8_t byte; /* not the greatest */
};
/* For reading, writing and cursors, as long as `side` and `whole` last; that alone is committed or
 * aborted, and cursors are closed before. Keys are a byte shorter than they may be otherwise. */
struct fc_txn *fc_kv_prefix_view(struct fc_kv_prefix_view *side, struct fc_txn *whole,
                                 enum fc_table table, uint8_t byte);

#endif
