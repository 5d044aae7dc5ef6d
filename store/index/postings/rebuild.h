/* Rebuilds the search index from the entries, in steps. There are two kinds of rebuild. A stale
 * index is cleared and refilled in place, and searches are refused meanwhile. A healthy one gets a
 * "renewal": a second index is filled while the first serves queries, and then replaces it. The
 * functions with "build" in their names advance whichever is under way.
 *
 * These functions open their own transactions, so none may be open. They return FC_E_ARG if the
 * replica has no index. After a store error they may be called again. */
#ifndef FC_STORE_INDEX_POSTINGS_REBUILD_H
#define FC_STORE_INDEX_POSTINGS_REBUILD_H

#include "store/index/postings/observer.h"

/* Does the next step of a rebuild: about the work of indexing `entries_max` entries. Repeat it
 * until the index is ready and no renewal is under way. The replica may be used freely between
 * steps. */
enum fc_err fc_replica_index_build(struct fc_replica *replica, uint32_t entries_max);

/* Begins a renewal, unless a rebuild is already under way. */
enum fc_err fc_replica_index_renew(struct fc_replica *replica);

/* Marks the index as stale, so that it has to be rebuilt. */
enum fc_err fc_replica_index_discard(struct fc_replica *replica);

/* Every indexed version of an entry takes a new document number, and numbers are not reused until a
 * rebuild starts from 0 again. Returns whether `count` numbers have been used up, most of them for
 * documents that no longer exist. */
bool fc_replica_index_has_numbered(struct fc_replica *replica, uint32_t count);

struct fc_index_progress {
    uint64_t done, total;  /* approximate numbers of entries */
    uint64_t seconds_left; /* at the rate so far; at least 1 */
};

/* Records how many entries a second the rebuild indexes. The store has no clock of its own. */
void fc_replica_note_index_rate(struct fc_replica *replica, uint32_t entries_per_s);

enum fc_err fc_replica_index_progress(struct fc_replica *replica, struct fc_index_progress *at);

/* Reports the progress of the second index, while a renewal fills it. */
enum fc_err fc_replica_renewal_progress(struct fc_replica *replica, struct fc_index_progress *at);

/* Runs a complete rebuild in one call, and reports to `progress` along the way. */
enum fc_err fc_replica_reindex(struct fc_replica *replica,
                               void (*progress)(void *ctx, const struct fc_index_progress *at),
                               void *ctx);

/* Like fc_replica_index_build, but calls `has_time` after every millisecond or so of work, and
 * commits once that returns false. Work that cannot be divided runs on a background thread. */
enum fc_err fc_replica_index_build_while(struct fc_replica *replica, bool (*has_time)(void *ctx),
                                         void *ctx);

/* Whether the rebuild is waiting for its background thread. Meanwhile, steps return at once. */
bool fc_replica_index_build_waits(const struct fc_replica *replica);

#endif
