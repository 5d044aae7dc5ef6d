/* Rebuilds the search index on the event loop, in batches that are short enough not to delay other
 * requests noticeably. There are two kinds of rebuild:
 *
 * An offline rebuild is needed when the index is unusable, for example after a large first sync.
 * Searches are refused with an error until it is complete; they are not queued.
 *
 * An online rebuild, which store/index/postings/rebuild.h calls a "renewal", fills a second index
 * while the old one serves searches. It then switches to the new index and deletes the old one. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_INDEXING_H
#define FC_NODE_DAEMON_TASKS_DERIVED_INDEXING_H

#include "node/state/config/log.h"
#include "store/core/replica/replica.h"

struct fc_indexing { /* set `replica` and `log`, and zero the rest */
    struct fc_replica *replica;
    const struct fc_log *log;
    /* The number of records that had arrived in the replica at the last check, and when that number
     * was last seen to change. They show whether anyone is writing. */
    uint64_t arrivals, arrival_us;
    uint64_t logged_us; /* when progress was last logged; 0 between rebuilds */
    uint64_t next_us;   /* earliest time of the next batch */
    /* When the first batch of an offline rebuild ended, or 0, and the entries indexed by then. */
    uint64_t timed_from_us, timed_from_entries;
    bool is_offline; /* the rebuild that was last logged is an offline one */
};

/* Returns when the next batch is due, or UINT64_MAX if no rebuild is needed or under way. */
uint64_t fc_indexing_due_us(const struct fc_indexing *indexing);

/* Call this in every turn of the loop. It runs a batch if one is due, in its own transaction, and
 * starts an online rebuild when the index needs one. A failure affects only the index.
 *
 * Set `long_reader` while a backup or verification reads the whole store. No batch runs then,
 * because the pages that it replaced could not be reused, and the file would grow. */
enum fc_err fc_indexing_run(struct fc_indexing *indexing, uint64_t now_us, bool long_reader);

#endif
