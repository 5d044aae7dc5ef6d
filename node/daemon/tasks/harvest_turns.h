/* When another harvest may start. Few run at once, and one per host, but a slow harvest stops
 * counting after a while, so that it does not hold up the others. */
#ifndef FC_NODE_DAEMON_TASKS_HARVEST_TURNS_H
#define FC_NODE_DAEMON_TASKS_HARVEST_TURNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    FC_HARVESTS_QUICK_MAX = 3,
    FC_HARVESTS_MAX = 10, /* with the slow ones */
    FC_HARVEST_SLOW_MS = 20 * 1000,
};
struct fc_harvest_turn {
    uint32_t host; /* hash of the host name */
    uint64_t age_ms;
};
bool fc_harvest_may_start(const struct fc_harvest_turn *running, size_t count, uint32_t host);

#endif
