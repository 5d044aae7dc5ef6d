#include "node/http/server/privacy.h"

#include "node/http/server/inside.h"
#include "node/state/access/privacy_state.h"

struct fc_privacy_memory fc_http_privacy_memory(const struct fc_http_call *call)
{
    const struct fc_privacy_shared *shared = call->server->setup.privacy;
    return (struct fc_privacy_memory){.public_version = shared ? shared->public_version : 0};
}

enum fc_http_privacy fc_http_privacy(struct fc_http_call *call)
{
    const struct fc_http_setup *setup = &call->server->setup;
    if (setup->config->privacy != FC_PRIVACY_BY_RULE)
        return setup->config->privacy == FC_PRIVACY_ALWAYS ? FC_HTTP_PRIVATE : FC_HTTP_PUBLIC;

    /* The governors' rule decides. `waiting` means that the store is new and may still lack that
     * rule. `on_by_memory` means that the node has obeyed a rule that makes it private, which the
     * store has since lost.
     *
     * Read these atomics in this order: the daemon sets `on_by_memory` before it clears
     * `waiting`. */
    const bool awaits_rules = setup->privacy && setup->privacy->waiting;
    const bool remembers_private = setup->privacy && setup->privacy->on_by_memory;
    const struct fc_privacy_memory memory = fc_http_privacy_memory(call);
    if (fc_http_begin_reading(call) != FC_OK)
        return FC_HTTP_UNREADABLE;

    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    const struct fc_hash federation = fc_replica_federation(call->replica);
    if (remembers_private || fc_privacy_rule(ledger, &federation, &memory).on)
        return FC_HTTP_PRIVATE;
    /* A node that knows no member has nothing to hide. */
    return awaits_rules && fc_ledger_participant_count(ledger) > 0 ? FC_HTTP_UNDECIDED
                                                                   : FC_HTTP_PUBLIC;
}

bool fc_http_offers_sign_in(struct fc_http_call *call)
{
    return fc_config_sign_in_enabled(&call->server->setup.config->sign_in) ||
           fc_http_privacy(call) == FC_HTTP_PRIVATE;
}

const struct fc_key *fc_http_node_key(const struct fc_http_call *call)
{
    const struct fc_privacy_shared *shared = call->server->setup.privacy;
    return shared ? &shared->node_key : nullptr;
}
