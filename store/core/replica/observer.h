/* An observer maintains its own rows, in table INDEX, in step with a replica's entries and in the
 * same transactions. The search index is an observer. It does not influence what the replica
 * accepts, except that an error from a callback fails the transaction.
 *
 * The callbacks identify a feed by its generation, which is the number of one copy of its rows. A
 * full sync "stages" a new generation beside the current one, and then switches to it. */
#ifndef FC_STORE_CORE_REPLICA_OBSERVER_H
#define FC_STORE_CORE_REPLICA_OBSERVER_H

#include "store/core/replica/replica.h"

/* The document that comes with a changed entry. */
struct fc_observed_content {
    struct fc_span frame; /* as stored; data is NULL if no content comes with the entry */
    struct fc_span plain; /* decompressed, if available; otherwise empty */
    bool keeps;           /* the entry's previous content stays, unless `frame` replaces it */
};

/* All callbacks are required. Those that return an error code write in the replica's open
 * transaction, except for `open` and `load`. */
struct fc_replica_observer {
    /* `open` and `close` are called for the writer's replica, and for each reader's replica on that
     * reader's thread. `close` is called even if `open` failed. `load` reads the observer's state
     * from the store. */
    enum fc_err (*open)(struct fc_replica *replica);
    void (*close)(struct fc_replica *replica);
    enum fc_err (*load)(struct fc_replica *replica, struct fc_txn *txn);
    enum fc_err (*initialise)(struct fc_replica *replica); /* the store is new */

    /* These follow the stages of a transaction. If `has_changes` returns true and the transaction
     * is not committed, `load` is called to restore the observer's state. */
    void (*begun)(struct fc_replica *replica);
    enum fc_err (*committing)(struct fc_replica *replica);
    void (*ended)(struct fc_replica *replica, bool committed);
    bool (*has_changes)(const struct fc_replica *replica);

    /* `put` and `remove` are called before an entry's rows change. `old` is NULL for a new
     * entry. */
    enum fc_err (*put)(struct fc_replica *replica, uint32_t generation, const struct fc_entry *old,
                       const struct fc_entry *entry, struct fc_observed_content content);
    enum fc_err (*remove)(struct fc_replica *replica, uint32_t generation,
                          const struct fc_entry *old);
    /* These enclose a batch of `count` changes, in which each entry changes at most once. `keep` is
     * false if the batch is rolled back. */
    enum fc_err (*batch_begin)(struct fc_replica *replica, uint32_t generation, size_t count);
    enum fc_err (*batch_end)(struct fc_replica *replica, bool keep);

    /* A generation was created for a feed, made current (`kept`) or dropped, or is being purged.
     * `*left` is the number of rows that may still be deleted. */
    enum fc_err (*created)(struct fc_replica *replica, uint32_t generation,
                           const struct fc_hash *participant);
    enum fc_err (*kept)(struct fc_replica *replica, uint32_t generation);
    enum fc_err (*dropped)(struct fc_replica *replica, uint32_t generation);
    enum fc_err (*purging)(struct fc_replica *replica, uint32_t generation, uint32_t *left);
    /* The participant's status in the ledger has changed, or its feed was set aside or restored. */
    enum fc_err (*standing_changed)(struct fc_replica *replica, uint32_t generation, bool aside);

    /* A large full sync has staged an entry, whose decompressed document is `plain`. */
    enum fc_err (*staged)(struct fc_replica *replica, uint32_t generation,
                          const struct fc_entry *entry, struct fc_span plain);
    /* A full sync has paused or ended. */
    void (*sync_paused)(struct fc_replica *replica, uint32_t generation);
    /* A full sync has received all its entries. */
    enum fc_err (*sync_received)(struct fc_replica *replica);

    /* Does background merging of at most `rows_max` rows, and sets `*more` if work remains. */
    enum fc_err (*idle)(struct fc_replica *replica, uint32_t rows_max, bool *more);

    /* `check` only reads, and returns FC_E_CORRUPT if the observer's rows do not match the entries.
     * `discard` is called after a repair of the store, so that the rows are built again. */
    enum fc_err (*check)(struct fc_replica *replica);
    enum fc_err (*discard)(struct fc_replica *replica);
};

/* Calls a member that returns an error, if the replica has an observer. */
#define FC_OBSERVE(replica, member, ...)                                                           \
    ((replica)->observer ? (replica)->observer->member((replica), ##__VA_ARGS__) : FC_OK)

/* Marks the observer's rows as out of date. An observer trusts them only while table INDEX has the
 * key "I", or that key with the byte 0x80 before it, and this function deletes both. A replica that
 * is opened without an observer calls it in its first commit, because nothing maintains the rows
 * from then on. */
enum fc_err fc_observer_invalidate(struct fc_txn *txn);

#endif
