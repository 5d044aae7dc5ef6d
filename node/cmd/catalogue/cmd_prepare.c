/* For a provider who keeps the feed key away from every node: any node prepares a delta, the
 * provider signs it where the key is, any node takes it in. */
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/confirmation.h"
#include "node/control/cli/bundle.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/mistyped_option.h"
#include "node/control/cli/output_files.h"
#include "node/control/cli/passphrase.h"
#include "node/control/render/show.h"
#include "node/formats/input/documents.h"
#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/batch.h"
#include "store/util/os/file.h"

struct input {
    const char *participant, *out, *file;
    const char *deletes[256];
    uint32_t delete_count;
    bool ndjson, is_public, with_sizes;
    struct fc_force force;
    char **paths;
    int path_count;
    struct fc_publisher_options key;
};

static const struct fc_option prepare_options[] = {
    {"participant", 'p', "WHO", "Feed to prepare the delta for (participant id, id prefix or name)",
     FC_TEXT(participant)},
    {"out", 'o', "FILE", "Write the prepared delta to this file", FC_TEXT(out)},
    {"delete", 'd', "KEY", "Delete this entry (may be repeated)", FC_TEXTS(deletes, delete_count)},
    {"ndjson", 'n', NULL, "Read every file as one document per line", FC_FLAG(ndjson)},
    {"public", 0, NULL, "Make the offers public, even those that may currently be restricted",
     FC_FLAG(is_public)},
    FC_FORCE_OPTION("Accept these hazards"),
    FC_WITH_SIZES_OPTION("Delete a service together with its sizes"),
    FC_ARGUMENTS(paths, path_count, NULL),
    {0}};

static void check_prepare(struct argp_state *state)
{
    struct input *input = state->input;
    if (!input->participant || !input->out) {
        argp_error(state, "--participant and --out are required");
    }
    if (input->path_count == 0 && input->delete_count == 0) {
        argp_error(state, "missing argument: documents to publish, or entries to --delete");
    }
}

struct work {
    struct fc_cli *cli;
    struct fc_client *client;
    const struct input *input;
    struct fc_publisher publisher; /* without a key: it only serves the review */
    struct fc_harvest_names deletions; /* that the review has released */
    struct fc_batch *batch;
    bool prepared;
    uint64_t faults;
};

static enum fc_err add(void *ctx, const char *place, struct fc_span bytes)
{
    struct work *work = ctx;
    return fc_batch_add(work->batch, place, bytes);
}

static void fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    work->faults++;
    fc_cli_warn(work->cli, "%s: %s", place, text);
}

static const char *explain(void *ctx, enum fc_err err)
{
    const struct work *work = ctx;
    return fc_client_explain(work->client, err);
}

static enum fc_err save(struct work *work, struct fc_unpack *in)
{
    struct fc_bundle bundle = {0};
    struct fc_buf bytes = {0};
    fc_unpack_array(in, 4, 4);
    bundle.head_body = fc_unpack_bin(in, FC_RECORD_BYTES_MAX);
    bundle.ops = fc_unpack_bin(in, FC_OPS_BYTES_MAX);
    enum fc_err err = fc_message_get_contents(in, &bundle.contents, &bundle.content_count);
    fc_unpack_uint(in, FC_OPS_MAX); /* how many operations update groups */
    if (err == FC_OK) {
        err = fc_unpack_end(in);
    }
    if (err == FC_OK) {
        err = fc_bundle_write(&bundle, &bytes);
    }
    if (err == FC_OK) {
        err = fc_output_write(work->cli, NULL, work->input->out, fc_buf_span(&bytes), 0600);
    }
    fc_bundle_finish(&bundle);
    fc_buf_finish(&bytes);
    work->prepared = err == FC_OK;
    return err;
}

