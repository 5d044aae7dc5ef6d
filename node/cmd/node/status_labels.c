#include "node/cmd/node/status_labels.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/render/label_text.h"
#include "node/os/clock.h"
#include "node/os/terminal.h"

/* Collects the node's alerts about labels and register rows that need renewal. The node answers in
 * pages, so that it can do other work in between. Each reply ends with a cursor, `remaining` and
 * `position`, which the next request sends back unchanged. On the last page, `remaining` is
 * empty. */
static void fetch_alerts(struct fc_client *client, struct fc_label_alerts *alerts)
{
    struct fc_span remaining = {};
    uint64_t position = 0;
    do {
        struct fc_buf arguments = {};
        struct fc_unpack in;
        fc_pack_array(&arguments, 2);
        fc_pack_bin(&arguments, remaining);
        fc_pack_uint(&arguments, position);
        if (fc_client_call(client, FC_VERB_LABEL_ALERTS, &arguments, &in) != FC_OK)
            return;
        fc_unpack_array(&in, 3, 3);
        fc_label_alerts_unpack(alerts, &in);
        remaining = fc_unpack_bin(&in, FC_RESPONSE_BYTES_MAX);
        position = fc_unpack_uint(&in, UINT32_MAX);
    } while (remaining.len > 0);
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
