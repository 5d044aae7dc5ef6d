#include "node/control/cli/ruleset_client.h"

#include "node/control/cli/rules_client.h"

static enum fc_err hash_in_force(struct fc_client *client, struct fc_hash *hash)
{
    struct fc_unpack in;
    enum fc_err err = fc_client_call(client, FC_VERB_RULESET, NULL, &in);
    if (err == FC_E_FORMAT || err == FC_E_VERSION || err == FC_E_BOUND || err == FC_E_ARG)
        return FC_E_MISSING; /* the node does not know the verb */
    if (err != FC_OK)
        return err;
    fc_unpack_array(&in, 1, 1);
    *hash = fc_message_get_hash(&in);
    err = fc_unpack_end(&in);
    return err == FC_OK && fc_hash_is_zero(hash) ? FC_E_MISSING : err;
}

enum fc_err fc_client_ruleset(struct fc_client *client, const struct fc_hash *hash,
                              struct fc_ruleset **out, struct fc_ruleset_fault *fault)
{
    struct fc_hash current;
    struct fc_buf data = {0};
    enum fc_err err = hash ? FC_OK : hash_in_force(client, &current);
    *out = NULL;
    if (err == FC_OK) {
        err = fc_client_section(client, hash ? hash : &current, &data);
        err = err == FC_E_MISSING ? FC_E_AGAIN : err;
    }
    if (err == FC_OK)
        err = fc_ruleset_create(fc_buf_span(&data), out, fault);
    else
        (void)snprintf(fault->text, sizeof fault->text, "%s",
                       err == FC_E_MISSING ? "the federation has no rule set"
                       : err == FC_E_AGAIN
                           ? "the rule set has not reached this node yet; try again later"
                           : fc_client_explain(client, err));
    fc_buf_finish(&data);
    return err;
}
