#include "sim/sweep/sweep.h"

#include <stdlib.h>

#include "sim/results/csv.h"
#include "sim/sweep/errors.h"
#include "sim/sweep/inputs.h"
#include "sim/sweep/rows.h"
#include "store/util/append.h"

bool fc_sweep_in_shard(const struct fc_sweep *sweep, uint32_t number)
{
    return sweep->shards == 0 || (number - 1) % sweep->shards == sweep->shard - 1;
}

void fc_sweep_run(const struct fc_sweep *sweep, uint32_t number, struct fc_sweep_run *out)
{
    uint32_t setting = (number - 1) / sweep->seed_count;
    out->number = number;
    out->seed = sweep->seeds[(number - 1) % sweep->seed_count];
    out->set_count = sweep->key_count;
    /* Decode `setting` as a mixed-radix number, with one digit per key. */
    for (uint32_t i = sweep->key_count; i-- > 0;) {
        const struct fc_sweep_key *key = &sweep->keys[i];
        snprintf(out->texts[i], sizeof out->texts[i], "%s=%s", key->name,
                 key->values[setting % key->count]);
        out->sets[i] = out->texts[i];
        setting /= key->count;
    }
}

bool fc_sweep_scenario(const struct fc_sweep *sweep, const struct fc_sweep_run *run,
                       struct fc_scenario *out)
{
    struct fc_error error = {};
    enum fc_err err = fc_scenario_copy(&sweep->base, out);
    for (uint32_t i = 0; i < run->set_count && err == FC_OK; i++)
        err = fc_scenario_set(out, run->sets[i], &error);
    if (err == FC_OK)
        err = fc_scenario_check(out, &error);
    if (err == FC_OK) {
        out->seed = run->seed;
        return true;
    }

    fc_scenario_finish(out);
    fprintf(stderr, "fedcat-sim: %s", error.text[0] ? error.text : fc_err_text(err));
    for (uint32_t i = 0; i < run->set_count; i++)
        fprintf(stderr, "%s%s", i > 0 ? " " : "; with ", run->sets[i]);
    fprintf(stderr, "\n");
    return false;
}

/* Adds an input file to the buffer `ctx`, whose hash becomes the sweep's id. Each entry there is a
 * path, a NUL and a struct fc_checksum. A path that is listed already is skipped. */
static bool append_input_checksum(void *ctx, struct fc_input *input)
{
    struct fc_buf *seen = ctx;
    struct fc_checksum sum;
    size_t len = strlen(input->path) + 1;
    for (size_t at = 0; at < seen->len; at += strlen((char *)seen->data + at) + 1 + sizeof sum)
        if (strcmp((char *)seen->data + at, input->path) == 0)
            return true;

    enum fc_err err = fc_checksum_file(input->path, &sum);
    if (err != FC_OK)
        return fc_fail_file(input->path, err);
    fc_buf_append(seen, input->path, len);
    fc_buf_append(seen, &sum, sizeof sum);
    if (seen->failed)
        return fc_fail_memory();
    return true;
}

/* Appends the scenario, the values and the seeds, for the sweep's id. */
static void append_settings(const struct fc_sweep *sweep, struct fc_buf *out)
{
    fc_buf_append(out, sweep->base.name, strlen(sweep->base.name) + 1);
    fc_scenario_write(&sweep->base, out);
    for (uint32_t i = 0; i < sweep->key_count; i++) {
        fc_csv_text(out, sweep->keys[i].name);
        for (uint32_t j = 0; j < sweep->keys[i].count; j++)
            fc_csv_text(out, sweep->keys[i].values[j]);
        fc_csv_end(out);
    }
    for (uint32_t i = 0; i < sweep->seed_count; i++)
        fc_csv_uint(out, sweep->seeds[i]);
}

