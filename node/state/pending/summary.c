#include "node/state/pending/summary.h"

#include <inttypes.h>
#include <string.h>

#include "node/os/metrics.h"
#include "node/state/home/hash_folder.h"
#include "node/state/home/state_file.h"
#include "store/util/append.h"
#include "store/util/json/members.h"

enum { SUMMARY_BYTES = 64 * 1024 };
static const char summary_file[] = "forwarding/summary.json";

static void read_destinations(const struct fc_json_value *list, struct fc_pending_summary *out)
{
    const size_t capacity = sizeof out->destinations / sizeof out->destinations[0];
    for (size_t i = 0; i < fc_json_count(list) && out->destination_count < capacity; i++) {
        struct fc_pending_destination *destination = &out->destinations[out->destination_count];
        const struct fc_json_value *value = fc_json_at(list, i);
        const char *name = fc_json_get_text(value, "name");
        const char *error = fc_json_get_text(value, "error");
        if (!name || !error ||
            fc_json_get_uint(value, "undelivered", &destination->undelivered) != FC_OK)
            continue;
        snprintf(destination->name, sizeof destination->name, "%s", name);
        snprintf(destination->error, sizeof destination->error, "%s", error);
        out->destination_count++;
    }
}

enum fc_err fc_pending_summary_read(const struct fc_home *home, struct fc_pending_summary *out)
{
    struct fc_json_value *value;
    memset(out, 0, sizeof *out);
    const enum fc_err err =
        fc_state_file_load(fc_home_path(home, summary_file), SUMMARY_BYTES, &value);
    if (err == FC_OK && fc_json_get_uint(value, "decisions", &out->decisions) == FC_OK &&
        fc_json_get_uint(value, "oldest_ms", &out->oldest_ms) == FC_OK)
        read_destinations(fc_json_get(value, "destinations"), out);
    out->renewals = fc_json_uint_of(value, "renewals");
    fc_json_free(value);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_pending_summary_write(const struct fc_home *home,
                                     const struct fc_pending_summary *summary)
{
    struct fc_buf bytes = {};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_uint(json, "decisions", summary->decisions);
    fc_json_uint(json, "oldest_ms", summary->oldest_ms);
    fc_json_uint(json, "renewals", summary->renewals);
    fc_json_array(json, "destinations");
    for (uint32_t i = 0; i < summary->destination_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "name", summary->destinations[i].name);
        fc_json_uint(json, "undelivered", summary->destinations[i].undelivered);
        fc_json_text(json, "error", summary->destinations[i].error);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);

    enum fc_err err = fc_json_write(json, &bytes);
    fc_json_destroy(json);
    if (err == FC_OK)
        err = fc_hash_folder_write_path(home, summary_file, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
    return err;
}

uint32_t fc_pending_summary_failing(const struct fc_pending_summary *summary)
{
    uint32_t failing = 0;
    for (uint32_t i = 0; i < summary->destination_count; i++)
        if (summary->destinations[i].error[0] != 0)
            failing++;
    return failing;
}

void fc_pending_summary_metrics(const struct fc_home *home, struct fc_buf *out)
{
    struct fc_pending_summary summary;
    (void)fc_pending_summary_read(home, &summary);
    fc_metric(
        out, "fedcat_pending_decisions", "gauge",
        "Applications, renewals and partly signed records that wait for governors on this node.",
        summary.decisions);
    fc_metric(out, "fedcat_pending_oldest_timestamp_seconds", "gauge",
              "Since when the oldest pending decision has waited; 0 if there is none.",
              summary.oldest_ms / 1000);
    fc_metric(out, "fedcat_forwarding_failing", "gauge",
              "Destinations of pending work, including the webhook, that fail or refuse something.",
              fc_pending_summary_failing(&summary));
}
