/* Links to a member stay open after it is removed. */
#include "net/core/core.c"

void __wrap_fc_proof_review(struct fc_core *core);

void __wrap_fc_proof_review(struct fc_core *core)
{
    (void)core;
}
