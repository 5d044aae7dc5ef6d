#include "node/ingest/publish/pace.h"

size_t fc_pace_next(struct fc_pace *pace, uint64_t changes, uint64_t now_us)
{
    if (changes >= (now_us < pace->busy_until_us ? 1 : 2))
        pace->busy_until_us = now_us + FC_PACE_QUIET_US;
    return now_us < pace->busy_until_us ? FC_PACE_DELTA_BYTES : SIZE_MAX;
}
