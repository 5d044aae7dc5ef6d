#include "node/state/sparql/status.h"

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/append.h"
#include "store/util/os/file.h"

enum { FILE_BYTES = 256 * 1024, REFUSALS_PRINTED = 5 };
static const char file_name[] = "sparql.json";

bool fc_sparql_status_same(const struct fc_sparql_status *a, const struct fc_sparql_status *b)
{
    bool same = a->percent == b->percent && a->graphs == b->graphs && a->refused == b->refused &&
                a->written == b->written && a->failures == b->failures && a->listed == b->listed &&
                strcmp(a->prefix, b->prefix) == 0 && strcmp(a->error, b->error) == 0 &&
                strcmp(a->withheld, b->withheld) == 0;
    for (unsigned i = 0; same && i < a->listed; i++)
        same = strcmp(a->refusals[i].key, b->refusals[i].key) == 0 &&
               strcmp(a->refusals[i].reason, b->refusals[i].reason) == 0;
    return same;
}

enum fc_err fc_sparql_status_save(const struct fc_home *home, const struct fc_sparql_status *status)
{
    struct fc_buf bytes = {0};
    char *path = fc_home_path(home, file_name);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "state",
                 status->error[0]        ? "failing"
                 : status->withheld[0]   ? "withheld"
                 : status->percent < 100 ? "catching up"
                                         : "in step");
    fc_json_text(json, "graph_prefix", status->prefix);
    fc_json_uint(json, "percent", status->percent);
    fc_json_uint(json, "graphs", status->graphs);
    fc_json_uint(json, "refused", status->refused);
    fc_json_uint(json, "written", status->written);
    fc_json_uint(json, "failures", status->failures);
    fc_json_text(json, "error", status->error[0] ? status->error : NULL);
    fc_json_text(json, "withheld", status->withheld[0] ? status->withheld : NULL);
    fc_json_array(json, "refusals");
    for (unsigned i = 0; i < status->listed; i++) {
        fc_json_object(json, NULL);
        fc_json_text(json, "key", status->refusals[i].key);
        fc_json_text(json, "reason", status->refusals[i].reason);
        fc_json_end(json);
    }
    fc_json_end(json);
    fc_json_end(json);
    enum fc_err err = path ? fc_json_write(json, &bytes) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&bytes), 0644, false);
    fc_json_destroy(json);
    fc_buf_finish(&bytes);
    free(path);
    return err;
}

void fc_sparql_status_remove(const struct fc_home *home)
{
    char *path = fc_home_path(home, file_name);
    if (path)
        (void)unlink(path);
    free(path);
}

/* NULL: there is no such file. `json`, unless NULL, gets it as a member. */
static struct fc_json_value *load(const struct fc_home *home, struct fc_json *json)
{
    struct fc_buf bytes = {0};
    struct fc_json_value *value = NULL;
    char *path = fc_home_path(home, file_name);
    if (path && fc_file_read(path, FILE_BYTES, &bytes) == FC_OK &&
        fc_json_parse(fc_buf_span(&bytes), &value, NULL) == FC_OK && json)
        fc_json_embed(json, "sparql", fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
    free(path);
    return value;
}

static uint64_t number(const struct fc_json_value *value, const char *key)
{
    uint64_t found = 0;
    return fc_json_get_uint(value, key, &found) == FC_OK ? found : 0;
}

static const char *text(const struct fc_json_value *value, const char *key)
{
    const char *found = fc_json_get_text(value, key);
    return found ? found : "";
}

void fc_sparql_status_print(const struct fc_home *home)
{
    struct fc_json_value *value = load(home, NULL);
    if (!value)
        return;
    const struct fc_json_value *refusals = fc_json_get(value, "refusals");
    printf("sparql      %s", text(value, "state"));
    if (text(value, "error")[0])
        printf(": %s", text(value, "error"));
    else if (text(value, "withheld")[0] && number(value, "percent") < 100)
        printf(": %s; the store may still hold entries, %" PRIu64 "%% done",
               text(value, "withheld"), number(value, "percent"));
    else if (text(value, "withheld")[0])
        printf(": %s; to send entries anyway, set sparql.allow_private", text(value, "withheld"));
    else if (number(value, "percent") < 100)
        printf(", %" PRIu64 "%% done", number(value, "percent"));
    else
        printf("; graphs: %" PRIu64, number(value, "graphs"));
    if (number(value, "refused") > 0)
        printf("; entries refused: %" PRIu64, number(value, "refused"));
    printf("\n");
    for (size_t i = 0; i < fc_json_count(refusals) && i < REFUSALS_PRINTED; i++)
        printf("            %s: %s\n", text(fc_json_at(refusals, i), "key"),
               text(fc_json_at(refusals, i), "reason"));
    fc_json_free(value);
}

void fc_sparql_status_json(struct fc_json *json, const struct fc_home *home)
{
    fc_json_free(load(home, json));
}

static void put_metric(struct fc_buf *out, const char *name, const char *help, uint64_t value)
{
    char lines[400];
    snprintf(lines, sizeof lines, "# HELP %s %s\n# TYPE %s %s\n%s %" PRIu64 "\n", name, help, name,
             strstr(name, "_total") ? "counter" : "gauge", name, value);
    fc_buf_text(out, lines);
}

void fc_sparql_status_metrics(const struct fc_home *home, struct fc_buf *out)
{
    struct fc_json_value *value = load(home, NULL);
    if (!value)
        return;
    put_metric(out, "fedcat_sparql_in_step", "1 if the triple store has caught up.",
               strcmp(text(value, "state"), "in step") == 0);
    put_metric(out, "fedcat_sparql_failing", "1 if the last attempt to use the store failed.",
               text(value, "error")[0] != 0);
    put_metric(out, "fedcat_sparql_withheld", "1 if entries are withheld for lack of consent.",
               text(value, "withheld")[0] != 0);
    put_metric(out, "fedcat_sparql_graphs", "Entries that are up to date in the triple store.",
               number(value, "graphs"));
    put_metric(out, "fedcat_sparql_refused_entries", "Entries that the triple store refuses.",
               number(value, "refused"));
    put_metric(out, "fedcat_sparql_graphs_written_total", "Entries' graphs replaced or dropped.",
               number(value, "written"));
    put_metric(out, "fedcat_sparql_failures_total", "Failed attempts to use the triple store.",
               number(value, "failures"));
    fc_json_free(value);
}
