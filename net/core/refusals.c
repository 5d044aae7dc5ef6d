/* Remembers which members' nodes have refused this node as a non-member. A revoked node is cut off
 * before the revocation reaches it, so these refusals are usually the only sign that it was
 * revoked. The list is used only for reports. */
#include "net/core/internal.h"

#include "net/session/core_state.h"

void fc_refusals_add(struct fc_core *core, const struct fc_key *key)
{
    struct fc_node node;
    if (core->refusing_count == sizeof core->refusing / sizeof core->refusing[0] ||
        fc_ledger_node(fc_replica_ledger(core->config.replica), key, &node) != FC_OK)
        return;
    for (uint32_t i = 0; i < core->refusing_count; i++)
        if (fc_key_eq(&core->refusing[i], key))
            return;
    core->refusing[core->refusing_count++] = *key;
}
