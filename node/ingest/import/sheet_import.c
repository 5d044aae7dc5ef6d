#include "node/ingest/import/sheet_import.h"
#include "node/ingest/import/import_report.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/control/cli/faults.h"
#include "node/control/render/record_text.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/publish/audience_options.h"
#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/held.h"
#include "store/util/os/resident.h"

enum {
    RESIDENT_BYTES = 48 * 1024 * 1024,
    PRINTED = 100, /* errors; also warnings */
    LISTED = 1000, /* problems and changes in JSON */
};

struct run { /* one pass over the files */
    const struct fc_harvest *plan;
    struct fc_publisher *publisher;
    struct fc_cli *cli;
    const char *path;
    bool silent, dry, force;
    struct fc_batch *batch;
    struct fc_harvest_keys there, given;
    struct fc_harvest_keys apart;          /* entries that have another audience now */
    char restricted[FC_KEY_BYTES_MAX + 1]; /* one in the files that needs --for or --public */
    struct fc_harvest_names gone;
    struct fc_harvest_counts counts;
    uint64_t skipped;
    fc_version exported;     /* of the oldest export in the files; 0: there is none */
    struct fc_faults faults; /* for JSON */
    struct fc_json *problems, *changes;
    uint64_t problem_counts[3], change_count; /* errors, warnings, notes */
    struct fc_progress progress;
};

static enum fc_err note_entry(void *ctx, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(&((struct run *)ctx)->there, &entry->entry.key_hash);
}

static enum fc_err note_apart(void *ctx, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(&((struct run *)ctx)->apart, &entry->entry.key_hash);
}

/* The entries of all other audiences. */
static enum fc_err visit_apart(const struct fc_publisher *publisher,
                               enum fc_err (*each)(void *ctx, const struct fc_message_entry *entry),
                               void *ctx)
{
    enum fc_err err = fc_held_for_others(publisher, each, ctx);
    if (err == FC_OK && publisher->audience.group)
        err = fc_client_entries(publisher->client, &publisher->participant, each, ctx);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err list_feed(struct run *run)
{
    enum fc_err err = fc_held_entries(run->publisher, note_entry, run);
    if (err == FC_OK || err == FC_E_MISSING) /* nothing was published yet */
        err = visit_apart(run->publisher, note_apart, run);
    fc_harvest_keys_sort(&run->there);
    fc_harvest_keys_sort(&run->apart);
    return err;
}

static bool exists(const struct run *run, const struct fc_hash *key_hash)
{
    return fc_harvest_keys_have(&run->there, key_hash) ||
           fc_harvest_keys_have(&run->apart, key_hash);
}

static enum fc_err get_current(void *ctx, const char *key, struct fc_buf *document)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    if (!exists(run, &key_hash))
        return FC_E_MISSING;
    enum fc_err err =
        document ? fc_held_content_anywhere(run->publisher, &key_hash, document) : FC_OK;
    return err == FC_E_WITHHELD ? FC_E_MISSING : err;
}

static bool would_expose(void *ctx, const char *key)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    return !run->publisher->audience.group && fc_harvest_keys_have(&run->apart, &key_hash);
}

struct listing {
    struct run *run;
    const char *prefix;
    enum fc_err (*each)(void *arg, const char *key, struct fc_span document);
    void *arg;
};

static enum fc_err list_entry(void *ctx, const struct fc_message_entry *entry)
{
    const struct listing *listing = ctx;
    struct fc_buf document = {0};
    if (!fc_span_begins(entry->entry.key, fc_span_str(listing->prefix)))
        return FC_OK;
    char *key = (char *)fc_span_dup(entry->entry.key);
    enum fc_err err = key ? get_current(listing->run, key, &document) : FC_E_NOMEM;
    if (err == FC_OK)
        err = listing->each(listing->arg, key, fc_buf_span(&document));
    fc_buf_finish(&document);
    free(key);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err list_entries(void *ctx, const char *prefix,
                                enum fc_err (*each)(void *arg, const char *key,
                                                    struct fc_span document),
                                void *arg)
{
    struct run *run = ctx;
    struct listing listing = {run, prefix, each, arg};
    enum fc_err err =
        run->there.count == 0 ? FC_OK : fc_held_entries(run->publisher, list_entry, &listing);
    return err == FC_OK && run->apart.count > 0 ? visit_apart(run->publisher, list_entry, &listing)
                                                : err;
}

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    struct run *run = ctx;
    char place[FC_SHEET_PLACE_BYTES];
    if (++run->problem_counts[problem->warning + problem->note] >
            (run->cli->json ? LISTED : PRINTED) ||
        run->silent)
        return;
    fc_sheet_place(problem, place);
    if (!run->cli->json || problem->row == 0)
        fc_cli_warn(run->cli, "%s: %s%s%s%s", run->path, place, place[0] ? ": " : "",
                    problem->warning && !problem->note ? "warning: " : "", problem->message);
    if (!problem->warning)
        fc_faults_keep(&run->faults, run->cli, place, problem->message);
    fc_json_object(run->problems, NULL);
    fc_json_text(run->problems, "file", run->path);
    fc_sheet_problem_json(run->problems, problem);
    fc_json_end(run->problems);
}

