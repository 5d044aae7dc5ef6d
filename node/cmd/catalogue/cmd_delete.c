/* `delete` and `set-status`: one operation for each key that is named. */
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client_restricted.h"
#include "node/control/cli/mistyped_option.h"
#include "node/control/render/record_text.h"
#include "node/control/render/show.h"
#include "node/ingest/publish/batch.h"

struct input {
    struct fc_publisher_options key;
    const char *status_name;
    enum fc_status status; /* 0: delete */
    char **keys;
    int key_count;
    struct fc_force force;
    bool with_sizes;
};

static const struct fc_option delete_options[] = {
    FC_PUBLISHER_OPTIONS,
    FC_FORCE_OPTION("Accept these hazards. Without names: delete an entry even if it holds a group "
                    "or a reading key"),
    FC_WITH_SIZES_OPTION("Delete a service together with its sizes"),
    FC_ARGUMENTS(keys, key_count, "missing argument: the keys of the entries"),
    {0}};

static const struct fc_option status_options[] = {
    FC_PUBLISHER_OPTIONS,
    FC_FORCE_OPTION("Accept these hazards"),
    FC_ARGUMENT(status_name, NULL),
    FC_ARGUMENTS(keys, key_count, "missing argument: the keys of the entries"),
    {0}};

static void check_status(struct argp_state *state)
{
    struct input *input = state->input;
    input->status = fc_status_of(fc_span_str(input->status_name));
    if (!input->status) {
        argp_error(state, "unknown status \"%s\": expected active, deprecated, ended or revoked",
                   input->status_name);
    }
}

static enum fc_err ignore(void *ctx, const struct fc_message_entry *entry)
{
    enum fc_status *status = ctx;
    *status = entry->entry.status;
    return FC_OK;
}

static enum fc_err note_restricted(void *ctx, const struct fc_own_offer *offer)
{
    return ignore(ctx, &offer->entry);
}

struct work {
    struct fc_cli *cli;
    struct fc_publisher publisher;
    struct fc_batch *batch;
    uint64_t changed, unchanged, missing;
    struct fc_json *json; /* of what was missing, an open array; or NULL */
};

static void tell_hold(void *ctx, const struct fc_plan_finding *found)
{
    const struct work *work = ctx;
    fc_cli_warn(work->cli, "%s: %s", found->finding.key, found->finding.problem.message);
}

/* The status of a public entry or a restricted offer. */
static enum fc_err find_status(const struct fc_publisher *publisher, struct fc_span key,
                               enum fc_status *status)
{
    const struct fc_hash key_hash = fc_key_hash(key);
    enum fc_err err =
        fc_client_find(publisher->client, &publisher->participant, key, ignore, status);
    if (err == FC_E_MISSING && fc_client_own_offer(publisher->client, &publisher->participant,
                                                   &key_hash, note_restricted, status) == FC_OK) {
        err = FC_OK;
    }
    return err;
}

static enum fc_err add(struct work *work, const struct input *input, const char *text)
{
    struct fc_span key = fc_span_str(text);
    enum fc_status held = 0;
    enum fc_err err = find_status(&work->publisher, key, &held);
    if (err == FC_E_MISSING) {
        work->missing++;
        if (work->json) {
            fc_json_text(work->json, NULL, text);
        } else {
            fc_cli_warn(work->cli, "%s: no such entry in the feed of %s", text,
                        work->publisher.name);
        }
        return FC_OK;
    }
    if (err != FC_OK) {
        return err;
    }
    if (input->status && held == input->status) {
        work->unchanged++;
        return FC_OK;
    }
    return fc_batch_add_key(work->batch, text, input->status);
}

