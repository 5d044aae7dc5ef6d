/* Feed stamps, by which the owner of a derived replica detects that a feed of its source has
 * changed. Feeds that are set aside are read like any other. */
#ifndef FC_STORE_DERIVED_VIEWS_FEED_STAMP_H
#define FC_STORE_DERIVED_VIEWS_FEED_STAMP_H

#include "store/core/record/record.h"
#include "store/core/replica/replica.h"
#include "store/util/pack.h"

/* The state of a feed. It changes with its entries, their contents and their visibility. */
struct fc_feed_stamp {
    uint64_t epoch;      /* of the source; changes with a restore or a repair */
    uint64_t generation; /* 0 if the source does not have the feed */
    /* The feed's version, and the version after which it has kept its deletions. */
    fc_version version, deletes_from;
    /* The number of missing contents, and whether the feed is damaged. */
    uint64_t missing, damaged;
    uint64_t contested, visible_to; /* `visible_to` is the last version that is not hidden */
    struct fc_hash head, takedowns;
};

/* Appends all takedowns and blocks in force, in a form that only fc_feed_stamp_read reads. */
FC_MUST_USE enum fc_err fc_feed_stamp_takedowns(struct fc_replica *source, struct fc_buf *out);

/* Reads a feed's stamp. `takedowns` comes from fc_feed_stamp_takedowns. */
FC_MUST_USE enum fc_err fc_feed_stamp_read(struct fc_replica *source, struct fc_span takedowns,
                                           const struct fc_hash *participant,
                                           struct fc_feed_stamp *out);
bool fc_feed_stamp_eq(const struct fc_feed_stamp *a, const struct fc_feed_stamp *b);

/* Whether the feed can be followed incrementally: its entries differ only by the changes after
 * `before->version`. */
bool fc_feed_stamp_continues(const struct fc_feed_stamp *before, const struct fc_feed_stamp *now);
void fc_feed_stamp_pack(const struct fc_feed_stamp *stamp, struct fc_buf *out);
void fc_feed_stamp_unpack(struct fc_unpack *in, struct fc_feed_stamp *out);

#endif
