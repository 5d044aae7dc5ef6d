/* Links to a member stay open after it is removed. */
#include "net/core/internal.h"

void __wrap_fc_proof_review(struct fc_core *core);

void __wrap_fc_proof_review(struct fc_core *core)
{
    (void)core;
}
