/* `follow`: a service of credentials events, read into a feed. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/cmd/catalogue/ingest/publisher_setup.h"
#include "node/control/cli/cli.h"
#include "node/formats/input/documents.h"
#include "node/ingest/crawl/page_download.h"
#include "node/ingest/harvesters/follow.h"
#include "node/ingest/harvesters/followed.h"
#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/existing_entries.h"
#include "node/state/config/outbound.h"

enum { EVERY_MS = 60 * 1000, EVERY_MS_MIN = 1000 };

struct input {
    struct fc_publisher_options key;
    const char *url, *type, *token_file;
    bool once, pointers, any_address, is_public;
    uint64_t every_ms, patience_ms;
};

static const struct fc_option options[] = {
    {"once", '1', NULL, "Exit when there are no more events, or at the first failure",
     FC_FLAG(once)},
    {"every", 'e', "TIME", "Polling interval (default: 60s)", FC_DURATION(every_ms)},
    {"type", 't', "TYPE", "Read only events of this type", FC_TEXT(type)},
    {"pointers", 'p', NULL, "Fetch the credentials that v1 events point to", FC_FLAG(pointers)},
    {"any-address", 'a', NULL,
     "Allow pointers and redirects to lead to this machine or to private networks, and allow "
     "a proxy for them",
     FC_FLAG(any_address)},
    {"patience", 'w', "TIME",
     "How long to retry a temporarily unavailable credential before skipping it (default: 1d)",
     FC_DURATION(patience_ms)},
    {"token-file", 0, "FILE", "Read the events with the token in this file; requires --public",
     FC_TEXT(token_file)},
    {"public", 0, NULL,
     "Allow all readers of this federation to see the events that are fetched with the token",
     FC_FLAG(is_public)},
    FC_PUBLISHER_OPTIONS,
    FC_ARGUMENT(url, "missing argument: the service's URL"),
    {0}};

static void check(struct argp_state *state)
{
    struct input *input = state->input;
    if (input->every_ms < EVERY_MS_MIN) {
        argp_error(state, "--every must be at least one second, such as 90s or 5min");
    }
    if (input->token_file && !input->is_public) {
        argp_error(state,
                   "follow publishes what the token shows to all readers of this federation: "
                   "confirm that with --public, or use fedcat source add --for GROUP");
    }
}

struct work {
    struct fc_cli *cli;
    const struct input *input;
    struct fc_publisher publisher; /* connected while a page is gone through */
    struct fc_hash participant;
    struct fc_followed followed;
    struct fc_batch *batch;
    struct fc_hash held[FC_FOLLOW_PAGE * 8]; /* keys in the batch */
    size_t held_count;
    uint64_t events, published, unchanged, skipped, failed;
};

static void say_fault(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    fc_cli_warn(work->cli, "%s: %s", place, text);
}

static void skip(void *ctx, const char *place, const char *text)
{
    struct work *work = ctx;
    work->skipped++;
    say_fault(work, place, text);
}

/* The node is asked anew for every page: it may have been restarted, and without one the store must
 * not stay locked while we wait. */
static enum fc_err open_batch(struct work *work)
{
    if (work->batch) {
        return FC_OK;
    }
    enum fc_err err = fc_publisher_connect(work->cli, &work->input->key, &work->publisher);
    work->publisher.audience.otherwise = FC_AUDIENCE_PUBLIC_IF_NEW;
    struct fc_batch_config config = {.ops_max = err == FC_OK ? work->publisher.ops_max : 0,
                                     .publisher = &work->publisher,
                                     .ctx = work,
                                     .fault = say_fault};
    return err == FC_OK ? fc_batch_create(&config, &work->batch) : err;
}

static void close_batch(struct work *work)
{
    if (work->batch) {
        struct fc_batch_counts counts = fc_batch_counts(work->batch);
        work->published += counts.published;
        work->unchanged += counts.unchanged;
        work->failed += counts.failed;
        fc_batch_destroy(work->batch);
        work->batch = NULL;
    }
    if (work->publisher.client) {
        fc_publisher_disconnect(&work->publisher);
    }
    work->held_count = 0;
}

/* A batch takes each key once; an entry that changed twice in a page is published twice. */
static enum fc_err make_room(struct work *work, struct fc_hash key_hash)
{
    enum fc_err err = FC_OK;
    bool repeated = work->held_count == sizeof work->held / sizeof work->held[0];
    for (size_t i = 0; i < work->held_count; i++) {
        repeated = repeated || fc_hash_eq(&work->held[i], &key_hash);
    }
    if (repeated) {
        err = fc_batch_flush(work->batch);
        close_batch(work);
        if (err == FC_OK) {
            err = open_batch(work);
        }
    }
    work->held[work->held_count++] = key_hash;
    return err;
}