static void print_line(const char *text)
{
    for (; *text; text++)
        (void)putchar((uint8_t)*text < ' ' ? ' ' : *text);
}

static void preview(struct run *run, const char *change, const struct fc_sheet_offer *offer)
{
    if (run->silent || !run->plan->dry_run)
        return;
    if (!run->cli->json) {
        printf("%-8s %s", change, offer->key);
        if (offer->row)
            printf("  row %u: ", offer->row);
        print_line(offer->title);
        for (size_t i = 0; i < offer->field_count; i++) {
            print_line(i ? ", " : " (");
            print_line(offer->fields[i]);
        }
        (void)puts(offer->field_count > 0 ? ")" : "");
    } else if (run->change_count++ < LISTED) {
        fc_json_object(run->changes, NULL);
        fc_json_text(run->changes, "change", change);
        fc_json_text(run->changes, "key", offer->key);
        fc_json_text(run->changes, "title", offer->title);
        fc_json_uint(run->changes, "row", offer->row);
        fc_json_array(run->changes, "fields");
        for (size_t i = 0; i < offer->field_count; i++)
            fc_json_text(run->changes, NULL, offer->fields[i]);
        fc_json_end(run->changes);
        fc_json_end(run->changes);
    }
}

/* An export cannot have an entry that is newer than it, so that entry is not missing from it. */
static void report_newer(struct run *run, const char *key)
{
    char message[FC_KEY_BYTES_MAX + 128];
    (void)snprintf(message, sizeof message, "%s was added or changed after the export%s", key,
                   run->force ? ", and --force deletes it"
                              : " and is kept. Use --force to delete it anyway");
    if (!run->force)
        on_problem(
            run, &(struct fc_sheet_problem){"newer_offer", true, "", 0, "", "", key, message, ""});
    else if (!run->silent)
        fc_cli_warn(run->cli, "%s: %s", run->path, message);
}

static enum fc_err note_gone(void *ctx, const struct fc_message_entry *entry)
{
    struct run *run = ctx;
    const struct fc_span key = entry->entry.key;
    const bool newer = run->exported && entry->entry.version > run->exported;
    struct fc_buf document = {0};
    char text[FC_KEY_BYTES_MAX + 1];
    if (fc_harvest_keys_have(&run->given, &entry->entry.key_hash) ||
        (run->plan->prefix && !fc_span_begins(key, fc_span_str(run->plan->prefix))))
        return FC_OK;
    (void)snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
    const enum fc_err err = get_current(run, text, &document);
    const bool made = err == FC_OK && fc_sheet_made(fc_buf_span(&document));
    fc_buf_finish(&document);
    if (made && newer && run->plan->limited && !run->plan->keep)
        report_newer(run, text);
    if (made && (!newer || run->force))
        return fc_harvest_names_add(&run->gone, key);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* The offer was counted when it entered the batch, but was not published. */
static void on_refused(void *ctx, const char *key, const char *text)
{
    struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    --*(exists(run, &key_hash) ? &run->counts.changed : &run->counts.fresh);
    run->counts.failed++;
    if (++run->problem_counts[0] <= PRINTED && !run->cli->json)
        fc_cli_warn(run->cli, "%s: %s", key, text);
    fc_faults_keep(&run->faults, run->cli, key, text);
}

static enum fc_err put_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct run *run = ctx;
    uint64_t *counts[] = {[FC_SHEET_ADDED] = &run->counts.fresh,
                          [FC_SHEET_CHANGED] = &run->counts.changed,
                          [FC_SHEET_UNCHANGED] = &run->counts.unchanged,
                          [FC_SHEET_FAILED] = &run->counts.failed,
                          [FC_SHEET_SKIPPED] = &run->skipped};
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    ++*counts[offer->change];
    fc_progress_show(&run->progress, run->given.count, 0);
    if (offer->exported && (!run->exported || offer->exported < run->exported))
        run->exported = offer->exported;
    if (offer->change == FC_SHEET_SKIPPED)
        preview(run, "skipped", offer);
    enum fc_err err = fc_harvest_keys_add(&run->given, &key_hash);
    if (err != FC_OK || offer->document.len == 0)
        return err;
    preview(run, offer->change == FC_SHEET_ADDED ? "added" : "changed", offer);
    if (run->dry)
        return FC_OK;
    char key[FC_KEY_BYTES_MAX + 1], media_type[] = "application/ld+json";
    (void)snprintf(key, sizeof key, "%s", offer->key);
    return fc_batch_add_read(run->batch, key, offer->document,
                             &(struct fc_document){.key = key, .media_type = media_type});
}

