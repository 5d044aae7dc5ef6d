/* Direct access to the tables of a replica, without the checks of replica.h. It is for code that
 * derives, verifies or repairs a store. Functions that change the store need the write
 * transaction. */
#ifndef FC_STORE_CORE_REPLICA_TABLES_H
#define FC_STORE_CORE_REPLICA_TABLES_H

#include "store/core/replica/feed_row.h"

/* A generation is one copy of a feed's rows. Numbers from this one up are derived from the
 * participant's id, so that simulated replicas can share rows. Lower ones are sequential, so that a
 * new generation's rows are appended to their tables. */
#define FC_GENERATION_NAMED 0x80000000u

/* Allocates a generation. It is marked as dropped until fc_replica_generation_keep is called. */
enum fc_err fc_replica_generation_new(struct fc_replica *replica, const struct fc_hash *participant,
                                      uint32_t *generation);
/* Removes a generation's drop mark, so that its rows are not purged. */
enum fc_err fc_replica_generation_keep(struct fc_replica *replica, uint32_t generation);

/* Marks a generation's rows for purging by fc_replica_tidy. */
enum fc_err fc_replica_generation_drop(struct fc_replica *replica, uint32_t generation);

/* Whether a full sync in progress is staging rows under this generation. */
bool fc_load_uses_generation(const struct fc_replica *replica, uint32_t generation);

/* A key of table HEAD: the participant (32 bytes) and the version (8). */
struct fc_head_key {
    uint8_t b[40];
};

struct fc_head_key fc_head_key(const struct fc_hash *participant, fc_version version);

/* Splits a value of table HEAD into spans that borrow from it. `ops->data` is NULL if the head was
 * stored without its operations. */
enum fc_err fc_replica_head_parse(struct fc_span value, struct fc_span *record,
                                  struct fc_span *ops);

/* Appends a record to the arrival log, which lists the replica's records in the order in which it
 * accepted them. The log has one arrival per `subject`, so the previous one is replaced. The
 * subject is the participant for a head, and the record's hash otherwise. `hash` is always the
 * record's hash. */
enum fc_err fc_replica_arrival_add(struct fc_replica *replica, enum fc_record_type type,
                                   const struct fc_hash *subject, const struct fc_hash *hash,
                                   fc_version version, uint64_t accepted_ms);

/* Gets the time when a feed's current head was accepted, or 0 if that is unknown. */
enum fc_err fc_replica_arrival_accepted(struct fc_txn *txn, const struct fc_hash *participant,
                                        uint64_t *accepted_ms);

/* Removes a subject from the arrival log. */
enum fc_err fc_replica_arrival_drop(struct fc_replica *replica, enum fc_record_type type,
                                    const struct fc_hash *subject);

/* Decodes a row of table ARRIVAL, which does not contain the record itself. */
enum fc_err fc_replica_arrival_parse(struct fc_span key, struct fc_span value,
                                     struct fc_arrival *out);

/* Sets `arrival->record` to the record's bytes, which are borrowed from the store. */
enum fc_err fc_replica_arrival_record(struct fc_txn *txn, struct fc_arrival *arrival);

/* Gets the index of a feed's current head in the arrival log, or returns FC_E_MISSING. */
enum fc_err fc_replica_arrival_index(struct fc_txn *txn, const struct fc_hash *participant,
                                     uint64_t *index);

/* Records a "step": the fact that this head arrived at position `index` of the arrival log. The log
 * itself keeps only a feed's current head. Steps are kept for its recent earlier heads too, so that
 * an entry's version shows when the entry arrived (news.h). */
enum fc_err fc_replica_step_add(struct fc_replica *replica, const struct fc_hash *participant,
                                uint64_t index, const struct fc_head *head, uint64_t accepted_ms);

/* The arguments of fc_replica_entry_write. */
struct fc_entry_put {
    const struct fc_entry *old;   /* the entry that is replaced, or NULL */
    const struct fc_entry *entry; /* must not borrow from the store */
    struct fc_span frame; /* the compressed content; NULL data keeps the one that is present */
    struct fc_span plain; /* the decompressed content if available; otherwise empty */
    bool fresh;           /* the key is new to the generation, and keys come in order */
};

/* Writes an entry, and updates its content, the tables that index it and the counts in `row`. */
enum fc_err fc_replica_entry_write(struct fc_replica *replica, struct fc_replica_row *row,
                                   const struct fc_entry_put *put);

/* Deletes an entry, and logs that among the recent deletes unless `version` is 0. Returns
 * FC_E_MISSING if there is no such entry. */
enum fc_err fc_replica_entry_delete(struct fc_replica *replica, struct fc_replica_row *row,
                                    const struct fc_hash *key_hash, fc_version version);

/* Sets `*withheld` to whether the entry's document must be withheld, because its key is blocked or
 * because the governors or this node have taken it down. */
enum fc_err fc_replica_withheld(struct fc_replica *replica, struct fc_txn *txn,
                                const struct fc_hash *participant, const struct fc_entry *entry,
                                bool *withheld);

/* Computes a document's commitment, which is its salted hash. Returns FC_E_SIGNATURE if its
 * decompressed size is not `size`. */
enum fc_err fc_replica_content_commit(struct fc_replica *replica, const struct fc_content *content,
                                      uint64_t size, struct fc_hash *commitment);

/* Pins a stored charter and all before it, which means that this node chooses them over any rivals.
 * `automatic` says that the node does so by itself, and then existing pins are left as they are. */
enum fc_err fc_replica_pin_as(struct fc_replica *replica, const struct fc_hash *charter,
                              bool automatic);

/* Deletes a record and its arrival from the store, but not from the ledger. */
enum fc_err fc_replica_drop_record(struct fc_replica *replica, const struct fc_hash *hash);

/* Builds a new ledger from the stored records and this node's pins. The caller destroys it. */
enum fc_err fc_replica_ledger_load(struct fc_replica *replica, struct fc_txn *txn,
                                   struct fc_verifier verifier, struct fc_ledger **ledger);

/* Replaces the replica's ledger with one loaded from the store. */
enum fc_err fc_replica_ledger_reload(struct fc_replica *replica, struct fc_txn *txn);

/* Iterates over the full syncs in progress that have staged rows. Start with `*cursor` set to the
 * replica's `loads`. Returns the next one's feed, borrowed from that load, or NULL at the end. */
const struct fc_feed *fc_load_next_staged(struct fc_load **cursor);

#endif
