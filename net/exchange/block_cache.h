/* Keeps the compressed blocks of large versions, so that a hub compresses each only once however
 * many peers fetch it. store/core/replica/large_version.h defines both terms.
 *
 * The blocks are copies of documents, and must not be served once those have been replaced or
 * withdrawn. A block is therefore found only under the head that its feed had when it was read, and
 * the cache empties itself after any withdrawal. */
#ifndef FC_NET_BLOCK_CACHE_H
#define FC_NET_BLOCK_CACHE_H

#include "net/session/core_state.h"

enum {
    FC_BLOCK_CACHE_BYTES = 32 * 1024 * 1024,
    FC_BLOCK_CACHE_BLOCKS = 1024, /* keeps the search through them short */
};

struct fc_block_id {
    struct fc_hash participant;
    struct fc_hash latest_head; /* of the feed, which may be later than `version` */
    fc_version version;
    struct fc_resume from; /* where in the version the block starts */
};

struct fc_packed_block {
    struct fc_buf items, frames; /* as they are sent */
    struct fc_resume next;       /* where the next block starts */
    bool is_last;
};

void fc_packed_block_finish(struct fc_packed_block *block);

/* Returns the block, which is valid until the next call of any of these functions, or NULL. */
const struct fc_packed_block *fc_block_cache_find(struct fc_core *core,
                                                  const struct fc_block_id *id);

/* Stores a copy of the block, and evicts the oldest to make room. If memory runs out, the block is
 * not stored. */
void fc_block_cache_add(struct fc_core *core, const struct fc_block_id *id,
                        const struct fc_packed_block *block);

/* Frees a feed's blocks. Call it when the feed gets a new head, under which they are not found. */
void fc_block_cache_drop_feed(struct fc_core *core, const struct fc_hash *participant);

/* Empties the cache if documents have been withdrawn since it was filled. */
void fc_block_cache_review(struct fc_core *core);

/* Empties the cache and frees its memory. */
void fc_block_cache_clear(struct fc_core *core);

#endif