/* An offer that moves to another audience is published even if its document stays the same. */
static enum fc_err on_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct run *run = ctx;
    const struct fc_audience *audience = &run->publisher->audience;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    if (!fc_harvest_keys_have(&run->apart, &key_hash))
        return put_offer(run, offer);
    if (!audience->group && !audience->is_public) {
        (void)snprintf(run->restricted, sizeof run->restricted, "%s", offer->key);
        return FC_E_DENIED;
    }
    if (offer->change != FC_SHEET_UNCHANGED)
        return put_offer(run, offer);
    struct fc_buf document = {0};
    struct fc_sheet_offer moved = *offer;
    enum fc_err err = get_current(run, offer->key, &document);
    moved.change = FC_SHEET_CHANGED;
    moved.document = fc_buf_span(&document);
    err = err == FC_OK ? put_offer(run, &moved) : err;
    fc_buf_finish(&document);
    return err;
}

static enum fc_err read_files(struct run *run, const struct fc_sheet_options *options,
                              const struct fc_sheet_file *files, size_t count)
{
    const struct fc_sheet_sink sink = {run,        get_current,  on_offer,
                                       on_problem, list_entries, would_expose};
    const struct fc_batch_config config = {.ops_max = run->publisher->ops_max,
                                           .publisher = run->publisher,
                                           .ctx = run,
                                           .fault = on_refused};
    run->force = options->force;
    enum fc_err err = list_feed(run);
    if (err == FC_OK)
        err = fc_batch_create(&config, &run->batch);
    fc_progress_start(&run->progress, run->cli, "offers:");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        run->path = files[i].path;
        err = fc_sheet_read(files[i].bytes, options, &sink);
    }
    if (err == FC_OK)
        err = fc_batch_flush(run->batch);
    fc_progress_end(&run->progress);
    fc_harvest_keys_sort(&run->given);
    if (err == FC_OK)
        err = run->there.count == 0 ? FC_OK : fc_held_entries(run->publisher, note_gone, run);
    run->counts.gone = run->gone.count;
    run->counts.held =
        run->counts.gone + run->counts.changed + run->counts.unchanged + run->skipped;
    return err;
}

static void start(struct run *run, const struct fc_harvest *plan, bool silent)
{
    *run = (struct run){.plan = plan,
                        .publisher = plan->publisher,
                        .cli = plan->publisher->cli,
                        .silent = silent,
                        .dry = silent || plan->dry_run,
                        .problems = fc_json_create(),
                        .changes = fc_json_create()};
    fc_json_array(run->problems, NULL);
    fc_json_array(run->changes, NULL);
}

static void finish(struct run *run)
{
    fc_batch_destroy(run->batch);
    free(run->there.list);
    free(run->apart.list);
    free(run->given.list);
    fc_harvest_names_finish(&run->gone);
    fc_faults_finish(&run->faults);
    fc_json_destroy(run->problems);
    fc_json_destroy(run->changes);
}

