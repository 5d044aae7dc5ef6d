/* Lists the attestations (signed labels, and rows of registers) that a participant has to renew. */
#include <stdlib.h>

#include "node/control/render/label_text.h"
#include "node/control/rpc/labels/label_losses.h"
#include "node/http/offers/offers.h"
#include "node/http/v1/v1.h"

void fc_offers_get_labels(struct fc_http_call *call)
{
    const struct fc_certificate *certificate = fc_offers_certificate(call);
    if (!certificate)
        return;
    struct fc_replica *replica = fc_http_replica(call);
    if (!replica)
        return;
    struct fc_label_alerts *alerts = fc_http_keep_new(call, sizeof *alerts, free);
    if (!alerts)
        return;

    struct fc_attested_scan scan = {.participants = &certificate->participant, .count = 1};
    enum fc_err err = FC_OK;
    /* Each call scans a part of the feed. `scan.count` is the number of participants left. */
    while (err == FC_OK && scan.count > 0)
        err = fc_label_alerts_collect(alerts, &scan, replica, fc_http_now_ms(call));

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_label_alerts_json(json, alerts);
    fc_json_end(json);
    fc_api_reply_json(call, json, err, "the labels cannot be read");
}

void fc_offers_label_losses_json(struct fc_http_call *call, const struct fc_hash *participant,
                                 struct fc_planned_change change, struct fc_json *json,
                                 const char *name)
{
    const struct fc_label_forecast forecast = {.participant = *participant,
                                               .changes = &change,
                                               .count = 1,
                                               .now_ms = fc_http_now_ms(call)};
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    struct fc_label_losses losses = {};
    /* The write is reviewed anyway, so an error is ignored. */
    if (replica)
        (void)!fc_label_losses_find(&losses, forecast, replica);
    fc_label_losses_json(json, name, &losses);
    fc_label_losses_finish(&losses);
}