/* One file is one delta: the first batch is prepared, a second one is too many. */
static enum fc_err prepare(void *ctx, const struct fc_op *ops, uint32_t op_count,
                           const struct fc_content *contents, uint32_t content_count,
                           uint32_t *changed)
{
    struct work *work = ctx;
    const struct input *input = work->input;
    struct fc_buf arguments = {0};
    struct fc_unpack in;
    if (work->prepared || op_count + work->deletions.count > FC_OPS_MAX) {
        return FC_E_BOUND;
    }
    struct fc_op *all = calloc(op_count + work->deletions.count + 1, sizeof *all);
    if (!all) {
        return FC_E_NOMEM;
    }
    struct fc_write write = {
        .asker = FC_ASKER_OWNER,
        .participant = work->publisher.participant,
        .audience = {.is_public = input->is_public, .otherwise = FC_AUDIENCE_PUBLIC_IF_NEW},
        .ops = all,
        .contents = contents,
        .content_count = content_count,
        .accepts_unconfirmed = work->cli->accepts_unconfirmed,
        .prepares = true};
    for (uint32_t i = 0; i < op_count; i++) {
        all[write.op_count++] = ops[i];
    }
    for (uint32_t i = 0; i < work->deletions.count; i++) {
        all[write.op_count++] =
            (struct fc_op){.kind = FC_OP_DELETE, .key = fc_span_str(work->deletions.list[i])};
    }
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    free(all);
    enum fc_err err = fc_client_call(work->client, verb, &arguments, &in);
    if (err == FC_OK) {
        err = save(work, &in);
    }
    *changed = op_count;
    return err == FC_E_KNOWN ? FC_OK : err;
}

static enum fc_err keep_deletion(void *names, const struct fc_change *change)
{
    return fc_harvest_names_add(names, fc_span_str(change->key));
}

static enum fc_err review_deletions(struct work *work, struct fc_batch_config config)
{
    struct fc_batch *batch = NULL;
    config.review.input = FC_PLAN_DELETIONS;
    config.is_dry_run = true;
    enum fc_err err = fc_batch_create(&config, &batch);
    for (uint32_t i = 0; i < work->input->delete_count && err == FC_OK; i++) {
        err = fc_batch_add_key(batch, work->input->deletes[i], 0);
    }
    if (err == FC_OK) {
        err = fc_batch_flush(batch);
    }
    if (err == FC_OK) {
        err = fc_batch_each_deleted(batch, keep_deletion, &work->deletions);
    }
    fc_batch_destroy(batch);
    return err;
}

static enum fc_exit prepare_all(struct fc_cli *cli, struct fc_client *client, void *from)
{
    const struct input *input = from;
    struct work work = {.cli = cli, .client = client, .input = input};
    work.publisher = (struct fc_publisher){
        .client = client,
        .reporter = fc_cli_reporter(cli),
        .audience.is_public = input->is_public,
        .review = {.accepted = input->force.named, .with_sizes = input->with_sizes}};
    work.publisher.reporter.wants_notes = false;
    struct fc_batch_config config = {.ops_max = FC_OPS_MAX,
                                     .publisher = &work.publisher,
                                     .ctx = &work,
                                     .send = prepare,
                                     .explain = explain,
                                     .fault = fault};
    struct fc_documents documents = {
        .ndjson = input->ndjson, .ctx = &work, .each = add, .fault = fault};
    if (fc_mistyped_option_check_paths(cli, input->paths, input->path_count) != FC_EXIT_OK) {
        return FC_EXIT_USAGE;
    }
    if (fc_client_find_participant(cli, client, input->participant, &work.publisher.participant) != FC_OK) {
        return cli->status;
    }
    cli->accepts_unconfirmed = fc_force_has_unconfirmed(&input->force);
    if (fc_confirm_feeds(cli, client) != FC_OK) {
        return cli->status;
    }
    uint64_t skipped = 0;
    uint32_t changed = 0;
    enum fc_err err = review_deletions(&work, config);
    if (err == FC_OK) {
        err = fc_batch_create(&config, &work.batch);
    }
    for (int i = 0; i < input->path_count && err == FC_OK; i++) {
        err = fc_documents_read(&documents, input->paths[i], &skipped);
    }
    if (err == FC_OK) {
        err = fc_batch_flush(work.batch);
    }
    if (err == FC_OK && !work.prepared && work.deletions.count > 0) {
        err = prepare(&work, NULL, 0, NULL, 0, &changed);
    }
    const bool has_held = work.publisher.review.holds;
    fc_batch_destroy(work.batch);
    fc_harvest_names_finish(&work.deletions);
    fc_label_warnings_report(&work.publisher);
    fc_change_review_finish(&work.publisher.review);
    if (err != FC_OK) {
        return fc_client_fail(cli, client, err, "prepare");
    }
    if (!work.prepared) {
        fc_cli_note(cli, "nothing to sign%s",
                    work.faults ? "" : ": the feed already contains all of this");
        if (has_held || work.faults)
            return has_held ? FC_EXIT_PARTLY : FC_EXIT_USAGE;
        return fc_cli_done(cli, FC_EXIT_OK, "file", NULL);
    }
    fc_cli_note(cli,
                "%s: sign it on the machine with the key (fedcat sign), then run fedcat review",
                input->out);
    const enum fc_exit status = fc_cli_wrote(cli, FC_EXIT_OK, input->out);
    return status == FC_EXIT_OK && work.faults ? FC_EXIT_PARTLY : status;
}

