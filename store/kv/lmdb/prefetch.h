/* Batched page prefetching for many rows.
 *
 * LMDB finds a row by descending through the map, and blocks on each page that is not in memory. A
 * disk serves hundreds of requests in the time of a few, so this descends to all rows in parallel,
 * one tree level at a time, and requests a whole level before touching its first page. A few rows
 * are sampled first: if they are in memory, nothing more is done.
 *
 * Nothing depends on the data read: a damaged page only ends that descent. Thread-safe. */
#ifndef FC_STORE_KV_LMDB_PREFETCH_H
#define FC_STORE_KV_LMDB_PREFETCH_H

#include "store/kv/core/kv.h"

struct fc_lmdb_map {
    uint8_t *data;
    uint32_t page_bytes; /* equal to the system's page size */
    uint64_t pages;      /* in use */
};

/* Prefetches the pages of the rows with these keys. `table_row` is their table's row in LMDB's main
 * database, from a commit whose pages do not change meanwhile. */
void fc_lmdb_prefetch(const struct fc_lmdb_map *map, struct fc_span table_row,
                      const struct fc_kv_keys *keys);

#endif
