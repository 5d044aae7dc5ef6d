#include "node/state/sparql/status.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/os/metrics.h"
#include "node/state/home/state_file.h"
#include "store/util/append.h"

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

static const char *text_or_empty(const struct fc_json_value *value, const char *key)
{
    const char *found = fc_json_get_text(value, key);
    return found ? found : "";
}

enum fc_err fc_sparql_status_is_failing(const struct fc_home *home, bool *is_failing)
{
    struct fc_json_value *status;
    const enum fc_err err = fc_state_file_load(fc_home_path(home, file_name), FILE_BYTES, &status);
    *is_failing = err == FC_OK && text_or_empty(status, "error")[0];
    fc_json_free(status);
    return err == FC_E_MISSING ? FC_OK : err;
}

void fc_sparql_status_print(const struct fc_home *home)
{
    struct fc_json_value *value = load_status(home);
    if (!value)
        return;
    const struct fc_json_value *refusals = fc_json_get(value, "refusals");
    const uint64_t percent = fc_state_file_number(value, "percent");
    const uint64_t refused = fc_state_file_number(value, "refused");

    printf("sparql      %s", text_or_empty(value, "state"));
    if (text_or_empty(value, "error")[0])
        printf(": %s", text_or_empty(value, "error"));
    else if (text_or_empty(value, "withheld")[0] && percent < 100)
        printf(": %s; the store may still hold entries, %" PRIu64 "%% done",
               text_or_empty(value, "withheld"), percent);
    else if (text_or_empty(value, "withheld")[0])
        printf(": %s; to send entries anyway, set sparql.allow_private",
               text_or_empty(value, "withheld"));
    else if (percent < 100)
        printf(", %" PRIu64 "%% done", percent);
    else
        printf("; graphs: %" PRIu64, fc_state_file_number(value, "graphs"));
    if (refused > 0)
        printf("; entries refused: %" PRIu64, refused);
    printf("\n");

    for (size_t i = 0; i < fc_json_count(refusals) && i < REFUSALS_PRINTED; i++)
        printf("            %s: %s\n", text_or_empty(fc_json_at(refusals, i), "key"),
               text_or_empty(fc_json_at(refusals, i), "reason"));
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
              strcmp(text_or_empty(value, "state"), "in step") == 0);
    fc_metric(out, "fedcat_sparql_failing", "gauge",
              "1 if the last attempt to use the store failed.",
              text_or_empty(value, "error")[0] != 0);
    fc_metric(out, "fedcat_sparql_withheld", "gauge",
              "1 if entries are withheld for lack of consent.",
              text_or_empty(value, "withheld")[0] != 0);
    fc_metric(out, "fedcat_sparql_graphs", "gauge",
              "Entries that are up to date in the triple store.",
              fc_state_file_number(value, "graphs"));
    fc_metric(out, "fedcat_sparql_refused_entries", "gauge",
              "Entries that the triple store refuses.", fc_state_file_number(value, "refused"));
    fc_metric(out, "fedcat_sparql_graphs_written_total", "counter",
              "Entries' graphs replaced or dropped.", fc_state_file_number(value, "written"));
    fc_metric(out, "fedcat_sparql_failures_total", "counter",
              "Failed attempts to use the triple store.", fc_state_file_number(value, "failures"));
    fc_json_free(value);
}
