/* Handler for RULESET: which rule set is in force. */
#include "node/control/rpc/call.h"
#include "store/derived/rules/cache.h"

enum fc_err fc_service_ruleset(struct fc_call *call)
{
    struct fc_ruleset_ruling ruling;
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    (void)fc_ruleset_ruling(fc_replica_ledger(call->replica), &ruling);
    fc_pack_array(&call->body, 1);
    fc_message_put_hash(&call->body, &ruling.hash);
    return FC_OK;
}
