/* A cache of the values by which key_order.h sorts documents: each entry's version, and the first
 * four bytes of its key hash. Each thread's handle on the replica (a "reader") has its own cache,
 * which is filled on demand and takes 12 bytes per document. After a commit, only added documents
 * and changed entries are read. */
#ifndef FC_STORE_SEARCH_READ_KEY_COLUMNS_H
#define FC_STORE_SEARCH_READ_KEY_COLUMNS_H

#include "store/search/read/search_run.h"

/* The values for one chunk, a range of 65,536 document numbers. The arrays are indexed by a
 * document's position in the chunk. An element is 0 until it has been read. */
struct fc_key_chunk {
    uint32_t hashes[FC_DOCS_CHUNK];
    fc_version versions[FC_DOCS_CHUNK];
};

struct fc_key_columns {
    uint64_t epoch;  /* identifies the index whose document numbers are used */
    uint64_t commit; /* the last one seen; if 0, the values are valid for one search only */
    struct fc_key_chunk **chunks; /* an element is NULL if none of its documents is cached */
    size_t chunk_count;
    /* How current each feed's values are. Indexed by generation, the number of a feed's stored
     * copy. */
    struct fc_key_feed *feeds;
    size_t feed_count;
    struct fc_cache_claim claim; /* the chunks' share of the memory budget */
    uint64_t reads;              /* of documents and rows so far, for tests */
};

/* Gets the reader's cache, without the chunks that have no visible document. It is emptied if
 * document numbers may have been reassigned, which happens with a new index and after an aborted
 * transaction. Fails with FC_E_NOMEM. */
enum fc_err fc_key_columns_open(struct fc_search_run *run, struct fc_key_columns **columns);
void fc_key_columns_destroy(struct fc_key_columns *columns); /* NULL is fine */

/* Caches the hashes of one feed's visible documents, and also their versions if `with_versions` is
 * set. `generation` identifies the feed, and `head` is its current version. Up to `lookups_max`
 * versions are looked up one by one; more are read in one pass over the feed. Returns the store's
 * errors, or FC_E_NOMEM. */
enum fc_err fc_key_columns_fill(struct fc_key_columns *columns, struct fc_search_run *run,
                                uint32_t generation, fc_version head, bool with_versions,
                                uint32_t lookups_max);

#endif
