/* What the system is told of how the map is read. Unasked, it reads up to megabytes around each
 * page that is missed. That suits who goes through a table; but in a store larger than memory each
 * look-up of a search would push out what the next one needs. So a large store's pages are read one
 * by one, except while somebody goes through many. For any thread. */
#ifndef FC_STORE_KV_LMDB_ADVICE_H
#define FC_STORE_KV_LMDB_ADVICE_H

#include <pthread.h>
#include <stdbool.h>
#include <stddef.h>

struct fc_lmdb_advice {
    pthread_mutex_t mutex;
    void *map; /* NULL: the system is told nothing */
    size_t bytes;
    unsigned passes; /* that go on */
};
void fc_lmdb_advice_init(struct fc_lmdb_advice *advice);
void fc_lmdb_advice_finish(struct fc_lmdb_advice *advice);
/* The map of a store that is large. NULL before it is moved or goes. */
void fc_lmdb_advice_map(struct fc_lmdb_advice *advice, void *map, size_t bytes);
/* What was given; for one in a transaction, under whom it does not move. */
void *fc_lmdb_advice_mapped(struct fc_lmdb_advice *advice);
/* Somebody begins, or ends, to go through many pages. */
void fc_lmdb_advice_pass(struct fc_lmdb_advice *advice, bool begins);

#endif
