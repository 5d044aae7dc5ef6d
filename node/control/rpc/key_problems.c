/* The handler for KEY_PROBLEMS, which lists the feed keys that cannot sign. */
#include "node/state/home/key_problems.h"
#include "node/control/rpc/call.h"

static void put_problem(void *json, const struct fc_key_problem *problem)
{
    char file[sizeof "keys/feed-.key" + FC_HOME_NAME_BYTES_MAX], message[FC_KEY_PROBLEM_TEXT_BYTES];
    (void)snprintf(file, sizeof file, "keys/feed-%s.key", problem->key_name);
    fc_json_object(json, nullptr);
    fc_json_text(json, "file", file);
    fc_json_text(json, "key_name", problem->key_name);
    if (fc_hash_is_zero(&problem->participant))
        fc_json_null(json, "participant");
    else
        fc_json_hash(json, "participant", &problem->participant);
    fc_json_span(json, "name", problem->name);
    fc_json_text(json, "reason", fc_key_reason_name(problem->reason));
    fc_json_text(json, "message",
                 fc_key_problem_text(problem->reason, &problem->certificate, message));
    fc_json_end(json);
}

enum fc_err fc_service_key_problems(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    const enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    fc_json_array(json, "unusable_keys");
    return fc_key_problems_each(call->service->home, call->replica, put_problem, json);
}
