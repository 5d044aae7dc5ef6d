#include "node/state/home/feed_skip.h"

#include "store/core/ledger/cut_off.h"

static constexpr uint64_t start_of_2026_ms = 1767225600000;

uint64_t fc_skip_sequence(uint64_t now_ms, uint64_t highest)
{
    uint64_t sequence = highest + FC_SKIP_MIN;
    if (now_ms > start_of_2026_ms + sequence)
        sequence = now_ms - start_of_2026_ms;
    /* A restore relies on all real versions lying below this number. */
    return sequence < FC_PROVISIONAL_FLOOR ? sequence : 0;
}

bool fc_skip_is_between(fc_version earlier, fc_version later)
{
    return fc_version_incarnation(earlier) == fc_version_incarnation(later) &&
           fc_version_seq(later) >= fc_version_seq(earlier) + FC_SKIP_MIN;
}
