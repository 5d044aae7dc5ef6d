/* Read-ahead advice (madvise) for the memory map. By default the kernel reads up to megabytes
 * around each missing page. That suits table scans, but in a store larger than memory each search
 * lookup would evict pages that the next one needs. So read-ahead is off for a large store, except
 * during scans. Thread-safe. */
#ifndef FC_STORE_KV_LMDB_MADVISE_H
#define FC_STORE_KV_LMDB_MADVISE_H

#include <pthread.h>
#include <stddef.h>

struct fc_lmdb_advice {
    pthread_mutex_t mutex; /* guards the members below */
    void *map;             /* NULL if no advice is to be given */
    size_t bytes;
    unsigned scans; /* how many scans are in progress */
};

void fc_lmdb_advice_init(struct fc_lmdb_advice *advice);
void fc_lmdb_advice_finish(struct fc_lmdb_advice *advice);

/* Sets the map of a large store. Set NULL before it is moved or unmapped. */
void fc_lmdb_advice_set_map(struct fc_lmdb_advice *advice, void *map, size_t bytes);

/* The current map; call within a transaction, during which it cannot move. */
void *fc_lmdb_advice_get_map(struct fc_lmdb_advice *advice);

/* Marks the start or the end of a scan. */
void fc_lmdb_advice_pass(struct fc_lmdb_advice *advice, bool begins);

#endif