static enum fc_exit report(struct work *work, const struct input *input, enum fc_err err)
{
    struct fc_cli *cli = work->cli;
    char version[FC_VERSION_TEXT_BYTES] = "";
    const char *done = input->status ? "changed" : "deleted";
    if (work->publisher.version) {
        fc_version_text(work->publisher.version, version);
    }
    if (cli->json) {
        fc_json_end(work->json);
        fc_json_uint(work->json, done, work->changed);
        fc_json_uint(work->json, "unchanged", work->unchanged);
        fc_json_text(work->json, "version", version[0] ? version : NULL);
        fc_change_review_json(work->json, &work->publisher.review);
        fc_json_end(work->json);
        enum fc_exit status = fc_cli_print_json(cli, work->json);
        if (status != FC_EXIT_OK) {
            return status;
        }
    } else {
        printf("%s: %llu %s, %llu not found%s%s\n", work->publisher.name,
               (unsigned long long)work->changed, done, (unsigned long long)work->missing,
               version[0] ? "; version " : "", version);
    }
    if (err != FC_OK) {
        return fc_client_fail(cli, work->publisher.client, err, "stopped");
    }
    if (work->publisher.review.holds) {
        return FC_EXIT_PARTLY;
    }
    if (work->missing) {
        return work->changed + work->unchanged ? FC_EXIT_PARTLY : FC_EXIT_MISSING;
    }
    return FC_EXIT_OK;
}

static enum fc_exit work_on(struct work *work, const struct input *input)
{
    struct fc_cli *cli = work->cli;
    for (int i = 0; i < input->key_count; i++) {
        enum fc_status held;
        if (fc_mistyped_option_is(cli, input->keys[i]) &&
            find_status(&work->publisher, fc_span_str(input->keys[i]), &held) == FC_E_MISSING) {
            return fc_mistyped_option_refuse(cli, input->keys[i], "entry");
        }
    }
    const struct fc_batch_config config = {.ops_max = work->publisher.ops_max,
                                           .publisher = &work->publisher,
                                           .ctx = work,
                                           .hold = tell_hold,
                                           .review.input = FC_PLAN_DELETIONS};
    enum fc_err err = fc_batch_create(&config, &work->batch);
    if (err != FC_OK) {
        return fc_client_fail(cli, work->publisher.client, err, "cannot start");
    }
    if (cli->json) {
        work->json = fc_json_create();
        fc_json_object(work->json, NULL);
        fc_json_hash(work->json, "participant", &work->publisher.participant);
        fc_json_array(work->json, "missing");
    }
    for (int i = 0; i < input->key_count && err == FC_OK; i++) {
        err = add(work, input, input->keys[i]);
    }
    if (err == FC_OK) {
        err = fc_batch_flush(work->batch);
    }
    work->changed = fc_batch_counts(work->batch).without_document;
    fc_batch_destroy(work->batch);
    return report(work, input, err);
}

static enum fc_exit change(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct work work = {.cli = cli};
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &input->key, &work.publisher) != FC_OK) {
        return cli->status;
    }
    work.publisher.forces = input->force.is_plain && !input->status;
    work.publisher.review.accepted = input->force.named;
    work.publisher.review.with_sizes = input->with_sizes;
    enum fc_exit status = work_on(&work, input);
    fc_publisher_close(&work.publisher);
    return status;
}

const struct fc_command fc_command_delete = {
    .name = "delete",
    .args = "KEY...",
    .summary = "Delete your entries on every node",
    .help = "The deletion is signed and replicated like any other change. For a while, nodes keep "
            "the deleted entry's key, its size and a salted hash. The content cannot be guessed "
            "from these.",
    .example = "fedcat delete https://offers.cloud.example/compute-1",
    .options = delete_options,
    .input = &(struct input){.status_name = NULL},
    .work = change,
    .run = fc_client_run_command,
};

const struct fc_command fc_command_set_status = {
    .name = "set-status",
    .args = "STATUS KEY...",
    .summary = "Mark entries as active, deprecated, ended or revoked",
    .help = "A status persists until it is set again; publishing does not change it. Only active "
            "and deprecated offers appear in DCAT exports and are shown to connectors. The other "
            "export formats also include ended and revoked offers.",
    .example = "fedcat set-status deprecated https://offers.cloud.example/compute-1",
    .options = status_options,
    .check = check_status,
    .input = &(struct input){.status_name = NULL},
    .work = change,
    .run = fc_client_run_command,
};
