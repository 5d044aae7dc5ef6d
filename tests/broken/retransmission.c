/* The check tests the broadcast while a lost message still blocks its link. */
#include "sim/run/priv.h"
#include "tests/broken/numbered.h"

static void await_retransmissions_1(struct fc_run *run)
{
    (void)run;
}

#define await_retransmissions NUMBERED(await_retransmissions)
#include "sim/run/driver/probe.c" // NOLINT(bugprone-suspicious-include)
