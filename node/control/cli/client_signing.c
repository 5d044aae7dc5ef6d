#include "node/control/cli/client_signing.h"

enum fc_err fc_client_signing_answer(struct fc_client *client, bool confirms,
                                     struct fc_json_value **answer)
{
    struct fc_buf arguments = {};
    fc_pack_array(&arguments, 1);
    fc_pack_uint(&arguments, confirms);
    return fc_client_answer(client, FC_VERB_SIGNING, &arguments, answer);
}

enum fc_err fc_client_signing(struct fc_client *client, bool confirms,
                              struct fc_signing_report *out)
{
    struct fc_json_value *answer;
    const enum fc_err err = fc_client_signing_answer(client, confirms, &answer);
    if (err != FC_OK)
        return err;
    *out =
        (struct fc_signing_report){.state = FC_GATE_UNCONFIRMED,
                                   .allows_local = fc_json_bool_of(answer, "allows_local"),
                                   .awaits_peer = fc_json_bool_of(answer, "awaits_peer"),
                                   .is_in_sync = fc_json_bool_of(answer, "in_sync"),
                                   .agreeing = (uint32_t)fc_json_uint_of(answer, "agreeing"),
                                   .disagreeing = (uint32_t)fc_json_uint_of(answer, "disagreeing"),
                                   .others_time_ms = fc_json_uint_of(answer, "others_time_ms")};
    for (enum fc_gate_state state = FC_GATE_OPEN; state <= FC_GATE_CLONED; state++)
        if (fc_json_text_is(answer, "signing", fc_signing_state_name(state)))
            out->state = state;
    (void)snprintf(out->reason, sizeof out->reason, "%s", fc_json_text_of(answer, "reason"));
    (void)snprintf(out->warning, sizeof out->warning, "%s", fc_json_text_of(answer, "warning"));
    fc_json_free(answer);
    return FC_OK;
}
