#include "store/kv/lmdb/writeback.h"

#include <fcntl.h>
#include <time.h>

/* Does not wait, so that errors are left for the library's sync to report. */
static void *hand_on(void *arg)
{
    const struct timespec pause = {.tv_nsec = 2 * 1000 * 1000};
    struct fc_lmdb_writeback *writeback = arg;
    while (!atomic_load(&writeback->ending)) {
        nanosleep(&pause, NULL);
        if (sync_file_range(writeback->fd, 0, 0, SYNC_FILE_RANGE_WRITE) != 0)
            break;
    }
    return NULL;
}

void fc_lmdb_writeback_begin(struct fc_lmdb_writeback *writeback, int fd)
{
    writeback->fd = fd;
    atomic_store(&writeback->ending, false);
    fc_thread_start(&writeback->thread, "writeback", FC_THREAD_STORAGE, hand_on, writeback);
}

void fc_lmdb_writeback_end(struct fc_lmdb_writeback *writeback)
{
    atomic_store(&writeback->ending, true);
    fc_thread_join(&writeback->thread);
}
