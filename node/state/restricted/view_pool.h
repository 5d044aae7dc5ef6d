/* The list of private views, and which of them are open. */
#ifndef FC_NODE_STATE_RESTRICTED_VIEW_POOL_H
#define FC_NODE_STATE_RESTRICTED_VIEW_POOL_H

#include <pthread.h>
#include <stdatomic.h>

#include "node/state/restricted/decrypt.h"
#include "node/state/restricted/views.h"
#include "node/state/restricted/watch.h"

enum { FC_PRIVATE_VIEW_SPARE_READERS = 4 };

struct fc_private_view {
    struct fc_reading_key key;
    atomic_bool ready;   /* it has caught up once, and no update has failed since */
    atomic_bool wanted;  /* a reader was turned away, so it goes first */
    atomic_bool damaged; /* to be deleted and built again */
    atomic_bool gone;    /* its key is */
    /* Guarded by the mutex. While there are users, the first two do not change. */
    struct fc_replica *replica; /* NULL: closed */
    struct fc_readers *readers;
    struct fc_reader *spare[FC_PRIVATE_VIEW_SPARE_READERS];
    size_t spare_count, users;
    uint64_t last_read; /* a value of `reads` */
    /* The writer's. A cycle visits the feeds that changed after round `followed`, in order. */
    uint64_t followed, cycle_round;
    struct fc_hash cycle_next;
    bool cycle_incomplete;
    bool untidy, unindexed, reindex;
    bool has_offer_jobs;     /* store/derived/offers may have some */
    uint64_t public_changes; /* fc_offer_public_changes, when it last had none */
    uint64_t entries;
    struct fc_opened_totals totals;
    enum fc_err failure;
    uint64_t retry_us;
};

struct fc_private_views {
    const struct fc_home *home;
    struct fc_hash federation;
    pthread_mutex_t mutex;         /* guards `list` to `reads`, and the views' users */
    struct fc_private_view **list; /* sorted by name; only the writer changes it, under the mutex */
    size_t count, cap;
    size_t open;
    uint64_t reads;
    /* The writer's. */
    const struct fc_log *log;
    struct fc_feed_watch watch;
    bool watch_complete; /* it has searched every feed once */
    uint64_t keys_stamp, poll_us, next_us;
    bool keys_unsettled; /* they changed before the last poll */
    size_t turn;
};

/* Opens a view if necessary, and keeps it open until the release. Only the writer may `create` it.
 * FC_E_MISSING; FC_E_AGAIN: it is gone or damaged; errors of opening a store. */
FC_MUST_USE enum fc_err fc_view_pool_acquire(struct fc_private_views *views,
                                             struct fc_private_view *view, bool create);
/* The same for a caller that holds the mutex. */
FC_MUST_USE enum fc_err fc_view_pool_acquire_locked(struct fc_private_views *views,
                                                    struct fc_private_view *view, bool create);
void fc_view_pool_release(struct fc_private_views *views, struct fc_private_view *view);
/* The index of the first view whose name is not below `name`. */
size_t fc_view_pool_find(const struct fc_private_views *views, const char *name);
/* The first view of a participant, and through `*count` how many it has. */
size_t fc_view_pool_range(const struct fc_private_views *views, const struct fc_hash *participant,
                          size_t *count);
bool fc_view_pool_has_key_file(const struct fc_home *home, const char *name);

/* For the writer: */
/* Reads the key files, adds views for new ones, and deletes the views of those that are gone. */
FC_MUST_USE enum fc_err fc_view_pool_load_keys(struct fc_private_views *views);
/* Marks open views whose directories were deleted as damaged. */
void fc_view_pool_check_directories(struct fc_private_views *views);
/* Drops the views that are gone and no longer in use from the list. */
void fc_view_pool_drop_gone(struct fc_private_views *views);
/* Closes a view and deletes its files. FC_E_AGAIN: it is in use. FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_view_pool_discard(struct fc_private_views *views,
                                             struct fc_private_view *view);

#endif
