/* Early writeback for large commits. LMDB writes all pages and then syncs, so first the disk idles
 * and then the CPU. A thread starts writeback of the pages written so far. Durability is
 * unaffected: the kernel could have done the same. */
#ifndef FC_STORE_KV_LMDB_WRITEBACK_H
#define FC_STORE_KV_LMDB_WRITEBACK_H

#include <stdatomic.h>
#include <stdbool.h>

#include "store/util/thread.h"

struct fc_lmdb_writeback { /* all zero: not running */
    int fd;
    atomic_bool ending;
    struct fc_thread thread;
};
/* If no thread can be started, the commit is just slower. */
void fc_lmdb_writeback_begin(struct fc_lmdb_writeback *writeback, int fd);
void fc_lmdb_writeback_end(struct fc_lmdb_writeback *writeback);

#endif
