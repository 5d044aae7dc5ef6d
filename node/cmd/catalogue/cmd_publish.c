#include <inttypes.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/cmd/catalogue/ingest/rules_check.h"
#include "node/cmd/catalogue/ingest/unknown_contexts.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/faults.h"
#include "node/control/cli/mistyped_option.h"
#include "node/control/render/record_text.h"
#include "node/control/rpc/groups/group_members.h"
#include "node/formats/input/documents.h"
#include "node/formats/restricted/exported.h"
#include "node/ingest/publish/batch.h"
#include "node/os/clock.h"
#include "store/core/record/part.h"

struct input {
    struct fc_publisher_options key;
    struct fc_audience audience;
    bool ndjson, strict, with_sizes;
    struct fc_force force;
    char **paths;
    int path_count;
};

static const struct fc_option options[] = {
    {"ndjson", 'n', NULL, "Read every file as one document per line", FC_FLAG(ndjson)},
    {"strict", 0, NULL,
     "Publish nothing if a document is held, is invalid, or does not conform to the federation's "
     "rules",
     FC_FLAG(strict)},
    FC_FORCE_OPTION("Accept these hazards"),
    FC_WITH_SIZES_OPTION("Let a service that is restricted take its sizes along"),
    FC_AUDIENCE_OPTIONS,
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENTS(paths, path_count,
                 "missing argument: files, directories, or - for standard input"),
    {0}};

static void check(struct argp_state *state)
{
    const struct input *input = state->input;
    fc_audience_check_options(state, &input->audience);
}

struct work {
    struct fc_cli *cli;
    struct fc_publisher publisher;
    struct fc_batch *batch;
    struct fc_progress progress;
    struct fc_faults faults;
    struct fc_named_contexts contexts;
    struct fc_conformity conformity;
    uint64_t read;
    uint64_t skipped;
    uint64_t of_other_groups; /* exported offers that --for leaves out */
    uint64_t started_us;
    bool lacks_audience; /* the input has an exported restricted offer, and neither --for nor --public */
};

static void keep_fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    fc_faults_keep(&work->faults, work->cli, place, text);
}

static enum fc_err add_document(struct work *work, const char *place, struct fc_span bytes,
                                const struct fc_restricted_offer *as)
{
    bool refused = false;
    enum fc_err err =
        as && fc_part_is(as->key)
            ? FC_OK
            : fc_conformity_check(&work->conformity, place,
                                  &(struct fc_judge_input){.content = bytes}, &refused);
    if (err != FC_OK)
        return err;
    if (refused) {
        fc_batch_fault(work->batch, place, (const char *)work->conformity.problems.data);
        return FC_OK;
    }
    fc_named_contexts_note(&work->contexts, bytes);
    return fc_batch_add_as(work->batch, place, bytes, as);
}

/* An exported offer goes only to the group that it came from, or with --public to everyone. */
static enum fc_err add_exported(struct work *work, const char *place,
                                const struct fc_exported_offer *exported)
{
    const struct fc_audience *audience = &work->publisher.audience;
    if (!fc_audience_is_set(audience)) {
        fc_progress_end(&work->progress);
        fc_cli_warn(work->cli,
                    "%s is an exported restricted offer: add --for GROUP to publish that group's "
                    "offers, or --public to publish all of this input to everyone",
                    place);
        work->lacks_audience = true;
        return FC_E_DENIED;
    }
    if (exported->error)
        fc_batch_fault(work->batch, place, exported->error);
    else if (audience->group && strcmp(audience->group, exported->group) != 0)
        work->of_other_groups++;
    else
        return add_document(work, place, exported->offer.document, &exported->offer);
    return FC_OK;
}

static enum fc_err add(void *ctx, const char *place, struct fc_span bytes)
{
    struct work *work = ctx;
    struct fc_exported_offer exported;
    struct fc_json_value *hold;
    fc_progress_show(&work->progress, ++work->read, 0);
    enum fc_err err = fc_exported_offer_read(bytes, &hold, &exported);
    if (err == FC_OK)
        err = add_exported(work, place, &exported);
    else if (err == FC_E_MISSING)
        err = add_document(work, place, bytes, NULL);
    fc_json_free(hold);
    return err;
}

static void file_fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    fc_batch_fault(work->batch, place, text);
}

static void print_json(struct work *work, struct fc_json *json)
{
    struct fc_batch_counts counts = fc_batch_counts(work->batch);
    char version[FC_VERSION_TEXT_BYTES];
    fc_json_object(json, NULL);
    fc_json_hash(json, "participant", &work->publisher.participant);
    fc_json_text(json, "name", work->publisher.name);
    fc_json_text(json, "version",
                 work->publisher.version ? fc_version_text(work->publisher.version, version)
                                         : NULL);
    fc_json_uint(json, "published", counts.published);
    fc_json_uint(json, "unchanged", counts.unchanged);
    fc_json_uint(json, "not_active", work->publisher.not_active);
    fc_json_time(json, "held_back_until", fc_publisher_held_until(&work->publisher));
    fc_group_members_keyless_json(json, work->publisher.keyless_members);
    fc_faults_json(json, &work->faults, "place");
    fc_change_review_json(json, &work->publisher.review);
    fc_json_end(json);
}

