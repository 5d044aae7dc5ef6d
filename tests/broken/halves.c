/* The check gives a network that has fallen into two parts no time for its audits. */
#include "sim/run/priv.h"
#include "tests/broken/numbered.h"

static bool is_in_one_part_1(struct fc_run *run)
{
    (void)run;
    return true;
}

#define is_in_one_part NUMBERED(is_in_one_part)
#include "sim/run/driver/probe.c" // NOLINT(bugprone-suspicious-include)
