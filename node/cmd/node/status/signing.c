#include "node/cmd/node/status/signing.h"

#include "node/cmd/node/clock_dissenters.h"
#include "node/control/cli/client_signing.h"

/* Returns NULL if the node is stopped or does not answer. */
static struct fc_json_value *fetch_answer(struct fc_client *client)
{
    struct fc_json_value *answer = nullptr;
    if (fc_client_running(client) && fc_client_signing_answer(client, false, &answer) == FC_OK)
        return answer;
    return nullptr;
}

void fc_status_signing_json(struct fc_client *client, struct fc_json *json)
{
    struct fc_json_value *answer = fetch_answer(client);
    if (answer)
        fc_json_copy(json, "clocks_differing", fc_json_get(answer, "differing"));
    else
        fc_json_made(json, "clocks_differing", fc_span_str("[]"));
    fc_json_copy(json, "signing", fc_json_get(answer, "signing"));
    fc_json_copy(json, "reachable", fc_json_get(answer, "reachable"));
    fc_json_free(answer);
}

void fc_status_signing_print(struct fc_client *client)
{
    struct fc_json_value *answer = fetch_answer(client);
    if (answer && !fc_json_text_is(answer, "signing", fc_signing_state_name(FC_GATE_OPEN)))
        printf("signing     only on request: %s\n", fc_json_text_of(answer, "reason"));
    fc_clock_dissenters_print(answer);
    if (fc_json_text_is(answer, "reachable", "unknown"))
        puts("reachable   unknown: no peer has dialled this node lately");
    else if (fc_json_text_is(answer, "reachable", "no"))
        puts("reachable   no: other nodes run, but none has connected for an hour");
    fc_json_free(answer);
}
