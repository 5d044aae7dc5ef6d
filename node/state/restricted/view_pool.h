/* The list of private views, and which of them are open. A private view is a local replica, in
 * HOME/views, with the restricted offers that one reading key decrypts. The "pool" is struct
 * fc_private_views.
 *
 * Any thread may read a view. Only "the writer", the thread that writes the public replica, updates
 * views. */
#ifndef FC_NODE_STATE_RESTRICTED_VIEW_POOL_H
#define FC_NODE_STATE_RESTRICTED_VIEW_POOL_H

#include <pthread.h>
#include <stdatomic.h>

#include "node/state/restricted/decrypt.h"
#include "node/state/restricted/feed_watch.h"
#include "node/state/restricted/private_views.h"

enum { FC_PRIVATE_VIEW_SPARE_READERS = 4 };

struct fc_private_view {
    struct fc_reading_key key;
    atomic_bool ready;          /* it has caught up once, and no update has failed since */
    atomic_bool reader_waiting; /* a reader was turned away, so it is updated first */
    atomic_bool damaged;        /* to be deleted and built again */
    atomic_bool gone;           /* its reading key was removed */

    /* Guarded by the pool's mutex. While there are users, `replica` and `readers` do not change. */
    struct fc_replica *replica; /* NULL while the view is closed */
    struct fc_readers *readers; /* from which other threads open their read handles */
    struct fc_reader *spare[FC_PRIVATE_VIEW_SPARE_READERS]; /* idle readers, kept for reuse */
    /* `users` counts those who have acquired the view, and not yet released it. */
    size_t spare_count, users;
    uint64_t last_read; /* the pool's `reads` when it was last read */

    /* The rest belongs to the writer.
     *
     * Each change to a feed with encrypted entries gets a rising number, its "round"
     * (feed_watch.h). A view catches up in "cycles", each of which visits all feeds that changed
     * after `followed_round`. */
    uint64_t followed_round;   /* the round that the view has caught up with, or 0 */
    uint64_t cycle_round;      /* the round at which the current cycle began, or 0 between cycles */
    struct fc_hash cycle_next; /* the feed with which the cycle continues */
    bool cycle_incomplete;     /* the cycle has left a feed unfinished */
    bool needs_purge;          /* removed rows are still to be purged */
    bool index_incomplete;     /* the search index is being built or rebuilt */
    bool needs_reindex;        /* a rebuild of the search index is to be started */
    /* its offers' attestations, or text from linked entries, may need an update */
    bool has_offer_jobs;
    uint64_t public_changes; /* the public replica's change counter at the last such update */
    uint64_t entries;        /* the number of decrypted offers */
    /* counts of the entries that are invalid or lack their content */
    struct fc_opened_totals totals;
    enum fc_err failure; /* the last error, until an update succeeds */
    uint64_t retry_us;   /* after a failure, when to try again */
};

struct fc_private_views {
    const struct fc_home *home;
    struct fc_hash federation;
    pthread_mutex_t mutex;         /* guards `list` to `reads`, and the views' users */
    struct fc_private_view **list; /* sorted by name; only the writer changes it, under the mutex */
    size_t count, cap;
    size_t open_count; /* how many views are open */
    uint64_t reads;    /* counts reads, to find the least recently used view */

    /* The rest belongs to the writer. */
    const struct fc_log *log;
    struct fc_feed_watch watch; /* finds the feeds with encrypted entries that have changed */
    bool watch_complete;        /* the watch has searched every feed for such entries once */
    uint64_t keys_stamp;        /* the modification time of keys/ at the last poll */
    uint64_t next_poll_us;      /* when the key files are next polled */
    uint64_t next_slice_us;     /* when the next slice of work may start */
    bool recheck_keys;          /* the last poll found a change or failed: read the keys again */
    size_t turn;                /* the index of the view whose turn is next */
};

/* Opens a view if necessary, and keeps it open until fc_view_pool_release. Only the writer may
 * `create` it. Returns FC_E_MISSING if it does not exist, FC_E_AGAIN if its key is gone or it is
 * damaged, or the error from opening its store. */
enum fc_err fc_view_pool_acquire(struct fc_private_views *views, struct fc_private_view *view,
                                 bool create);

/* The same for a caller that holds the mutex. */
enum fc_err fc_view_pool_acquire_locked(struct fc_private_views *views,
                                        struct fc_private_view *view, bool create);
void fc_view_pool_release(struct fc_private_views *views, struct fc_private_view *view);

/* The index of the first view whose name is not below `name`. */
size_t fc_view_pool_find(const struct fc_private_views *views, const char *name);

/* Returns the index of a participant's first view, and sets `*count` to how many it has. */
size_t fc_view_pool_range(const struct fc_private_views *views, const struct fc_hash *participant,
                          size_t *count);

/* Returns false only if the key file is known not to exist. */
bool fc_view_pool_has_key_file(const struct fc_home *home, const char *name);

/* The remaining functions are only for the writer.
 *
 * Reads the key files, adds views for new ones, and deletes the views of those that are gone. */
enum fc_err fc_view_pool_load_keys(struct fc_private_views *views);

/* Marks open views whose directories were deleted as damaged. */
void fc_view_pool_check_directories(struct fc_private_views *views);

/* Drops the views that are gone and no longer in use from the list. */
void fc_view_pool_drop_gone(struct fc_private_views *views);

/* Closes a damaged view and deletes its files. Returns FC_E_AGAIN if it is in use; also fails with
 * FC_E_IO or FC_E_NOMEM. */
enum fc_err fc_view_pool_discard(struct fc_private_views *views, struct fc_private_view *view);

#endif