static enum fc_err add(struct work *work, const char *place, struct fc_span bytes)
{
    struct fc_document document;
    enum fc_err err = fc_document_identify(bytes, &document, NULL);
    char key[FC_KEY_BYTES_MAX + 1];
    (void)snprintf(key, sizeof key, "%s", err == FC_OK ? document.key : "");
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    fc_document_finish(&document);
    if (err == FC_OK && fc_held_is_restricted(&work->publisher, &key_hash)) {
        /* The node would refuse the whole page, every time. */
        skip(work, place, "skipped, because its key is that of a restricted offer");
        return FC_OK;
    }
    if (err != FC_OK) { /* the batch says what is wrong with it */
        return err == FC_E_NOMEM ? err : fc_batch_add(work->batch, place, bytes);
    }
    bool is_claimed;
    err = fc_followed_claim(&work->followed, &work->publisher, &key_hash, bytes, &is_claimed);
    if (err == FC_OK && !is_claimed) {
        char text[FC_KEY_BYTES_MAX + 160];
        (void)snprintf(text, sizeof text,
                       "skipped, because follow did not publish the entry %s. To let later events "
                       "replace that entry, delete it",
                       key);
        skip(work, place, text);
        return FC_OK;
    }
    if (err == FC_OK) {
        err = make_room(work, key_hash);
    }
    return err == FC_OK ? fc_batch_add(work->batch, place, bytes) : err;
}

static enum fc_err document(void *ctx, const char *place, struct fc_span content)
{
    struct work *work = ctx;
    struct fc_buf hold = {0};
    struct fc_error fault;
    struct fc_span bytes;
    enum fc_err err = open_batch(work);
    if (err == FC_OK) {
        err = fc_documents_single(content, &hold, &bytes, &fault);
    }
    if (err == FC_E_JSON) {
        fc_batch_fault(work->batch, place, fault.text);
        err = FC_OK;
    } else if (err == FC_OK) {
        err = add(work, place, bytes);
    }
    fc_buf_finish(&hold);
    return err;
}

static enum fc_err page(void *ctx)
{
    struct work *work = ctx;
    enum fc_err err = fc_followed_sync(&work->followed);
    return err == FC_OK && work->batch ? fc_batch_flush(work->batch) : err;
}

static enum fc_exit report(struct work *work, enum fc_exit status)
{
    struct fc_cli *cli = work->cli;
    if (cli->json) {
        struct fc_json *json = fc_json_create();
        fc_json_object(json, NULL);
        fc_json_uint(json, "events", work->events);
        fc_json_uint(json, "published", work->published);
        fc_json_uint(json, "unchanged", work->unchanged);
        fc_json_uint(json, "skipped", work->skipped);
        fc_json_uint(json, "failed", work->failed);
        fc_json_end(json);
        enum fc_exit printed = fc_cli_print_json(cli, json);
        return status == FC_EXIT_OK ? printed : status;
    }
    printf("%" PRIu64 " events: %" PRIu64 " published, %" PRIu64 " unchanged, %" PRIu64
           " skipped, %" PRIu64 " failed\n",
           work->events, work->published, work->unchanged, work->skipped, work->failed);
    fflush(stdout);
    return status;
}

static enum fc_exit partly(const struct work *work)
{
    return work->failed + work->skipped > 0 ? FC_EXIT_PARTLY : FC_EXIT_OK;
}

/* Until there is nothing more (once), or for ever. */
static enum fc_exit follow_on(struct work *work, struct fc_follow *follow)
{
    struct fc_error fault;
    unsigned failures = 0;
    for (;;) {
        size_t events = 0;
        uint64_t before = work->events, skipped = work->skipped;
        enum fc_err err = fc_follow_step(follow, &events, &fault);
        close_batch(work);
        work->events += events;
        work->skipped = err == FC_OK ? work->skipped : skipped; /* they come again */
        if (err == FC_E_STALE) {
            fc_cli_warn(work->cli, "%s: %s", work->input->url, fault.text);
            failures++;
        } else if (err != FC_OK) {
            bool input = fault.text[0] && err != FC_E_AGAIN; /* else it may be right another time */
            enum fc_exit status = input ? fc_cli_exit(err) : FC_EXIT_FAILED;
            fc_cli_warn(work->cli, "%s: %s", work->input->url,
                        fault.text[0] ? fault.text : fc_cli_err_text(work->cli, err));
            if (work->input->once) {
                return report(work, status);
            }
            failures++;
        } else {
            failures = 0;
            if (events == 0 && work->input->once) {
                return report(work, partly(work));
            }
            if (events > 0 && !work->input->once && work->events != before) {
                (void)report(work, FC_EXIT_OK);
            }
        }
        if (failures > 0 || events == 0) {
            fc_answer_rest(failures > 0 ? fc_follow_backoff_ms(failures) : work->input->every_ms);
        }
    }
}

