/* Cache of each document's sort keys for store/search/read/key_order.h: its version and the start
 * of its key hash. It is filled on demand, at 12 bytes per document and reader. After a commit only
 * added documents and changed entries are read. */
#ifndef FC_STORE_SEARCH_READ_KEY_COLUMNS_H
#define FC_STORE_SEARCH_READ_KEY_COLUMNS_H

#include "store/search/read/search_run.h"

/* Indexed by a document's position in its chunk. An element is 0 until it has been read. */
struct fc_key_chunk {
    uint32_t hashes[FC_DOCS_CHUNK];
    fc_version versions[FC_DOCS_CHUNK];
};

/* A zeroed struct is empty. fc_name_order_key_columns (name_order.h) returns a reader's instance.
 */
struct fc_key_columns {
    struct fc_key_chunk **chunks; /* an element is NULL if none of its documents is cached */
    size_t chunk_count;
    struct fc_key_feed *feeds; /* by generation */
    size_t feed_count;
    struct fc_cache_claim claim; /* of the chunks */
    uint64_t reads;              /* of documents and rows so far, for tests */
};

void fc_key_columns_finish(struct fc_key_columns *columns); /* leaves it empty */

/* Frees the chunks that have no visible document left. */
void fc_key_columns_trim(struct fc_key_columns *columns, const struct fc_docs *seen);

/* Caches the hashes, and optionally the versions, of the visible documents of a feed whose current
 * version is `head`. Up to `lookups_max` versions are looked up one by one; more are read in one
 * pass over the feed. Returns the store's errors, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_key_columns_fill(struct fc_key_columns *columns,
                                            struct fc_search_run *run, uint32_t generation,
                                            fc_version head, bool with_versions,
                                            uint32_t lookups_max);

#endif
