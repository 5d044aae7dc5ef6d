#include "node/http/server/privacy.h"

#include "node/http/server/inside.h"
#include "node/state/access/privacy_state.h"
#include "store/core/rules/privacy.h"

enum fc_http_privacy fc_http_privacy(struct fc_http_call *call)
{
    const struct fc_http_setup *setup = &call->server->setup;
    if (setup->config->privacy != FC_PRIVACY_BY_RULE)
        return setup->config->privacy == FC_PRIVACY_ALWAYS ? FC_HTTP_PRIVATE : FC_HTTP_PUBLIC;
    /* In this order: the loop stores a rule's serial before it ends the wait. */
    const bool waiting = setup->privacy && setup->privacy->waiting;
    const uint64_t remembered = setup->privacy ? setup->privacy->on_serial : 0;
    if (fc_http_begin_reading(call) != FC_OK)
        return FC_HTTP_UNREADABLE;
    const struct fc_ledger *ledger = fc_replica_ledger(call->replica);
    const struct fc_hash federation = fc_replica_federation(call->replica);
    if (fc_privacy_rule_is_on(fc_privacy_rule(ledger, &federation, remembered)))
        return FC_HTTP_PRIVATE;
    /* A node that knows no member has nothing to hide. */
    return waiting && fc_ledger_participant_count(ledger) > 0 ? FC_HTTP_UNDECIDED : FC_HTTP_PUBLIC;
}

bool fc_http_offers_sign_in(struct fc_http_call *call)
{
    return fc_config_sign_in_enabled(&call->server->setup.config->sign_in) ||
           fc_http_privacy(call) == FC_HTTP_PRIVATE;
}

const struct fc_key *fc_http_node_key(const struct fc_http_call *call)
{
    const struct fc_privacy_shared *shared = call->server->setup.privacy;
    return shared ? &shared->node_key : NULL;
}
