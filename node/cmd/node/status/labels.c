#include "node/cmd/node/status/labels.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/cli/answer.h"
#include "node/control/render/label_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"

/* Collects the node's alerts about labels and register rows that need renewal. The node answers in
 * pages, so that it can do other work in between. Each reply ends with a cursor, `remaining` and
 * `position`, which the next request sends back unchanged. On the last page, `remaining` is
 * empty. */
static void fetch_alerts(struct fc_client *client, struct fc_label_alerts *alerts)
{
    struct fc_json_value *page = nullptr;
    enum fc_err err;
    do {
        struct fc_buf arguments = {};
        fc_pack_array(&arguments, 2);
        fc_pack_str(&arguments, fc_json_span_of(page, "remaining"));
        fc_pack_uint(&arguments, fc_json_uint_of(page, "position"));
        fc_json_free(page);
        err = fc_client_answer(client, FC_VERB_LABEL_ALERTS, &arguments, &page);
        fc_label_alerts_merge(alerts, page);
    } while (err == FC_OK && fc_json_span_of(page, "remaining").len > 0);
    fc_json_free(page);
}

static void print_alerts(struct fc_client *client, const struct fc_label_alerts *alerts)
{
    const uint64_t now_ms = fc_clock_wall_ms();
    for (uint32_t i = 0; i < alerts->count; i++) {
        const struct fc_label_alert *alert = &alerts->items[i];
        char text[FC_LABEL_TEXT_BYTES];
        if (i == 0 || !fc_hash_eq(&alert->participant, &alerts->items[i - 1].participant))
            printf("%-12sof %.8s%s\n", i == 0 ? "labels" : "", fc_hex_of(&alert->participant),
                   fc_client_name(client, &alert->participant).text);
        printf("%14s", "");
        fc_terminal_put_unwrapped(stdout, fc_span_str(fc_label_alert_text(alert, now_ms, text)));
        (void)putchar('\n');
    }
    if (alerts->omitted > 0)
        printf("%12sand %" PRIu64 " others\n", "", alerts->omitted);
    if (alerts->count > 0)
        printf("%12sask the issuers to renew them; see fedcat labels --problems\n", "");
}

void fc_status_labels_report(struct fc_client *client, struct fc_json *json)
{
    struct fc_label_alerts *alerts = calloc(1, sizeof *alerts);
    if (!alerts)
        return;
    fetch_alerts(client, alerts);
    if (json)
        fc_label_alerts_json(json, alerts);
    else
        print_alerts(client, alerts);
    free(alerts);
}
