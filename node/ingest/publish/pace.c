#include "node/ingest/publish/pace.h"

#include "store/util/os/resident_budget.h"

size_t fc_pace_next(struct fc_pace *pace, uint64_t changes, uint64_t now_us)
{
    const bool is_pacing = now_us < pace->busy_until_us;
    if (changes > 1 || (is_pacing && changes > 0))
        pace->busy_until_us = now_us + FC_PACE_QUIET_US;
    return now_us < pace->busy_until_us ? FC_PACE_DELTA_BYTES : SIZE_MAX;
}
