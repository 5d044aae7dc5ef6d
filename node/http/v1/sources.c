/* /v1/sources: the third-party catalogues that this node harvests and their latest results, which
 * can be sent to a publisher whose catalogue needs fixing. */
#include "node/http/v1/sources.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/http/v1/v1.h"
#include "node/os/metrics.h"
#include "node/state/sources/source.h"

enum fc_err fc_api_source_list(struct fc_http_call *call, struct fc_source **list, size_t *count)
{
    size_t kept = 0;
    enum fc_err err = fc_source_list(fc_http_home(call), list, count);
    for (size_t i = 0; i < *count; i++)
        if (fc_source_is_listed(&(*list)[i]))
            memmove(&(*list)[kept++], &(*list)[i], sizeof **list);
    *count = kept;
    return err;
}

static void get_sources(struct fc_http_call *call)
{
    struct fc_source *list;
    size_t count;
    enum fc_err err = fc_api_source_list(call, &list, &count);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "sources");
        return;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "sources");
    for (size_t i = 0; i < count; i++)
        fc_source_json(json, nullptr, &list[i]);
    fc_json_end(json);
    fc_json_end(json);
    free(list);
    fc_http_set(call, "Cache-Control", "no-store");
    fc_http_reply_json(call, 200, json);
}

bool fc_api_source_find(struct fc_http_call *call, struct fc_source *source)
{
    struct fc_span name = fc_http_param(call, "name");
    char text[FC_HOME_NAME_BYTES_MAX + 1];
    if (name.len >= sizeof text)
        return false;
    snprintf(text, sizeof text, "%.*s", (int)name.len, (const char *)name.data);
    return fc_source_find(fc_http_home(call), text, source) == FC_OK && fc_source_is_listed(source);
}

static void get_source(struct fc_http_call *call)
{
    struct fc_source source;
    struct fc_json_value *report = nullptr;
    if (!fc_api_source_find(call, &source)) {
        fc_http_fail(call, 404, "MISSING",
                     "No source has this name; see /v1/sources for the list.");
        return;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_source_json(json, "source", &source);
    fc_json_array(json, "harvests");
    if (fc_source_load_report(fc_http_home(call), source.name, &report) == FC_OK) {
        const struct fc_json_value *harvests = fc_json_get(report, "harvests");
        for (size_t i = 0; i < fc_json_count(harvests); i++) {
            struct fc_buf text = {};
            if (fc_json_dump(fc_json_at(harvests, i), &text) == FC_OK)
                fc_json_made(json, nullptr, fc_buf_span(&text)); /* inserts the JSON verbatim */
            fc_buf_finish(&text);
        }
    }
    fc_json_end(json);
    fc_json_end(json);
    fc_json_free(report);
    fc_http_set(call, "Cache-Control", "no-store");
    fc_http_reply_json(call, 200, json);
}

/* -- metrics ----------------------------------------------------------------------------------- */

void fc_api_source_metrics(const struct fc_home *home, struct fc_buf *out)
{
    enum { ENTRIES, LEFT_OUT, FAILURES, PAUSED, LAST_SUCCESS, METRICS };
    static const struct {
        const char *name, *help;
    } metrics[METRICS] = {
        [ENTRIES] = {"fedcat_source_entries", "Entries that a source holds."},
        [LEFT_OUT] = {"fedcat_source_left_out",
                      "Entries and values of a source that were skipped or repaired."},
        [FAILURES] = {"fedcat_source_failures", "Consecutive failed harvests of a source."},
        [PAUSED] = {"fedcat_source_paused", "1 while a source is paused."},
        [LAST_SUCCESS] = {"fedcat_source_good_timestamp_seconds",
                          "When a source was last harvested; 0 if never."},
    };
    struct fc_source *list;
    size_t count;
    if (fc_source_list(home, &list, &count) != FC_OK)
        return;

    for (size_t metric = 0; metric < METRICS; metric++) {
        fc_metric_family(out, metrics[metric].name, "gauge", metrics[metric].help);
        for (size_t i = 0; i < count; i++) {
            const struct fc_source *source = &list[i];
            const uint64_t values[METRICS] = {
                [ENTRIES] = source->counts.entries,
                [LEFT_OUT] = source->counts.failed + source->counts.values,
                [FAILURES] = source->failures,
                [PAUSED] = source->paused,
                [LAST_SUCCESS] = source->last_good_ms / 1000,
            };
            fc_buf_format(out, "%s{source=\"%s\"} %" PRIu64 "\n", metrics[metric].name,
                          source->name, values[metric]);
        }
    }
    free(list);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/sources", get_sources, 0, 0},
    {FC_HTTP_GET, "/v1/sources/{name}", get_source, 0, 0},
};

const struct fc_http_group fc_api_v1_sources = {"sources", routes,
                                                sizeof routes / sizeof routes[0]};