bool fc_sweep_plan(struct fc_sweep *sweep)
{
    double total = sweep->seed_count; /* a double cannot overflow */
    for (uint32_t i = 0; i < sweep->key_count; i++)
        total *= sweep->keys[i].count;
    if (total > FC_SWEEP_RUNS_MAX)
        return fc_fail("the sweep has %.0f runs; the limit is %d", total, FC_SWEEP_RUNS_MAX);
    sweep->runs = (uint32_t)total;

    struct fc_buf identity = {};
    bool ok = true;
    /* Check the first run of each setting, and collect the checksums of its input files. */
    for (uint32_t number = 1; ok && number <= sweep->runs; number += sweep->seed_count) {
        struct fc_sweep_run run;
        struct fc_scenario scenario;
        fc_sweep_run(sweep, number, &run);
        ok = fc_sweep_scenario(sweep, &run, &scenario);
        if (ok) {
            ok = fc_inputs_each(&scenario, append_input_checksum, &identity);
            fc_scenario_finish(&scenario);
        }
    }

    append_settings(sweep, &identity);
    sweep->id = fc_checksum_of(fc_buf_span(&identity));
    sweep->id.hex[16] = 0; /* the id is the first 16 digits */
    if (ok && identity.failed)
        ok = fc_fail_memory();
    fc_buf_finish(&identity);
    return ok;
}

static bool describe_input(void *ctx, struct fc_input *input)
{
    struct fc_checksum sum;
    enum fc_err err = fc_checksum_file(input->path, &sum);
    if (err != FC_OK)
        return fc_fail_file(input->path, err);
    fc_json_object(ctx, nullptr);
    fc_json_text(ctx, "path", input->path);
    fc_json_text(ctx, "sha256", sum.hex);
    if (input->module)
        fc_json_text(ctx, "module", input->module);
    fc_json_end(ctx);
    return true;
}

bool fc_sweep_describe(const struct fc_sweep *sweep, const struct fc_sweep_run *run,
                       struct fc_scenario *scenario, struct fc_span per_node, struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "id", sweep->id.hex);
    fc_json_uint(json, "run", run->number);
    fc_json_uint(json, "runs", sweep->runs);
    fc_json_array(json, "vary");
    for (uint32_t i = 0; i < run->set_count; i++)
        fc_json_text(json, nullptr, run->sets[i]);
    fc_json_end(json);

    fc_json_array(json, "inputs");
    bool ok = fc_inputs_each(scenario, describe_input, json);
    fc_json_end(json);
    struct fc_checksum sum = fc_checksum_of(per_node);
    if (per_node.len > 0)
        fc_json_text(json, "per_node", sum.hex);
    fc_json_end(json);
    if (ok && fc_json_write(json, out) != FC_OK)
        ok = fc_fail_memory();
    fc_json_destroy(json);
    return ok;
}

void fc_sweep_per_node(const struct fc_sweep_run *run, struct fc_span nodes_csv,
                       struct fc_buf *header, struct fc_buf *rows)
{
    struct fc_buf prefix = {};
    fc_buf_text(header, "run,seed");
    fc_csv_uint(&prefix, run->number);
    fc_csv_uint(&prefix, run->seed);
    for (uint32_t i = 0; i < run->set_count; i++) {
        size_t key_len = strcspn(run->sets[i], "=");
        fc_csv_span(header, fc_span(run->sets[i], key_len));
        const char *value = run->sets[i] + key_len;
        fc_csv_text(&prefix, *value == '=' ? value + 1 : value);
    }

    /* The first line of nodes.csv completes the header. Every other line becomes a row. */
    for (size_t at = 0; at < nodes_csv.len;) {
        const uint8_t *line = nodes_csv.data + at, *end = memchr(line, '\n', nodes_csv.len - at);
        size_t len = end ? (size_t)(end - line) + 1 : nodes_csv.len - at;
        struct fc_buf *out = at == 0 ? header : rows;
        if (at > 0)
            fc_buf_put(out, fc_buf_span(&prefix));
        fc_buf_text(out, ",");
        fc_buf_append(out, line, len);
        at += len;
    }
    rows->failed = rows->failed || prefix.failed || header->failed;
    fc_buf_finish(&prefix);
}

void fc_sweep_finish(struct fc_sweep *sweep)
{
    for (uint32_t i = 0; i < sweep->key_count; i++) {
        free(sweep->keys[i].name);
        for (uint32_t j = 0; j < sweep->keys[i].count; j++)
            free(sweep->keys[i].values[j]);
    }
    free(sweep->seeds);
    fc_scenario_finish(&sweep->base);
}
