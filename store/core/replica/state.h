/* A replica's state in memory, and read transactions on it. This is for the other layers of the
 * store, which keep their own tables in the replica's transactions. Everything above the store uses
 * replica.h.
 *
 * Besides the store and the ledger, the state has caches, the catch-ups in progress, and slots for
 * the data of higher layers, such as the search index. The thread that writes has one such state,
 * and each reading thread has its own. */
#ifndef FC_STORE_CORE_REPLICA_STATE_H
#define FC_STORE_CORE_REPLICA_STATE_H

#include "store/core/memo/memo.h"
#include "store/core/replica/damage.h"
#include "store/core/replica/feed_row.h"
#include "store/core/replica/observer.h"
#include "store/core/replica/removals.h"

/* The counters that are stored in table META. The "arrival log" lists the replica's records in the
 * order in which it accepted them. */
struct fc_replica_state {
    uint64_t epoch;      /* identifies the arrival log; changes after a restore or repair */
    uint64_t index;      /* the index of the last arrival */
    uint64_t draws;      /* calls of fc_replica_draw in the store's lifetime */
    uint32_t generation; /* the last sequential generation number */
    /* The tag for new arrivals (arrival_tags.h), or 0. It is not stored with the counters, but
     * readers get it with them. */
    uint32_t tag;
};

/* Another module's data that is attached to a replica and destroyed with it. `destroy` is called
 * unless `data` is NULL. */
struct fc_replica_guest {
    void *data;
    void (*destroy)(void *data);
};

void fc_replica_guest_destroy(struct fc_replica_guest *guest);

struct fc_replica_totals { /* as in struct fc_replica; the digest has no hash */
    struct fc_heads_sum heads;
    struct fc_digest digest;
    uint64_t missing, newest_ms;
};

struct fc_replica {
    struct fc_kv *kv;
    struct fc_shared *shared; /* caches shared in a simulation, or NULL */
    struct fc_txn *txn;       /* the open write transaction, or NULL */
    struct fc_verifier verifier;
    uint8_t seed[32]; /* the secret input of fc_replica_draw */
    struct fc_hash federation;
    struct fc_ledger *ledger;
    /* A derived replica holds entries that were computed from those of another replica, its
     * `source`, and borrows that replica's ledger (store/derived/views/derived.h). */
    bool derived;
    struct fc_replica *source; /* NULL unless the replica is derived */
    /* Counts the changes of records and contents that came without a head. The feeds' versions do
     * not show these changes, so derived data watches this counter. */
    uint64_t side_changes;
    uint64_t withdrawals; /* see fc_replica_withdrawals */
    /* Counts the batches in which store/derived/offers changed the evidence that it derives for
     * offers. */
    uint64_t evidence_changes;
    /* Table META has a row with the ledger's id, by which a simulated replica finds a shared copy
     * of its ledger. */
    bool ledger_noted;
    struct fc_codec *codec; /* compressor, created on first use; unused if `shared` is set */
    struct fc_replica_state state;

    bool row_known; /* `last_row` caches the most recently used feed row */
    struct fc_replica_row last_row;
    /* Whether `state`, the ledger or table LOCAL has changed since the last commit. */
    bool state_changed, ledger_changed, local_changed;

    /* The digest summarises the replica, so that two peers can see whether they differ. It and the
     * totals over all feeds are cached here (digest.c). `heads_known` says that `heads`, `missing`
     * and the digest's counts are valid. `digest_known` says that the digest's hash is valid. */
    bool heads_known;
    bool digest_known;
    struct fc_heads_sum heads; /* the sum of the hashes of the feeds' heads */
    struct fc_buf head_list;   /* the list of heads that is hashed to give the digest */
    struct fc_digest digest;
    uint64_t missing;   /* the number of contents still to be fetched */
    uint64_t newest_ms; /* the latest time in the head of a feed that is not set aside */
    /* Only in a reader's replica: the totals as the writer had them at the commit, or NULL; and the
     * arrival up to which `head_list` is known. */
    const struct fc_replica_totals *writer_totals;
    uint64_t listed_arrival;
    struct fc_hash operator_id; /* see fc_replica_set_operator */
    uint32_t index_rate;        /* see fc_replica_note_index_rate */

    uint64_t takedowns_local; /* the number of this node's own takedowns */
    /* The hash of a charter that is to be pinned (chosen over any rival) when it arrives, or
     * zero. */
    struct fc_hash awaited_pin;
    /* The position at which fc_replica_wanted resumes its scan for missing documents: a generation
     * (4 bytes) and a key hash (32). */
    uint8_t rove[36];
    struct fc_damage_listener damage_listener;
    struct fc_buf damaged;                /* the documents that are known to be (damage.c) */
    size_t damaged_turn, damaged_reviews; /* which of them are requested and read next */
    struct fc_removals removals;          /* whether deleted data awaits scrubbing */
    struct fc_load *loads;                /* linked list of the catch-ups in progress */
    bool saved_load_ended;                /* the next commit must erase a load's saved progress */
    struct fc_readers *readers;           /* notified of every commit; may be NULL */

    /* The callbacks that maintain the search index, or NULL. This never changes. */
    const struct fc_replica_observer *observer;
    /* `index` is the active search index. `second` is NULL except during an online rebuild, when it
     * is the other copy. Both belong to the observer, and are opaque to the replica. */
    struct fc_index *index, *second;
    struct fc_thesaurus_slot *thesaurus; /* the thesaurus that searches use, or NULL */
    struct fc_cache_budget *budget;      /* the memory limit for caches, or NULL */
    struct fc_replica_guest searches;    /* data that store/search/run keeps between searches */
    struct fc_replica_guest strays;      /* the cache of the checks for stray entries */
    struct fc_replica_guest kept;        /* the caller's data (fc_replica_keep) */
    struct fc_replica_guest worker_pool; /* the thread pool of workers.c */

    bool alone;     /* uses no worker threads, as in a simulation */
    bool at_commit; /* a reader's replica: `txn` is a read-only snapshot */
    /* The replica was opened without an observer, so the next commit must mark the stored search
     * index as out of date. */
    bool index_forget;
    struct fc_buf row, old, plain, frame; /* scratch, each used by one function at a time */
};

/* A transaction to read from: the replica's open one, or else a temporary one. */
struct fc_replica_read {
    struct fc_txn *txn;
    bool own; /* it is temporary, and fc_replica_read_end closes it */
};

enum fc_err fc_replica_read_begin(struct fc_replica *replica, struct fc_replica_read *read);
void fc_replica_read_end(struct fc_replica_read *read);

/* Returns 32 pseudo-random bytes that never repeat in this store, and are unpredictable without the
 * seed. `personal` is the hash's domain separation string. */
struct fc_hash fc_replica_draw(struct fc_replica *replica, const char *personal);

#endif
