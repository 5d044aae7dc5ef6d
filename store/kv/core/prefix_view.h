/* Key-prefixed view of a table: a transaction wrapper that adds a one-byte prefix to every key and
 * strips it again, so that two users can share a table. Other tables are unaffected. */
#ifndef FC_STORE_KV_CORE_PREFIX_VIEW_H
#define FC_STORE_KV_CORE_PREFIX_VIEW_H

#include "store/kv/core/kv.h"

struct fc_kv_prefix_view {
    struct fc_txn base;
    struct fc_txn *whole;
    enum fc_table table;
    uint8_t byte; /* must not be the largest byte */
};
/* Supports reads, writes and cursors while `side` and `whole` exist. Commit or abort only `whole`,
 * after closing the cursors. The maximum key length is one byte less than usual. */
struct fc_txn *fc_kv_prefix_view(struct fc_kv_prefix_view *side, struct fc_txn *whole,
                                 enum fc_table table, uint8_t byte);

#endif
