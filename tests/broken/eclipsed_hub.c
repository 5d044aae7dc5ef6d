/* The check expects a node to converge although its only peer knows no honest member. */
#include "sim/run/priv.h"
#include "tests/broken/numbered.h"

static bool knows_any_peer_1(const struct fc_run *run, const struct fc_ledger *present,
                             uint32_t node)
{
    (void)run, (void)present, (void)node;
    return true;
}

#define knows_any_peer NUMBERED(knows_any_peer)
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