/* Leaves the URL without its password or API key in `source`. */
static enum fc_exit open_credential(struct fc_cli *cli, const struct input *input,
                                    struct fc_source *source,
                                    struct fc_crawl_credential **credential)
{
    struct fc_error fault = {0};
    const char *path = input->token_file ? input->token_file : "";
    enum fc_err err = strlen(path) < sizeof source->token_file ? FC_OK : FC_E_BOUND;
    if (strlen(input->url) >= sizeof source->url) {
        err = fc_error_set(&fault, FC_E_ARG, "expected an http or https URL of at most %d bytes",
                           FC_FOLLOW_URL_BYTES_MAX);
    }
    if (err == FC_OK) {
        memcpy(source->token_file, path, strlen(path) + 1);
        memcpy(source->url, input->url, strlen(input->url) + 1);
        err = fc_source_extract_credential(source, source->url);
    }
    if (err == FC_OK) {
        err = fc_credential_create(source, credential, &fault);
    }
    if (err != FC_OK) {
        fc_cli_warn(cli, "%s", fault.text[0] ? fault.text : fc_err_text(err));
    }
    return err == FC_OK ? FC_EXIT_OK : fc_cli_exit(err);
}

static enum fc_exit follow_with(struct work *work, const struct fc_follow_setup *setup)
{
    struct fc_follow *follow = NULL;
    enum fc_err err = fc_follow_create(setup, &follow);
    if (err == FC_E_ARG) {
        fc_cli_warn(work->cli, "%s: expected an http or https URL of at most %d bytes", setup->url,
                    FC_FOLLOW_URL_BYTES_MAX);
        return FC_EXIT_USAGE;
    }
    if (err != FC_OK) {
        return fc_cli_fail(work->cli, err, "%s: cannot load the position saved in follow/",
                           setup->url);
    }
    enum fc_exit status = follow_on(work, follow);
    fc_follow_destroy(follow);
    return status;
}

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {.every_ms = EVERY_MS, .patience_ms = FC_FOLLOW_PATIENCE_MS};
    struct work work = {.cli = cli, .input = &input};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    if (status != FC_EXIT_OK) {
        return status;
    }
    if (open_batch(&work) != FC_OK) {
        close_batch(&work);
        return cli->status;
    }
    work.participant = work.publisher.participant;
    enum fc_err err = fc_followed_init(&work.followed, &work.publisher);
    close_batch(&work);
    if (err != FC_OK) {
        return fc_cli_fail(cli, err, "cannot open the list of followed documents in follow/");
    }
    fc_config_apply_outbound(&cli->home);
    struct fc_source source = {0};
    struct fc_follow_setup setup = {.home = &cli->home,
                                    .url = source.url,
                                    .type = input.type,
                                    .participant = &work.participant,
                                    .pointers = input.pointers,
                                    .any_address = input.any_address,
                                    .patience_ms = input.patience_ms,
                                    .ctx = &work,
                                    .document = document,
                                    .skip = skip,
                                    .page = page};
    status = open_credential(cli, &input, &source, &setup.credential);
    input.url = source.url;
    if (status == FC_EXIT_OK) {
        status = follow_with(&work, &setup);
    }
    fc_credential_destroy(setup.credential);
    fc_followed_finish(&work.followed);
    return status;
}

const struct fc_command fc_command_follow = {
    .name = "follow",
    .args = "URL",
    .summary = "Publish the events of a Credentials Events Service",
    .help = "Reads the events of a Gaia-X Credentials Events Service (v1 or v2) in order, page by "
            "page, and publishes their documents as entries of a feed. Documents that are already "
            "in the feed change nothing. If the URL does not contain \"credentials-events\", "
            "the path /v2/credentials-events is appended.\n\n"
            "The position is saved in follow/ in the node's directory, and the next run resumes "
            "from there.\n\n"
            "A v1 event points to a credential instead of containing it. With --pointers, the "
            "credential is downloaded, and is published only if it matches the hash in the event. "
            "If the credential is temporarily unavailable, the whole page is retried for as long "
            "as --patience allows.",
    .example = "fedcat follow https://ces.example/v2/credentials-events --once",
    .options = options,
    .check = check,
    .run = run,
};
