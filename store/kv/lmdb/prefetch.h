/* Fetching the pages of many rows at once.
 *
 * LMDB finds a row by touching its way down the map, and waits for each page that is not in memory.
 * A disk answers hundreds of requests in the time of a few, so here the ways to all rows are gone
 * side by side, a level of the tree at a time, and the system is asked for a whole level before its
 * first page is touched. Some rows are tried first: where they are in memory, that is all it costs.
 *
 * Nothing follows from what is read: a damaged page ends the way through it. For any thread. */
#ifndef FC_STORE_KV_LMDB_PREFETCH_H
#define FC_STORE_KV_LMDB_PREFETCH_H

#include "store/kv/core/kv.h"

struct fc_lmdb_map {
    uint8_t *data;
    uint32_t page_bytes; /* the system's */
    uint64_t pages;      /* in use */
};
/* `table` is its row in the table of tables, of a commit whose pages stay as they are meanwhile. */
void fc_lmdb_prefetch(const struct fc_lmdb_map *map, struct fc_span table,
                      const struct fc_kv_keys *keys);

#endif