const struct fc_command fc_command_prepare = {
    .name = "prepare",
    .args = "[FILE|DIR|-...]",
    .summary = "Prepare a delta for a provider who signs elsewhere",
    .help = "A delta is a set of changes to a feed. This command writes an unsigned delta, which "
            "the provider signs on another machine with fedcat sign. The file contains the feed's "
            "next head, the operations and the documents.",
    .example = "fedcat prepare --participant \"Nordlicht Cloud\" --out offers.prepared offers/",
    .options = prepare_options,
    .check = check_prepare,
    .input = &(struct input){0},
    .work = prepare_all,
    .run = fc_client_run_command,
};

static const struct fc_option sign_options[] = {
    {"out", 'o', "FILE", "Write the signed delta to this file", FC_TEXT(out)},
    FC_PUBLISHER_OPTIONS_DESCRIBED("Sign with keys/feed-NAME.key (default: the node's operator)"),
    FC_ARGUMENT(file, NULL),
    {0}};

static void check_sign(struct argp_state *state)
{
    struct input *input = state->input;
    if (!input->file || !input->out) {
        argp_error(state, "a prepared delta and --out are required");
    }
}

/* It needs only the head, which is all that an erased counter has: a prepared file with the same
 * head gives the same delta. */
static enum fc_err write_signed(struct fc_span head_record, const struct fc_bundle *prepared,
                                struct fc_buf *bytes)
{
    struct fc_buf delta = {0};
    enum fc_err err = fc_delta_write(head_record, prepared->ops, &delta);
    struct fc_bundle done = {.is_signed = true,
                             .delta = fc_buf_span(&delta),
                             .contents = prepared->contents,
                             .content_count = prepared->content_count};
    if (err == FC_OK) {
        err = fc_bundle_write(&done, bytes);
    }
    fc_buf_finish(&delta);
    return err;
}

static enum fc_err sign_bundle(struct fc_author_key *key, const struct fc_bundle *prepared,
                               struct fc_buf *bytes)
{
    struct fc_buf record = {0};
    enum fc_err err = fc_author_sign_head(key, prepared->head_body, prepared->ops,
                                          prepared->contents, prepared->content_count, &record);
    if (err == FC_OK) {
        err = write_signed(fc_buf_span(&record), prepared, bytes);
    }
    fc_buf_finish(&record);
    return err;
}

