#include "node/cmd/node/status_pending.h"

#include <inttypes.h>

#include "node/os/clock.h"
#include "node/state/pending/summary.h"

void fc_status_pending_print(const struct fc_home *home, bool running, uint64_t now_ms)
{
    struct fc_pending_summary summary;
    char age[FC_CLOCK_TEXT_BYTES];
    fc_pending_summary_read(home, &summary);
    if (summary.decisions > 0)
        printf("pending     %" PRIu64 " for governors%s, the oldest for %s: run fedcat review\n",
               summary.decisions, running ? "" : " when the node stopped",
               fc_clock_age(now_ms > summary.oldest_ms ? now_ms - summary.oldest_ms : 0, age));
    if (summary.decisions > 0 && summary.destination_count == 0)
        puts("            not forwarded: set governance.forward_to if other governors have nodes");
    for (uint32_t i = 0; i < summary.destination_count; i++) {
        const struct fc_pending_destination *one = &summary.destinations[i];
        printf("%-12s%s: ", i == 0 ? "forwarding" : "", one->name);
        if (one->undelivered == 0)
            puts(running ? "nothing to deliver" : "paused while the node is stopped");
        else
            printf("%" PRIu64 " undelivered%s%s\n", one->undelivered, one->error[0] ? "; " : "",
                   one->error);
    }
}

void fc_status_pending_json(struct fc_json *json, const struct fc_home *home)
{
    struct fc_pending_summary summary;
    fc_pending_summary_read(home, &summary);
    fc_json_object(json, "pending");
    fc_json_uint(json, "count", summary.decisions);
    fc_json_time(json, "oldest", summary.oldest_ms);
    fc_json_uint(json, "failing", fc_pending_summary_failing(&summary));
    fc_json_array(json, "destinations");
    for (uint32_t i = 0; i < summary.destination_count; i++) {
        const struct fc_pending_destination *one = &summary.destinations[i];
        fc_json_object(json, NULL);
        fc_json_text(json, "destination", one->name);
        fc_json_uint(json, "undelivered", one->undelivered);
        fc_json_text(json, "error", one->error[0] ? one->error : NULL);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
}
