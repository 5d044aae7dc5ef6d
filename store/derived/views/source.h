/* Reads the source of a derived replica (derived.h): its feeds, and the entries that have changed
 * in them. Feeds that are set aside, which hides them after a rollback of their head, are read like
 * any other. */
#ifndef FC_STORE_DERIVED_VIEWS_SOURCE_H
#define FC_STORE_DERIVED_VIEWS_SOURCE_H

#include "store/core/replica/replica.h"
#include "store/util/pack.h"

/* Returns a counter of the changes that reached the source without a new head, such as a takedown
 * or a document that arrived late. When it has risen, any feed may have changed. The counter is not
 * stored on disk. */
uint64_t fc_derived_side_changes(const struct fc_replica *source);

/* Appends the ids of all feeds, in order. */
enum fc_err fc_derived_source_feeds(struct fc_replica *source, struct fc_buf *ids);

/* Like fc_replica_entry, but returns FC_E_MISSING for a damaged row. */
enum fc_err fc_derived_source_entry(struct fc_replica *source, const struct fc_hash *participant,
                                    const struct fc_hash *key_hash, struct fc_buf *storage,
                                    struct fc_entry *out);

/* Whether the source would withhold an entry with this key and key hash. */
enum fc_err fc_derived_source_withholds(struct fc_replica *source,
                                        const struct fc_hash *participant,
                                        const struct fc_entry *entry, bool *withholds);

/* Selects entries of one participant's feed that changed after version `since`. If `wanted` is set,
 * the scan finds the existing entries whose keys it accepts. If it is NULL, the scan finds the
 * entries that were deleted. */
struct fc_change_scan {
    struct fc_hash participant;
    fc_version since; /* 0 selects all entries */
    bool (*wanted)(struct fc_span key);
};

struct fc_change_cursor { /* the last row that was read; all zero at first */
    fc_version version;
    struct fc_hash key_hash;
};

/* Moves `cursor` to the next entry that the scan selects, and adds the number of rows read to
 * `*rows`. Returns FC_E_MISSING at the end. If there is no such entry among the next few hundred
 * rows, moves the cursor past them and returns FC_E_AGAIN. */
enum fc_err fc_change_scan_next(struct fc_replica *source, const struct fc_change_scan *scan,
                                struct fc_change_cursor *cursor, uint64_t *rows);

/* Calls back for each entry of a feed's generation whose content is missing. A return other than
 * FC_OK stops and is returned. */
enum fc_err fc_derived_source_each_missing(struct fc_replica *source, uint32_t generation,
                                           enum fc_err (*each)(void *ctx,
                                                               const struct fc_hash *key_hash),
                                           void *ctx);

#endif
