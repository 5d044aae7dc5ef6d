/* Keys of the replica's rows in table LOCAL, which holds what is not replicated. */
#ifndef FC_STORE_CORE_REPLICA_LOCAL_ROWS_H
#define FC_STORE_CORE_REPLICA_LOCAL_ROWS_H

#include "store/core/replica/feed_row.h"

struct fc_missing_key { /* of LOCAL: 'M', generation, H(key) */
    uint8_t b[37];
};
struct fc_missing_key fc_missing_key(uint32_t generation, const struct fc_hash *key_hash);
/* Records that the entry's content is missing. The caller updates the row's count. */
FC_MUST_USE enum fc_err fc_missing_put(struct fc_txn *txn, const struct fc_replica_row *row,
                                       const struct fc_entry *entry);
struct fc_local_key { /* of LOCAL: 'T', participant, H(key); or 'P', charter */
    uint8_t b[65];
    size_t len;
};
struct fc_local_key fc_takedown_key(const struct fc_hash *participant,
                                    const struct fc_hash *key_hash);

/* Rows of LOCAL about a charter. The key is the letter and the charter's hash. */
enum {
    FC_LOCAL_PIN = 'P',     /* struct fc_pin_row; empty if a release up to 0.4 wrote it */
    FC_LOCAL_IN_FORCE = 'C' /* since when: store/core/local/settling.c */
};
#define FC_LOCAL_AWAITED_PIN "W" /* the whole key; the value is the charter's hash */
struct fc_pin_row {
    uint8_t automatic;
    uint8_t rivals; /* that were known when it was pinned */
};
struct fc_local_key fc_charter_key(char kind, const struct fc_hash *charter);

#endif
