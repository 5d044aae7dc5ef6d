/* The check expects a node to converge although no other node knows that it is a member. */
#include "sim/run/priv.h"
#include "tests/broken/numbered.h"

static bool is_known_elsewhere_1(const struct fc_run *run, uint32_t node)
{
    (void)run, (void)node;
    return true;
}

#define is_known_elsewhere NUMBERED(is_known_elsewhere)
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
