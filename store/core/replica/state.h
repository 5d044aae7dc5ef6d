/* A replica's state in memory, and read transactions on it. This is for the other layers of the
 * store, which keep their own tables in the replica's transactions. Everything above the store uses
 * replica.h. */
#ifndef FC_STORE_CORE_REPLICA_STATE_H
#define FC_STORE_CORE_REPLICA_STATE_H

#include "store/core/memo/memo.h"
#include "store/core/replica/feed_row.h"
#include "store/core/replica/observer.h"
#include "store/core/replica/scrub_mark.h"

struct fc_replica_state {
    uint64_t epoch;
    uint64_t index;      /* of the last arrival */
    uint64_t draws;      /* of entropy that must never repeat, over the store's whole life */
    uint32_t generation; /* the last one given out */
};

/* What others keep beside a replica; it goes with it. `destroy` is called unless `data` is NULL. */
struct fc_replica_guest {
    void *data;
    void (*destroy)(void *data);
};
void fc_replica_guest_destroy(struct fc_replica_guest *guest);

struct fc_replica {
    struct fc_kv *kv;
    struct fc_shared *shared; /* or NULL */
    struct fc_txn *txn;       /* the open write transaction, or NULL */
    struct fc_verifier verifier;
    uint8_t seed[32];
    struct fc_hash federation;
    struct fc_ledger *ledger;
    bool derived; /* `ledger` is borrowed from `source` (store/derived/views/derived.h) */
    struct fc_replica *source; /* or NULL */
    uint64_t side_changes;     /* counts changes of records and contents that came without a head */
    uint64_t evidence_changes; /* counts the batches of store/derived/offers that changed any */
    bool ledger_noted;         /* the store says which ledger it holds */
    struct fc_codec *codec;    /* made when first needed; unused beside `shared` */
    struct fc_replica_state state;
    bool row_known; /* the row that was asked for last */
    struct fc_replica_row last_row;
    bool state_changed, ledger_changed, local_changed; /* since the last commit */
    bool heads_known;                                  /* `heads`, `missing`, the digest's counts */
    bool digest_known;
    struct fc_heads_sum heads;
    struct fc_buf head_list; /* store/core/replica/digest.c */
    struct fc_digest digest;
    uint64_t missing; /* contents, of all feeds */
    uint64_t takedowns_local;
    struct fc_hash awaited_pin; /* see fc_replica_pin_when_held; zero: none */
    uint8_t rove[36];           /* generation and H(key) of the last content wanted */
    struct fc_removals removals;
    struct fc_load *loads;
    bool saved_load_ended;      /* the store still has it: the next commit erases that */
    struct fc_readers *readers; /* told of every commit; or NULL */
    const struct fc_replica_observer *observer; /* or NULL; it never changes */
    struct fc_index *index, *second;     /* the observer's: the replica does not look at them */
    struct fc_thesaurus_slot *thesaurus; /* store/search/thesaurus/slot.h; or NULL */
    struct fc_cache_budget *budget;      /* store/util/cache.h; or NULL */
    struct fc_replica_guest searches;    /* store/search/run */
    struct fc_replica_guest strays;      /* store/derived/strays/strays.c */
    struct fc_replica_guest kept;        /* of whoever asks (fc_replica_keep) */
    struct fc_replica_guest helpers;     /* store/core/replica/workers.c */
    bool alone;                          /* has none: it is one of many in a simulation */
    bool at_commit;                      /* a reader's: `txn` sees one and does not write */
    bool index_forget; /* the store may have one that this replica does not keep up */
    struct fc_buf row, old, plain, frame; /* scratch, each used by one function at a time */
};

/* A transaction to read from: the open one, or one of its own until the end. */
struct fc_replica_read {
    struct fc_txn *txn;
    bool own;
};

FC_MUST_USE enum fc_err fc_replica_read_begin(struct fc_replica *replica,
                                              struct fc_replica_read *read);
void fc_replica_read_end(struct fc_replica_read *read);

/* 32 bytes that no other draw of this store gives, for those who do not know the seed. */
struct fc_hash fc_replica_draw(struct fc_replica *replica, const char *personal);

#endif
