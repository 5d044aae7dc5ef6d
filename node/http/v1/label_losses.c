#include "node/http/v1/label_losses.h"

void fc_api_find_label_losses(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_label_losses *losses)
{
    const struct fc_label_forecast forecast = {.participant = *participant,
                                               .changes = &change,
                                               .count = 1,
                                               .now_ms = fc_http_now_ms(call)};
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    /* The result is only a warning, so an error is ignored. */
    if (replica)
        (void)!fc_label_losses_find(losses, forecast, replica);
}

void fc_api_label_losses_json(struct fc_http_call *call, const struct fc_hash *participant,
                              struct fc_planned_change change, struct fc_json *json,
                              const char *name)
{
    struct fc_label_losses losses = {};
    fc_api_find_label_losses(call, participant, change, &losses);
    fc_label_losses_json(json, name, &losses);
    fc_label_losses_finish(&losses);
}
