/* Keeping what followers of the catalogue are told (store/changelog/log.h) in step with it: a part
 * at a turn of the loop, and a small share of the time. */
#ifndef FC_NODE_DAEMON_TASKS_CHANGELOG_WRITER_H
#define FC_NODE_DAEMON_TASKS_CHANGELOG_WRITER_H

#include "node/state/config/log.h"
#include "store/changelog/follow.h"

struct fc_changelog_writer {
    struct fc_replica *replica;
    const struct fc_log *log;
    struct fc_activity_place place;
    struct fc_arrival_mark seen; /* up to where nothing more is to be told */
    uint64_t next_us;            /* not before */
    uint64_t look_us;            /* when to look again although nothing arrived */
    uint64_t ended_us;           /* when the last part did */
    uint64_t behind_us;          /* since when there has been more to tell */
    uint32_t entries;            /* of the next part, were it alone */
    uint32_t entries_beside;     /* and beside others who write */
    bool more, failed;
};
/* When the next part is due. */
uint64_t fc_changelog_writer_due_us(const struct fc_changelog_writer *telling);
/* What else the node is at. */
enum fc_changelog_writer_beside {
    FC_CHANGELOG_WRITER_ALONE,
    FC_CHANGELOG_WRITER_BESIDE_NEWS, /* entries come one by one: each would wait for the part to end
                                      */
    FC_CHANGELOG_WRITER_BESIDE_BULK, /* by the thousands: they go first, and it is told afterwards
                                      */
    FC_CHANGELOG_WRITER_BESIDE_READ, /* somebody reads the whole store, for whom all pages that
                               change are kept: it does not go on now */
};
/* Does what is due, in a transaction of its own. A failure is told in the log, and it is tried
 * again. */
void fc_changelog_writer_run(struct fc_changelog_writer *telling, uint64_t now_us,
                             enum fc_changelog_writer_beside beside);

#endif
