/* Keys of the replica's rows in table LOCAL, which holds what is not replicated. */
#ifndef FC_STORE_CORE_REPLICA_LOCAL_ROWS_H
#define FC_STORE_CORE_REPLICA_LOCAL_ROWS_H

#include "store/core/replica/feed_row.h"

/* The key that marks a content as missing: 'M', the generation (4 bytes) and H(key) (32). */
struct fc_missing_key {
    uint8_t b[37];
};

struct fc_missing_key fc_missing_key(uint32_t generation, const struct fc_hash *key_hash);

/* Records that the entry's content is missing. The caller updates the row's count. */
enum fc_err fc_missing_put(struct fc_txn *txn, const struct fc_replica_row *row,
                           const struct fc_entry *entry);

/* A key of variable length: a letter for the kind of row, and one or two hashes. */
struct fc_local_key {
    uint8_t b[65];
    size_t len;
};

/* Returns the key of a takedown on this node alone: 'T', the participant and H(key). */
struct fc_local_key fc_takedown_key(const struct fc_hash *participant,
                                    const struct fc_hash *key_hash);

/* The kinds of row that are about a charter. The key is the letter and the charter's hash. To "pin"
 * a charter is to choose it over any rival with the same predecessor. */
enum {
    FC_LOCAL_PIN = 'P',     /* struct fc_pin_row; empty if a release up to 0.4 wrote it */
    FC_LOCAL_IN_FORCE = 'C' /* when its settling period began (store/core/local/settling.c) */
};

/* The complete key of the row with the hash of a charter that is to be pinned when it arrives. */
#define FC_LOCAL_AWAITED_PIN "W"

struct fc_pin_row {
    uint8_t automatic; /* 1 if the node pinned it by itself */
    uint8_t rivals;    /* how many rivals were known at that time */
};

/* `kind` is FC_LOCAL_PIN or FC_LOCAL_IN_FORCE. */
struct fc_local_key fc_charter_key(char kind, const struct fc_hash *charter);

#endif
