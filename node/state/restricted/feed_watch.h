/* Tracks which feeds with encrypted entries have changed. One watch serves all private views, the
 * local replicas of decrypted offers, so changes to other feeds cost the views nothing.
 *
 * The watch follows the public replica's arrival log, which lists records in the order in which
 * they were accepted. It keeps a stamp for each feed: a summary of the feed's state that differs
 * after any change (store/derived/views/feed_stamp.h).
 *
 * A feed's changes are searched until its first encrypted entry is found. From then on, each change
 * of its stamp increments the counter `round`, and the new value is recorded with the feed. A view
 * remembers the round that it has caught up with, and updates only the feeds with a higher one. */
#ifndef FC_NODE_STATE_RESTRICTED_FEED_WATCH_H
#define FC_NODE_STATE_RESTRICTED_FEED_WATCH_H

#include "store/derived/views/feed_stamp.h"
#include "store/derived/views/source.h"

struct fc_watched_feed {
    struct fc_hash participant;
    struct fc_feed_stamp stamp;
    uint64_t changed_round; /* the round of its last change, or 0 if it has no encrypted entries */
    bool needs_search;      /* its changes after `since` must be searched for encrypted entries */
    fc_version since;       /* 0 to search all entries */
    struct fc_change_cursor cursor; /* the position of that search */
};

struct fc_feed_watch {             /* set `source`, and zero the rest */
    struct fc_replica *source;     /* the public replica */
    struct fc_watched_feed *feeds; /* sorted by participant */
    size_t count, cap;
    uint64_t round;              /* rises with every change; 0 before the first update */
    size_t unsearched_count;     /* how many feeds are still to be searched */
    struct fc_arrival_mark mark; /* how far the arrival log has been read */
    /* the source's count of changes without a new head, at the last update */
    uint64_t side_changes;
    struct fc_buf takedowns; /* a cached summary of the takedowns, from which stamps are computed */
};

void fc_feed_watch_finish(struct fc_feed_watch *watch);

/* Whether an update would find nothing to do. */
bool fc_feed_watch_is_current(const struct fc_feed_watch *watch);

/* Makes all stamps current, then searches new entries until the deadline. The source must have no
 * open transaction. Returns the store's errors or FC_E_NOMEM. */
enum fc_err fc_feed_watch_update(struct fc_feed_watch *watch, uint64_t deadline_us);

/* Watches a feed that had encrypted entries once, even if it has none now or is gone. */
enum fc_err fc_feed_watch_add(struct fc_feed_watch *watch, const struct fc_hash *participant);

/* The index of the first feed whose id is not below `participant`. */
size_t fc_feed_watch_find(const struct fc_feed_watch *watch, const struct fc_hash *participant);

#endif
