/* The library writes all pages of a commit and then syncs: the disk idles during the first, the
 * processor during the second. Beside a large commit a thread hands the disk what has been written
 * so far. It changes nothing of what is durable when: the system might have done the same. */
#ifndef FC_STORE_KV_LMDB_WRITEBACK_H
#define FC_STORE_KV_LMDB_WRITEBACK_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct fc_lmdb_writeback { /* all zero: none goes on */
    int fd;
    bool running;
    atomic_bool ending;
    pthread_t thread;
};
/* Where no thread is to be had the commit takes its time. */
void fc_lmdb_writeback_begin(struct fc_lmdb_writeback *writeback, int fd);
void fc_lmdb_writeback_end(struct fc_lmdb_writeback *writeback);

#endif
