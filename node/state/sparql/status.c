#include "node/state/sparql/status.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/os/metrics.h"
#include "node/state/home/state_file.h"
#include "store/util/append.h"
#include "store/util/json/members.h"

enum { FILE_BYTES = 256 * 1024, REFUSALS_PRINTED = 5 };
static const char file_name[] = "sparql.json";

bool fc_sparql_status_equal(const struct fc_sparql_status *a, const struct fc_sparql_status *b)
{
    bool same = a->percent == b->percent && a->graphs == b->graphs && a->refused == b->refused &&
                a->written == b->written && a->failures == b->failures &&
                a->refusal_count == b->refusal_count && strcmp(a->prefix, b->prefix) == 0 &&
                strcmp(a->error, b->error) == 0 && strcmp(a->withheld, b->withheld) == 0;
    for (unsigned i = 0; same && i < a->refusal_count; i++)
        same = strcmp(a->refusals[i].key, b->refusals[i].key) == 0 &&
               strcmp(a->refusals[i].reason, b->refusals[i].reason) == 0;
    return same;
}

static const char *state_name(const struct fc_sparql_status *status)
{
    if (status->error[0])
        return "failing";
    if (status->withheld[0])
        return "withheld";
    return status->percent < 100 ? "catching up" : "in step";
}

enum fc_err fc_sparql_status_save(const struct fc_home *home, const struct fc_sparql_status *status)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "state", state_name(status));
    fc_json_text(json, "graph_prefix", status->prefix);
    fc_json_uint(json, "percent", status->percent);
    fc_json_uint(json, "graphs", status->graphs);
    fc_json_uint(json, "refused", status->refused);
    fc_json_uint(json, "written", status->written);
    fc_json_uint(json, "failures", status->failures);
    fc_json_text(json, "error", status->error[0] ? status->error : nullptr);
    fc_json_text(json, "withheld", status->withheld[0] ? status->withheld : nullptr);
    fc_json_array(json, "refusals");
    for (unsigned i = 0; i < status->refusal_count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "key", status->refusals[i].key);
        fc_json_text(json, "reason", status->refusals[i].reason);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    return fc_state_file_save(fc_home_path(home, file_name), json, 0644);
}

void fc_sparql_status_remove(const struct fc_home *home)
{
    char *path = fc_home_path(home, file_name);
    if (path)
        (void)unlink(path);
    free(path);
}

/* Returns NULL if the file is missing or damaged. */
static struct fc_json_value *load_status(const struct fc_home *home)
{
    struct fc_json_value *value;
    enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &value);
    return err == FC_OK ? value : nullptr;
}

enum fc_err fc_sparql_status_is_failing(const struct fc_home *home, bool *is_failing)
{
    struct fc_json_value *status;
    const enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &status);
    *is_failing = err == FC_OK && fc_json_text_of(status, "error")[0];
    fc_json_free(status);
    return err == FC_E_MISSING ? FC_OK : err;
}

void fc_sparql_status_print(const struct fc_home *home)
{
    struct fc_json_value *value = load_status(home);
    if (!value)
        return;
    const struct fc_json_value *refusals = fc_json_get(value, "refusals");
    const uint64_t percent = fc_json_uint_of(value, "percent");
    const uint64_t refused = fc_json_uint_of(value, "refused");

    printf("sparql      %s", fc_json_text_of(value, "state"));
    if (fc_json_text_of(value, "error")[0])
        printf(": %s", fc_json_text_of(value, "error"));
    else if (fc_json_text_of(value, "withheld")[0] && percent < 100)
        printf(": %s; the store may still hold entries, %" PRIu64 "%% done",
               fc_json_text_of(value, "withheld"), percent);
    else if (fc_json_text_of(value, "withheld")[0])
        printf(": %s; to send entries anyway, set sparql.allow_private",
               fc_json_text_of(value, "withheld"));
    else if (percent < 100)
        printf(", %" PRIu64 "%% done", percent);
    else
        printf("; graphs: %" PRIu64, fc_json_uint_of(value, "graphs"));
    if (refused > 0)
        printf("; entries refused: %" PRIu64, refused);
    printf("\n");

    for (size_t i = 0; i < fc_json_count(refusals) && i < REFUSALS_PRINTED; i++)
        printf("            %s: %s\n", fc_json_text_of(fc_json_at(refusals, i), "key"),
               fc_json_text_of(fc_json_at(refusals, i), "reason"));
    fc_json_free(value);
}

void fc_sparql_status_json(struct fc_json *json, const struct fc_home *home)
{
    struct fc_json_value *value = load_status(home);
    struct fc_buf bytes = {};
    if (value && fc_json_dump(value, &bytes) == FC_OK)
        fc_json_made(json, "sparql", fc_buf_span(&bytes)); /* inserts serialised JSON */
    fc_buf_finish(&bytes);
    fc_json_free(value);
}

void fc_sparql_status_metrics(const struct fc_home *home, struct fc_buf *out)
{
    struct fc_json_value *value = load_status(home);
    if (!value)
        return;
    fc_metric(out, "fedcat_sparql_in_step", "gauge", "1 if the triple store has caught up.",
              strcmp(fc_json_text_of(value, "state"), "in step") == 0);
    fc_metric(out, "fedcat_sparql_failing", "gauge",
              "1 if the last attempt to use the store failed.",
              fc_json_text_of(value, "error")[0] != 0);
    fc_metric(out, "fedcat_sparql_withheld", "gauge",
              "1 if entries are withheld for lack of consent.",
              fc_json_text_of(value, "withheld")[0] != 0);
    fc_metric(out, "fedcat_sparql_graphs", "gauge",
              "Entries that are up to date in the triple store.", fc_json_uint_of(value, "graphs"));
    fc_metric(out, "fedcat_sparql_refused_entries", "gauge",
              "Entries that the triple store refuses.", fc_json_uint_of(value, "refused"));
    fc_metric(out, "fedcat_sparql_graphs_written_total", "counter",
              "Entries' graphs replaced or dropped.", fc_json_uint_of(value, "written"));
    fc_metric(out, "fedcat_sparql_failures_total", "counter",
              "Failed attempts to use the triple store.", fc_json_uint_of(value, "failures"));
    fc_json_free(value);
}
