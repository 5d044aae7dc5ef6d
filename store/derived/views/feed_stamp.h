/* Feed stamps. A derived replica (derived.h) holds entries that were computed from those of another
 * replica, the source. A stamp summarises the state of one feed in the source. The code that
 * maintains the derived replica saves the stamp, and later compares it with a new one to detect
 * changes.
 *
 * A feed that is set aside, which hides it after a rollback of its head, has a stamp like any
 * other. */
#ifndef FC_STORE_DERIVED_VIEWS_FEED_STAMP_H
#define FC_STORE_DERIVED_VIEWS_FEED_STAMP_H

#include "store/core/record/record.h"
#include "store/core/replica/replica.h"
#include "store/util/pack.h"

/* The state of a feed. It changes with its entries, their contents and their visibility. */
struct fc_feed_stamp {
    /* Identifies the source's store. It changes when the store is restored or repaired. */
    uint64_t epoch;
    /* Identifies the stored copy of the feed, which a full sync replaces. It is 0 if the source
     * does not have the feed. */
    uint64_t generation;
    /* The feed's current version. The source remembers which entries were deleted only for the
     * versions after `deletes_from`. */
    fc_version version, deletes_from;
    /* The number of missing contents, and whether the feed is damaged. */
    uint64_t missing, damaged;
    /* Whether the feed's entries are marked as contested, and the last version whose entries are
     * visible. */
    uint64_t contested, visible_to;
    /* The hash of the feed's head, and a combined hash of the takedowns and blocks that affect
     * it. */
    struct fc_hash head, takedowns;
};

/* Appends all takedowns and blocks in force, in a form that only fc_feed_stamp_read reads. */
enum fc_err fc_feed_stamp_takedowns(struct fc_replica *source, struct fc_buf *out);

/* Reads a feed's stamp. `takedowns` comes from fc_feed_stamp_takedowns. */
enum fc_err fc_feed_stamp_read(struct fc_replica *source, struct fc_span takedowns,
                               const struct fc_hash *participant, struct fc_feed_stamp *out);
bool fc_feed_stamp_eq(const struct fc_feed_stamp *a, const struct fc_feed_stamp *b);

/* Whether the feed can be followed incrementally: its entries differ only by the changes after
 * `before->version`. */
bool fc_feed_stamp_continues(const struct fc_feed_stamp *before, const struct fc_feed_stamp *now);
void fc_feed_stamp_pack(const struct fc_feed_stamp *stamp, struct fc_buf *out);
void fc_feed_stamp_unpack(struct fc_unpack *in, struct fc_feed_stamp *out);

#endif