static enum fc_exit report(struct work *work, enum fc_err err)
{
    struct fc_cli *cli = work->cli;
    struct fc_batch_counts counts = fc_batch_counts(work->batch);
    enum fc_exit status = FC_EXIT_OK;
    fc_progress_end(&work->progress);
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        print_json(work, json);
        status = fc_cli_print_json(cli, json);
    } else {
        char version[FC_VERSION_TEXT_BYTES];
        printf("%s: %" PRIu64 " published, %" PRIu64 " unchanged, %" PRIu64 " failed",
               work->publisher.name, counts.published, counts.unchanged, counts.failed);
        if (work->publisher.version)
            printf("; version %s", fc_version_text(work->publisher.version, version));
        printf(" (%.2f s)\n", (double)(fc_clock_mono_us() - work->started_us) / 1e6);
        fc_faults_print(&work->faults, work->publisher.full);
    }
    if (work->publisher.not_active > 0) {
        fc_cli_note(cli,
                    "%" PRIu64 " of the published entries remain revoked, ended or deprecated; "
                    "reactivate them with fedcat set-status active KEY",
                    work->publisher.not_active);
    }
    if (work->publisher.audience.group && counts.published > 0)
        fc_audience_print_limits(cli, work->publisher.audience.group);
    if (work->skipped) {
        fc_cli_note(cli,
                    "%" PRIu64 " files in directories were skipped because of their file names",
                    work->skipped);
    }
    if (work->of_other_groups > 0) {
        fc_cli_warn(cli,
                    "skipped the exported offers of other groups (%" PRIu64 "): publish the file "
                    "once for each group",
                    work->of_other_groups);
        status = work->of_other_groups == work->read ? FC_EXIT_USAGE : status;
    }
    if (err != FC_OK)
        return fc_client_fail(cli, work->publisher.client, err, "stopped");
    fc_named_contexts_tell(&work->contexts, cli, work->publisher.client,
                           &work->publisher.participant);
    fc_conformity_warn(&work->conformity);
    if (work->publisher.review.has_stopped)
        fc_cli_warn(cli, "nothing was published; fix the input or omit --strict");
    if (work->publisher.review.holds)
        return FC_EXIT_PARTLY;
    if (counts.failed > 0) {
        bool refused = work->conformity.strict && work->conformity.failed > 0;
        bool partly = counts.published + counts.unchanged > 0 && !work->publisher.review.has_stopped;
        return partly                                   ? FC_EXIT_PARTLY
               : refused                               ? FC_EXIT_REFUSED
                                                       : FC_EXIT_USAGE;
    }
    return status;
}

static enum fc_exit publish(struct fc_cli *cli, const struct input *input, struct work *work)
{
    struct fc_batch_config config = {
        .ops_max = work->publisher.ops_max,
        .ahead = true,
        .publisher = &work->publisher,
        .ctx = work,
        .fault = keep_fault,
    };
    struct fc_documents documents = {
        .ndjson = input->ndjson, .ctx = work, .each = add, .fault = file_fault};
    enum fc_err err = fc_batch_create(&config, &work->batch);
    if (err != FC_OK)
        return fc_client_fail(cli, work->publisher.client, err, "cannot start");
    fc_progress_start(&work->progress, cli, "documents read:");
    work->started_us = fc_clock_mono_us();
    for (int i = 0; i < input->path_count && err == FC_OK; i++)
        err = fc_documents_read(&documents, input->paths[i], &work->skipped);
    fc_progress_end(&work->progress);
    err = fc_batch_end(work->batch, err);
    enum fc_exit status = work->lacks_audience ? FC_EXIT_REFUSED : report(work, err);
    fc_batch_destroy(work->batch);
    fc_faults_finish(&work->faults);
    fc_named_contexts_finish(&work->contexts);
    return status;
}

static enum fc_exit work_on(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct work work = {.cli = cli};
    if (fc_mistyped_option_check_paths(cli, input->paths, input->path_count) != FC_EXIT_OK)
        return FC_EXIT_USAGE;
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_publisher_open(cli, client, &input->key, &work.publisher) != FC_OK)
        return cli->status;
    work.publisher.review.accepted = fc_force_accepted(&input->force, 0);
    work.publisher.review.with_sizes = input->with_sizes;
    work.publisher.review.is_strict = input->strict;
    enum fc_exit status = fc_audience_apply(cli, &work.publisher, &input->audience);
    if (status == FC_EXIT_OK)
        status = fc_conformity_init(&work.conformity, cli, client, input->strict);
    if (status == FC_EXIT_OK)
        status = publish(cli, input, &work);
    fc_conformity_finish(&work.conformity);
    fc_publisher_close(&work.publisher);
    return status;
}

const struct fc_command fc_command_publish = {
    .name = "publish",
    .args = "FILE|DIR|-...",
    .summary = "Publish JSON documents and credentials",
    .help = "Accepts JSON, JSON-LD, VC-JWT and verifiable presentations, and stores them "
            "unchanged. A file can hold one document, an array of documents, or one document per "
            "line (.ndjson, .jsonl or --ndjson). Documents that cannot be published are listed at "
            "the end, and the others are published.\n\n"
            "An entry's key is the id of the credential or, if the credential has none, the id of "
            "its subject. Publishing the same bytes again changes nothing. An existing entry keeps "
            "its status even if its document changes, so a revoked entry stays revoked until you "
            "run fedcat set-status active KEY.\n\n"
            "With --for, only the members of a group can read the offers. Everyone can still see "
            "that the offers exist, their rough size, and when they change. A former member keeps "
            "what it could read, and a stolen reading key opens everything that was ever encrypted "
            "to it. If the file was written by fedcat export --restricted, --for publishes only "
            "the offers of the named group.",
    .example = "fedcat publish offers/ extra.ndjson",
    .options = options,
    .check = check,
    .input = &(struct input){.paths = NULL},
    .work = work_on,
    .run = fc_client_run_command,
};
