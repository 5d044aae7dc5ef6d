/* Nothing is ever asked for by cursor or compared. */
#include "net/session/core_state.h"

void __wrap_fc_sync_run(struct fc_core *core);

void __wrap_fc_sync_run(struct fc_core *core)
{
    (void)core;
}
