/* A missing document is asked of a random peer, and the wait doubles after each failure. */
#include "net/exchange/want.h"
#include "tests/broken/numbered.h"

static uint32_t count_open_1(struct fc_core *core); /* in choose */
static uint32_t count_open_2(struct fc_core *core); /* in later */

#define count_open NUMBERED(count_open)
#include "net/exchange/want.c" // NOLINT(bugprone-suspicious-include)

static uint32_t count_open_1(struct fc_core *core)
{
    uint32_t open = count_open_0(core);
    core->want_turn = (uint32_t)fc_rng_below(&core->rng, open);
    return open;
}

static uint32_t count_open_2(struct fc_core *core)
{
    (void)core;
    return 1;
}
