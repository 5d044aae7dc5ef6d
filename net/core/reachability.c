#include "net/core/reachability.h"

#include "net/core/clock_skew.h"
#include "net/session/session.h"

static constexpr uint64_t hour_us = 3600ULL * FC_SECOND_US;

static bool has_inbound_session(const struct fc_core *core)
{
    for (uint32_t i = 0; i < core->session_count; i++)
        if (core->sessions[i]->inbound)
            return true;
    return false;
}

/* Whether some node is running, as its recent checkpoint shows, and has no link to this one. The
 * short links of this node's own audits do not count. */
static bool has_unlinked_node(struct fc_core *core, uint64_t checkpoint_ms, uint64_t wall_ms)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const uint64_t old_after_ms = fc_clock_old_after_ms(ledger, checkpoint_ms);
    for (size_t i = 0; i < fc_ledger_checkpoint_count(ledger); i++) {
        const struct fc_checkpoint *checkpoint = &fc_ledger_checkpoint_at(ledger, i)->checkpoint;
        const struct fc_session *session = fc_session_of(core, &checkpoint->node_key);
        const bool is_recent = checkpoint->time_ms <= wall_ms + FC_SKEW_MS &&
                               checkpoint->time_ms + old_after_ms >= wall_ms;
        if (is_recent && !(session && session->active) &&
            !fc_key_eq(&checkpoint->node_key, &core->config.node_key))
            return true;
    }
    return false;
}

enum fc_reachable fc_reachability_check(struct fc_reachability *watch, struct fc_core *core,
                                        uint64_t checkpoint_ms, uint64_t now_us, uint64_t wall_ms)
{
    const bool was_dialled =
        core->inbound_links != watch->inbound_links || has_inbound_session(core);
    watch->inbound_links = core->inbound_links;
    if (was_dialled)
        watch->inbound_us = now_us;
    if (was_dialled || core->dials_only || !has_unlinked_node(core, checkpoint_ms, wall_ms))
        watch->unreached_us = 0;
    else if (watch->unreached_us == 0)
        watch->unreached_us = now_us;

    if (core->dials_only)
        return FC_REACHABLE_NO_ADDRESS;
    if (watch->inbound_us != 0 && now_us - watch->inbound_us < hour_us)
        return FC_REACHABLE_YES;
    if (watch->unreached_us != 0 && now_us - watch->unreached_us >= hour_us)
        return FC_REACHABLE_NO;
    return FC_REACHABLE_UNKNOWN;
}
