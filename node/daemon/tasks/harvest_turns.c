#include "node/daemon/tasks/harvest_turns.h"

bool fc_harvest_may_start(const struct fc_harvest_turn *running, size_t count, uint32_t host)
{
    size_t quick = 0, same = 0;
    uint64_t youngest_ms = UINT64_MAX;
    for (size_t i = 0; i < count; i++) {
        quick += running[i].age_ms < FC_HARVEST_SLOW_MS;
        same += running[i].host == host;
        if (running[i].host == host && running[i].age_ms < youngest_ms)
            youngest_ms = running[i].age_ms;
    }
    if (count >= FC_HARVESTS_MAX || quick >= FC_HARVESTS_QUICK_MAX)
        return false;
    /* The host itself may be what is slow, so each further harvest waits four times as long. */
    return same == 0 || youngest_ms >= (uint64_t)FC_HARVEST_SLOW_MS << (2 * (same - 1));
}
