#include "node/control/cli/answer.h"

enum fc_err fc_client_answer(struct fc_client *client, enum fc_verb verb, struct fc_buf *arguments,
                             struct fc_json_value **answer)
{
    struct fc_unpack body;
    *answer = nullptr;
    const enum fc_err err = fc_client_call(client, verb, arguments, &body);
    return err == FC_OK ? fc_json_load(fc_span(body.data, body.len), answer) : err;
}

struct fc_json_value *fc_client_report(struct fc_client *client, enum fc_verb verb)
{
    struct fc_json_value *answer;
    return fc_client_answer(client, verb, nullptr, &answer) == FC_OK ? answer : nullptr;
}

enum fc_exit fc_cli_print_value(struct fc_cli *cli, const struct fc_json_value *value)
{
    struct fc_json *json = fc_json_create();
    fc_json_copy(json, nullptr, value);
    return fc_cli_print_json(cli, json);
}

enum fc_exit fc_client_print_answer(struct fc_cli *cli, const struct fc_unpack *body)
{
    struct fc_json *json = fc_json_create();
    fc_json_made(json, nullptr, fc_span(body->data, body->len));
    return fc_cli_print_json(cli, json);
}
