#include "node/control/conditions/internal.h"
#include "node/control/rpc/call.h"

static const struct {
    enum fc_err (*run)(const struct fc_condition_check *check);
    const char *subject;
} checks[] = {
    {fc_conditions_check_network, "the peers"},
    {fc_conditions_check_storage, "the disk"},
    {fc_conditions_check_waiting_feeds, "waiting-feeds.json"},
    {fc_conditions_check_membership, "the membership"},
    {fc_conditions_check_findings, "the governors' records"},
    {fc_conditions_check_decisions, "the pending decisions"},
    {fc_conditions_check_keys, "the keys"},
    {fc_conditions_check_groups, "the groups"},
    {fc_conditions_check_sources, "the sources"},
};

void fc_conditions_collect(const struct fc_condition_inputs *inputs, struct fc_conditions *out)
{
    struct fc_config *config = NULL;
    if (fc_config_load(inputs->home, &config, NULL) != FC_OK &&
        fc_config_default(&config) != FC_OK) {
        fc_conditions_add(out, FC_CONDITION_TASK_FAILING, "%s", fc_err_text(FC_E_NOMEM));
        return;
    }
    const struct fc_condition_check check = {.home = inputs->home,
                                             .replica = inputs->replica,
                                             .status = inputs->status,
                                             .config = config,
                                             .now_ms = inputs->status->now_ms,
                                             .out = out};
    fc_board_read(inputs->board, out);
    for (size_t i = 0; i < sizeof checks / sizeof checks[0]; i++) {
        const enum fc_err err = checks[i].run(&check);
        if (err != FC_OK)
            fc_conditions_add(out, FC_CONDITION_TASK_FAILING, "cannot check %s: %s",
                              checks[i].subject, fc_err_text(err));
    }
    fc_config_free(config);
}

enum fc_err fc_conditions_of_service(struct fc_service *service, uint64_t now_ms,
                                     struct fc_conditions *out)
{
    struct fc_call call = {.service = service, .replica = service->replica, .now_ms = now_ms};
    struct fc_message_status status;
    struct fc_unpack in;
    /* Call the handler of FC_VERB_HEALTH directly, without arguments, and parse its response. */
    fc_unpack_init(&call.in, fc_span(NULL, 0));
    enum fc_err err = service->home ? fc_service_health(&call) : FC_E_MISSING;
    if (err == FC_OK)
        err = fc_buf_check(&call.body);
    if (err == FC_OK) {
        fc_unpack_init(&in, fc_buf_span(&call.body));
        fc_health_get_status(&in, &status);
        err = fc_unpack_end(&in);
    }
    if (err == FC_OK)
        fc_conditions_collect(
            &(struct fc_condition_inputs){service->home, service->replica, service->board, &status},
            out);
    fc_buf_finish(&call.body);
    return err;
}

/* Handles FC_VERB_CONDITIONS. The response holds the conditions as JSON. */
enum fc_err fc_service_conditions(struct fc_call *call)
{
    struct fc_conditions conditions = {0};
    struct fc_buf text = {0};
    /* Check that the request's arguments were well-formed. */
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_conditions_of_service(call->service, call->now_ms, &conditions);
    if (err == FC_OK) {
        struct fc_json *json = fc_json_create();
        fc_conditions_json(json, NULL, &conditions);
        err = fc_json_write(json, &text);
        fc_json_destroy(json);
    }
    fc_pack_array(&call->body, 1);
    fc_pack_bin(&call->body, fc_buf_span(&text));
    fc_buf_finish(&text);
    fc_conditions_finish(&conditions);
    return err;
}