/* The same delta again, when the file was lost after it was signed. */
static bool signed_before(const struct fc_author_key *key, const struct fc_bundle *prepared)
{
    const struct fc_counter_state *last = fc_counter_state(key->counter);
    struct fc_record record;
    return last->serial > 0 && fc_record_parse(last->head_record, &record) == FC_OK &&
           fc_span_eq(record.body, prepared->head_body);
}

static enum fc_exit sign_with(struct fc_cli *cli, const struct input *input, const char *key_path,
                              struct fc_author_key *key, const struct fc_bundle *prepared)
{
    struct fc_buf bytes = {0};
    enum fc_exit status = FC_EXIT_OK;
    if (key->key.kind != FC_KEY_FEED) {
        fc_cli_warn(cli, "%s is a %s key; signing a delta requires a feed key", key_path,
                    fc_key_kind_name(key->key.kind));
        return FC_EXIT_USAGE;
    }
    enum fc_err err = fc_counter_open(key_path, &key->key.public_key, &key->counter);
    if (err == FC_OK) {
        err = signed_before(key, prepared)
                  ? write_signed(fc_counter_state(key->counter)->head_record, prepared, &bytes)
                  : sign_bundle(key, prepared, &bytes);
    }
    /* A node prepares a version only on top of one that it has stored. */
    if (err == FC_OK) {
        err = fc_counter_erase_earlier(key->counter);
    }
    if (err == FC_E_COUNTER && key->counter) {
        fc_cli_warn(cli,
                    "%s: refused: it does not follow the last version that this key signed; "
                    "prepare it again once the node has that version",
                    input->file);
        status = FC_EXIT_REFUSED;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", key_path);
    } else {
        /* Signed and counted: when it cannot be written, signing again gives the same bytes. */
        err = fc_output_write(cli, NULL, input->out, fc_buf_span(&bytes), 0600);
        status = err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s", input->out);
    }
    fc_buf_finish(&bytes);
    return status;
}

static enum fc_exit sign_file(struct fc_cli *cli, const struct input *input, const char *key_path)
{
    struct fc_buf bytes = {0};
    struct fc_bundle prepared = {0};
    struct fc_author_key key = {0};
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_file_read(input->file, FC_BUNDLE_BYTES_MAX, &bytes);
    if (err == FC_OK) {
        err = fc_bundle_parse(fc_buf_span(&bytes), &prepared);
    }
    if (err == FC_E_FORMAT) {
        fc_cli_warn(cli, "%s: not a delta written by fedcat prepare", input->file);
        status = FC_EXIT_USAGE;
    } else if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", input->file);
    } else if (prepared.is_signed) {
        fc_cli_warn(cli, "%s is already signed: run fedcat review %s", input->file, input->file);
        status = FC_EXIT_USAGE;
    } else if (fc_passphrase_open_key(cli, key_path, &key.key, &status) == FC_OK) {
        status = sign_with(cli, input, key_path, &key, &prepared);
    }
    fc_author_key_finish(&key);
    fc_bundle_finish(&prepared);
    fc_buf_finish(&bytes);
    return status;
}

static enum fc_exit run_sign(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    char *key_path = NULL;
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK) {
        return status;
    }
    if (fc_publisher_key_path(cli, &input.key, &key_path) != FC_OK) {
        return cli->status;
    }
    status = sign_file(cli, &input, key_path);
    free(key_path);
    return fc_cli_wrote(cli, status, input.out);
}

const struct fc_command fc_command_sign = {
    .name = "sign",
    .args = "FILE",
    .summary = "Sign a prepared delta with a local feed key",
    .help = "Signs a delta that was written by fedcat prepare. The command needs no node or "
            "network. To see what would be signed, use fedcat show.\n\n"
            "The key's counter file records the new version before the signature is written, so "
            "the key never signs two different deltas with the same version. Signing the same file "
            "again produces the same bytes. The counter file also keeps a copy of the documents, "
            "but only those of the last signed file.",
    .example = "fedcat sign offers.prepared --key feed.key --out offers.delta",
    .options = sign_options,
    .check = check_sign,
    .run = run_sign,
};
