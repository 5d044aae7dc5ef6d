/* Direct access to the tables of a replica, without the checks of replica.h. It is for code that
 * derives, verifies or repairs a store. */
#ifndef FC_STORE_CORE_REPLICA_TABLES_H
#define FC_STORE_CORE_REPLICA_TABLES_H

#include "store/core/replica/feed_row.h"

/* From here on they follow from the feed's participant, as replicas that share have it; below they
 * are counted, so that a new one's rows come last in their tables. */
#define FC_GENERATION_NAMED 0x80000000u

/* A new one, marked to be dropped unless fc_replica_generation_keep is called for it. */
FC_MUST_USE enum fc_err fc_replica_generation_new(struct fc_replica *replica,
                                                  const struct fc_hash *participant,
                                                  uint32_t *generation);
FC_MUST_USE enum fc_err fc_replica_generation_keep(struct fc_replica *replica, uint32_t generation);
FC_MUST_USE enum fc_err fc_replica_generation_drop(struct fc_replica *replica, uint32_t generation);

bool fc_load_uses_generation(const struct fc_replica *replica, uint32_t generation);

struct fc_head_key { /* participant, version */
    uint8_t b[40];
};
struct fc_head_key fc_head_key(const struct fc_hash *participant, fc_version version);

/* A row of table HEAD; `ops` has NULL data when they are not held. */
FC_MUST_USE enum fc_err fc_replica_head_parse(struct fc_span value, struct fc_span *record,
                                              struct fc_span *ops);

FC_MUST_USE enum fc_err fc_replica_arrival_add(struct fc_replica *replica, enum fc_record_type type,
                                               const struct fc_hash *subject,
                                               const struct fc_hash *hash, fc_version version,
                                               uint64_t accepted_ms);
/* When a feed's held head was accepted; 0 when that is not known. */
FC_MUST_USE enum fc_err fc_replica_arrival_accepted(struct fc_txn *txn,
                                                    const struct fc_hash *participant,
                                                    uint64_t *accepted_ms);
FC_MUST_USE enum fc_err fc_replica_arrival_drop(struct fc_replica *replica,
                                                enum fc_record_type type,
                                                const struct fc_hash *subject);
FC_MUST_USE enum fc_err fc_replica_arrival_parse(struct fc_span key, struct fc_span value,
                                                 struct fc_arrival *out);
/* The record an arrival is of, in the store. */
FC_MUST_USE enum fc_err fc_replica_arrival_record(struct fc_txn *txn, struct fc_arrival *arrival);

/* Where a feed's held head stands in the arrival log. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_replica_arrival_index(struct fc_txn *txn,
                                                 const struct fc_hash *participant,
                                                 uint64_t *index);

/* [w] Notes that this arrival brought this head (store/core/replica/news.c). */
FC_MUST_USE enum fc_err fc_replica_step_add(struct fc_replica *replica,
                                            const struct fc_hash *participant, uint64_t index,
                                            const struct fc_head *head, uint64_t accepted_ms);

/* The same for who knows what is there. */
struct fc_entry_put {
    const struct fc_entry *old; /* NULL: nothing */
    const struct fc_entry *entry;
    struct fc_span frame;
    struct fc_span plain; /* what the frame holds, from who has it at hand; else empty */
    bool fresh;
};
FC_MUST_USE enum fc_err fc_replica_entry_write(struct fc_replica *replica,
                                               struct fc_replica_row *row,
                                               const struct fc_entry_put *put);
/* FC_E_MISSING when it is not there. `version` 0: not kept among the recent deletes. */
FC_MUST_USE enum fc_err fc_replica_entry_delete(struct fc_replica *replica,
                                                struct fc_replica_row *row,
                                                const struct fc_hash *key_hash, fc_version version);

/* Whether a block or a takedown, of governors or of this node, covers a content. */
FC_MUST_USE enum fc_err fc_replica_withheld(struct fc_replica *replica, struct fc_txn *txn,
                                            const struct fc_hash *participant,
                                            const struct fc_entry *entry, bool *withheld);

/* What a content of that size commits to. FC_E_SIGNATURE when it has another size. */
FC_MUST_USE enum fc_err fc_replica_content_commit(struct fc_replica *replica,
                                                  const struct fc_content *content, uint64_t size,
                                                  struct fc_hash *commitment);

/* Pins a held charter and all before it. An automatic pin leaves existing ones as they are. */
FC_MUST_USE enum fc_err fc_replica_pin_as(struct fc_replica *replica, const struct fc_hash *charter,
                                          bool automatic);
/* Deletes a record and its arrival from the store, but not from the ledger. */
FC_MUST_USE enum fc_err fc_replica_drop_record(struct fc_replica *replica,
                                               const struct fc_hash *hash);
/* A ledger filled from the store, and what this node alone decided. */
FC_MUST_USE enum fc_err fc_replica_ledger_load(struct fc_replica *replica, struct fc_txn *txn,
                                               struct fc_verifier verifier,
                                               struct fc_ledger **ledger);

/* Makes the replica's ledger what the store holds. */
FC_MUST_USE enum fc_err fc_replica_ledger_reload(struct fc_replica *replica, struct fc_txn *txn);

/* Iterates over the full syncs in progress that have staged rows. Start with `*cursor` set to the
 * replica's `loads`. Returns the next one's feed, borrowed from that load, or NULL at the end. */
const struct fc_feed *fc_load_next_staged(struct fc_load **cursor);

#endif