static void embed(struct fc_json *json, const char *name, struct fc_json *list)
{
    struct fc_buf text = {0};
    fc_json_end(list);
    if (fc_json_write(list, &text) == FC_OK)
        fc_json_embed(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_exit print_json(struct run *run, const char *version)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_hash(json, "participant", &run->publisher->participant);
    fc_json_text(json, "name", run->publisher->name);
    fc_json_text(json, "version", version);
    fc_json_bool(json, "dry_run", run->dry);
    fc_json_uint(json, "new", run->counts.fresh);
    fc_json_uint(json, "changed", run->counts.changed);
    fc_json_uint(json, "unchanged", run->counts.unchanged);
    fc_json_uint(json, "skipped", run->skipped);
    fc_json_uint(json, "deleted", run->counts.deleted);
    fc_json_uint(json, "gone", run->counts.gone);
    fc_faults_json(json, &run->faults, "entry");
    fc_json_uint(json, "errors", run->problem_counts[0]);
    fc_json_uint(json, "warnings", run->problem_counts[1]);
    fc_import_keys_json(json, "deleted_keys", run->gone.list, (size_t)run->counts.deleted);
    embed(json, "problems", run->problems);
    embed(json, "changes", run->changes);
    fc_json_end(json);
    return fc_cli_print_json(run->cli, json);
}

static enum fc_exit report(struct run *run)
{
    const struct fc_harvest_counts *counts = &run->counts;
    char text[FC_VERSION_TEXT_BYTES], skipped[32] = "";
    const char *version =
        run->publisher->version ? fc_version_text(run->publisher->version, text) : NULL;
    enum fc_exit status = run->cli->json ? print_json(run, version) : FC_EXIT_OK;
    if (run->skipped > 0)
        (void)snprintf(skipped, sizeof skipped, ", %" PRIu64 " skipped", run->skipped);
    if (!run->cli->json)
        printf("%s: %s%" PRIu64 " new, %" PRIu64 " changed, %" PRIu64 " unchanged, %" PRIu64
               " deleted, %" PRIu64 " failed%s%s%s\n",
               run->publisher->name, run->dry ? "dry run: " : "", counts->fresh, counts->changed,
               counts->unchanged, counts->deleted, counts->failed, skipped,
               version ? "; version " : "", version ? version : "");
    (void)fflush(stdout);
    if (!run->cli->json && !run->dry)
        fc_import_keys_print(run->cli, "deleted", run->gone.list, (size_t)counts->deleted);
    if (!run->cli->json && (run->problem_counts[0] > PRINTED || run->problem_counts[1] > PRINTED))
        fc_cli_warn(run->cli,
                    "%" PRIu64 " errors and %" PRIu64 " warnings; at most %d of each shown",
                    run->problem_counts[0], run->problem_counts[1], PRINTED);
    if (counts->gone > counts->deleted && !run->plan->keep)
        fc_cli_note(run->cli,
                    "%" PRIu64 " entries from earlier sheets are not in this input and were kept. "
                    "If it has all your offers, %sdelete them with --max-delete %" PRIu64,
                    counts->gone, counts->failed ? "correct its errors and " : "", counts->gone);
    if (status != FC_EXIT_OK || counts->failed == 0)
        return status;
    return counts->fresh + counts->changed + counts->unchanged + run->skipped > 0 ? FC_EXIT_PARTLY
                                                                                  : FC_EXIT_USAGE;
}

static enum fc_exit conclude(struct run *run, enum fc_err err)
{
    bool deletes = run->plan->limited && !run->plan->keep && run->counts.failed == 0;
    if ((err == FC_E_FORMAT || err == FC_E_BOUND) && run->problem_counts[0] > 0)
        return run->cli->json && print_json(run, NULL) != FC_EXIT_OK ? run->cli->status
                                                                     : FC_EXIT_USAGE;
    for (size_t i = 0; i < run->gone.count && !run->plan->keep; i++)
        preview(run, deletes ? "deleted" : "kept",
                &(struct fc_sheet_offer){.key = run->gone.list[i], .title = ""});
    if (err == FC_OK && deletes && run->dry)
        run->counts.deleted = run->counts.gone;
    else if (err == FC_OK && deletes)
        err = fc_harvest_delete(run->publisher, &run->gone, &run->counts.deleted);
    enum fc_exit status = report(run);
    return err == FC_OK ? status : fc_client_fail(run->cli, run->publisher->client, err, "stopped");
}

static enum fc_err stop_at_first(void *ctx, const struct fc_message_entry *entry)
{
    (void)ctx, (void)entry;
    return FC_E_KNOWN;
}

enum fc_exit fc_sheet_import(const struct fc_harvest *plan, struct fc_sheet_options options,
                             bool strict, const struct fc_sheet_file *files, size_t count)
{
    struct run run;
    char base[FC_SHEET_BASE_BYTES];
    enum fc_exit status = FC_EXIT_OK;
    bool refused = false;
    options.base = options.base ? options.base : fc_sheet_base(&plan->publisher->participant, base);
    options.publisher = plan->publisher->name;
    options.participant = &plan->publisher->participant;
    fc_resident_budget_start(RESIDENT_BYTES);
    /* Find what refuses it before anything is signed. */
    if (strict || plan->limited || count > 1 ||
        fc_held_for_others(plan->publisher, stop_at_first, NULL) != FC_OK) {
        start(&run, plan, true);
        refused = read_files(&run, &options, files, count) != FC_OK ||
                  (strict && run.problem_counts[0] + run.problem_counts[1] > 0);
        if (run.restricted[0]) {
            status = fc_audience_refuse_unspecified(run.cli, run.restricted);
            refused = false;
        } else if (!refused && plan->limited && !fc_harvest_may_delete(plan, &run.counts)) {
            fc_cli_warn(run.cli,
                        "%s: %" PRIu64 " of %" PRIu64
                        " entries are no longer in the sheet; nothing "
                        "was changed. Raise --max-delete to delete them, or omit it to keep them",
                        files[0].path, run.counts.gone, run.counts.held);
            status = FC_EXIT_REFUSED;
        }
        finish(&run);
    }
    if (status == FC_EXIT_OK) {
        start(&run, plan, false);
        run.dry = run.dry || refused;
        status = conclude(&run, read_files(&run, &options, files, count));
        if (refused)
            fc_cli_warn(run.cli, "nothing was imported; fix the input%s",
                        strict ? " or omit --strict" : "");
        finish(&run);
    }
    fc_resident_budget_stop();
    return refused ? FC_EXIT_USAGE : status;
}
