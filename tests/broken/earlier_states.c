/* A node still trusts its earlier states after the charter has changed. */
#include "net/session/state_digest.h"
#include "tests/broken/numbered.h"

static void forget_0(struct fc_core *core) /* after a reset */
{
    fc_state_forget(core);
}

static void forget_1(struct fc_core *core) /* after a change of the charter */
{
    (void)core;
}

#define fc_state_forget NUMBERED(forget)
#include "net/core/core.c" // NOLINT(bugprone-suspicious-include)
