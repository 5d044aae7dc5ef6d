/* The sheet reader turns rows into offers, and calls back to ask what the feed has. An offer's
 * "audience" is either the public or one group. The import has one audience, and moves the files'
 * offers there from any other.
 *
 * The files may be read twice: first silently, to find reasons to refuse the import before anything
 * is signed (check_files), and then to publish (import_files). In `plan`, `limited` says that a
 * deletion limit was given, without which nothing is deleted, and `keep` forbids deletions. */
#include "node/ingest/import/sheet_import.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/ingest/import/deletions.h"
#include "node/ingest/import/import_cache.h"
#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/util/os/resident_budget.h"

enum { RESIDENT_BYTES = 48 * 1024 * 1024 };

enum { ERRORS, WARNINGS }; /* indexes of `problem_counts` */

struct document_visitor {
    void *ctx;
    enum fc_err (*each)(void *ctx, const char *key, struct fc_span document);
    enum fc_err err; /* the result of its last call */
};

struct run { /* one pass over the files */
    const struct fc_sheet_import *import;
    const struct fc_harvest *plan;
    struct fc_publisher *publisher;
    struct fc_sheet_result *result;
    const char *path;
    bool silent;                      /* this pass only checks, and reports nothing */
    struct document_visitor *visitor; /* may be NULL */
    struct fc_batch *batch;
    struct fc_harvest_memory *cache; /* NULL for a group, whose rows leave no trace on disk */
    /* The keys that the feed has for this audience, and those that the files have. */
    struct fc_harvest_keys in_audience, in_files;
    struct fc_harvest_keys other_audience; /* entries that have another audience now */
    /* The feed version at which the oldest of the files was exported; 0 if none is an export. */
    fc_version exported;
};

static enum fc_err collect_in_audience(void *ctx, const struct fc_message_entry *entry)
{
    struct run *run = ctx;
    const enum fc_err err = run->cache ? fc_harvest_memory_see(run->cache, entry) : FC_OK;
    return err == FC_OK ? fc_harvest_keys_add(&run->in_audience, &entry->entry.key_hash) : err;
}

static enum fc_err collect_other_audience(void *ctx, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(&((struct run *)ctx)->other_audience, &entry->entry.key_hash);
}

/* Calls `each` for the entries of all other audiences: those of other groups and, if the import is
 * for a group, the public ones. */
static enum fc_err visit_other_audiences(const struct fc_publisher *publisher,
                                         enum fc_err (*each)(void *ctx,
                                                             const struct fc_message_entry *entry),
                                         void *ctx)
{
    enum fc_err err = fc_held_for_others(publisher, each, ctx);
    if (err == FC_OK && publisher->audience.group)
        err = fc_client_entries(publisher->client, &publisher->participant, each, ctx);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err list_feed(struct run *run)
{
    const struct fc_publisher *publisher = run->publisher;
    enum fc_err err = FC_OK;
    if (!publisher->audience.group)
        err = fc_harvest_memory_open(publisher->home, &publisher->participant, &run->cache);
    if (err == FC_OK)
        err = fc_held_entries(publisher, collect_in_audience, run);
    if (run->cache)
        fc_harvest_memory_seen(run->cache);
    if (err == FC_OK || err == FC_E_MISSING) /* nothing was published yet */
        err = visit_other_audiences(run->publisher, collect_other_audience, run);
    fc_harvest_keys_sort(&run->in_audience);
    fc_harvest_keys_sort(&run->other_audience);
    return err;
}

static bool exists(const struct run *run, const struct fc_hash *key_hash)
{
    return fc_harvest_keys_have(&run->in_audience, key_hash) ||
           fc_harvest_keys_have(&run->other_audience, key_hash);
}

/* Appends the entry's document. If `document` is NULL, only checks that the entry exists. */
static enum fc_err get_current(void *ctx, const char *key, struct fc_buf *document)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    if (!exists(run, &key_hash))
        return FC_E_MISSING;
    enum fc_err err = FC_OK;
    if (document)
        err = fc_held_content_anywhere(run->publisher, &key_hash, document);
    return err == FC_E_WITHHELD ? FC_E_MISSING : err;
}

/* Whether importing this key would make a restricted offer public. */
static bool would_expose(void *ctx, const char *key)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    return !run->publisher->audience.group && fc_harvest_keys_have(&run->other_audience, &key_hash);
}

static bool is_current(void *ctx, const char *key, const struct fc_hash *fingerprint)
{
    const struct run *run = ctx;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    return run->cache &&
           fc_harvest_memory_is_current(run->cache, &key_hash,
                                        &(struct fc_dcat_source){.statements = *fingerprint});
}

/* Notes an offer's rows in the cache. */
static enum fc_err remember(struct run *run, const struct fc_sheet_offer *offer,
                            const struct fc_hash *key_hash)
{
    if (!run->cache || !offer->fingerprint)
        return FC_OK;
    const struct fc_dcat_source source = {.statements = *offer->fingerprint};
    if (offer->document.len > 0)
        return fc_harvest_memory_note_publishing(run->cache, key_hash, &source);
    fc_harvest_memory_note_unchanged(run->cache, key_hash, &source);
    return FC_OK;
}

static enum fc_err send_delta(void *ctx, const struct fc_op *ops, uint32_t op_count,
                              const struct fc_content *contents, uint32_t content_count,
                              uint32_t *changed)
{
    const struct run *run = ctx;
    return fc_harvest_memory_send(
        run->cache, run->publisher,
        &(struct fc_harvest_delta){ops, op_count, contents, content_count}, changed);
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
    struct fc_buf document = {};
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

/* Gives the sheet reader the document of every entry whose key begins with `prefix`, whatever its
 * audience. */
static enum fc_err list_entries(void *ctx, const char *prefix,
                                enum fc_err (*each)(void *arg, const char *key,
                                                    struct fc_span document),
                                void *arg)
{
    struct run *run = ctx;
    struct listing listing = {run, prefix, each, arg};
    enum fc_err err = FC_OK;
    if (run->in_audience.count > 0)
        err = fc_held_entries(run->publisher, list_entry, &listing);
    if (err == FC_OK && run->other_audience.count > 0)
        err = visit_other_audiences(run->publisher, list_entry, &listing);
    return err;
}

static void on_problem(void *ctx, const struct fc_sheet_problem *problem)
{
    const struct run *run = ctx;
    size_t kind = problem->warning ? WARNINGS : ERRORS;
    if (problem->note) /* notes are marked as warnings too, and counted after them */
        kind++;
    const uint64_t number = ++run->result->problem_counts[kind];
    if (!run->silent)
        run->import->problem(run->import->ctx, run->path, problem, number);
}

static void preview(const struct run *run, const char *change, const struct fc_sheet_offer *offer)
{
    if (!run->silent && run->plan->dry_run)
        run->import->preview(run->import->ctx, change, offer);
}

/* Warns about an entry that changed after the sheet was exported from the feed. Its absence from
 * the sheet need not mean that the user wants it deleted. */
static void report_newer(struct run *run, const char *key)
{
    char message[FC_KEY_BYTES_MAX + 128];
    (void)snprintf(message, sizeof message, "%s was added or changed after the export%s", key,
                   run->import->options.force ? ", and --force deletes it"
                                              : " and is kept. Use --force to delete it anyway");
    /* Without --force, the message is a warning about the file as a whole, with no worksheet, row
     * or column. */
    if (!run->import->options.force)
        on_problem(
            run, &(struct fc_sheet_problem){"newer_offer", true, "", 0, "", "", key, message, ""});
    else if (!run->silent)
        fc_report_warning(&run->publisher->reporter, "%s: %s", run->path, message);
}

/* Visits an entry of the feed, and records it as gone if a sheet created it and these files lack
 * it. */
static enum fc_err collect_gone(void *ctx, const struct fc_message_entry *entry)
{
    struct run *run = ctx;
    const struct fc_span key = entry->entry.key;
    const bool newer = run->exported && entry->entry.version > run->exported;
    struct fc_buf document = {};
    char text[FC_KEY_BYTES_MAX + 1];
    if (fc_harvest_keys_have(&run->in_files, &entry->entry.key_hash) ||
        (run->plan->prefix && !fc_span_begins(key, fc_span_str(run->plan->prefix))))
        return FC_OK;

    (void)snprintf(text, sizeof text, "%.*s", (int)key.len, (const char *)key.data);
    const enum fc_err err = get_current(run, text, &document);
    const bool from_sheet = err == FC_OK && fc_sheet_created_document(fc_buf_span(&document)) &&
                            !fc_sheet_listed_document(fc_buf_span(&document));
    fc_buf_finish(&document);
    if (from_sheet && newer && run->plan->limited && !run->plan->keep)
        report_newer(run, text);
    if (from_sheet && (!newer || run->import->options.force))
        return fc_harvest_names_add(&run->result->gone, key);
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Called for an offer that the batch could not publish. */
static void on_refused(void *ctx, const char *key, const char *text)
{
    struct run *run = ctx;
    run->result->counts.failed++;
    run->result->problem_counts[ERRORS] += !fc_fault_text_is_not_stored(text);
    run->import->rejected(run->import->ctx, key, text, run->result->problem_counts[ERRORS]);
}

/* Counts an offer that does not go into the batch, which counts the others once they are stored. */
static void count_offer(struct fc_sheet_result *result, enum fc_sheet_change change, bool moves)
{
    uint64_t *counts[] = {[FC_SHEET_ADDED] = &result->counts.fresh,
                          [FC_SHEET_CHANGED] = &result->counts.changed,
                          [FC_SHEET_UNCHANGED] = &result->counts.unchanged,
                          [FC_SHEET_FAILED] = &result->counts.failed,
                          [FC_SHEET_SKIPPED] = &result->skipped};
    ++*counts[change];
    result->moved += moves;
}

/* Counts an offer, or adds it to the batch. Only a new or changed offer comes with a document.
 * `moves` says that it changes its audience. */
static enum fc_err put_offer(struct run *run, const struct fc_sheet_offer *offer, bool moves)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    if (offer->document.len == 0 || run->visitor || run->result->dry)
        count_offer(run->result, offer->change, moves);
    run->result->has_updates |= offer->is_update;
    fc_report_step(&run->publisher->reporter, run->in_files.count, 0);
    if (offer->exported && (!run->exported || offer->exported < run->exported))
        run->exported = offer->exported;
    if (offer->change == FC_SHEET_SKIPPED)
        preview(run, "skipped", offer);

    enum fc_err err = fc_harvest_keys_add(&run->in_files, &key_hash);
    if (err == FC_OK && !run->result->dry)
        err = remember(run, offer, &key_hash);
    if (err != FC_OK || offer->document.len == 0)
        return err;
    if (run->visitor) {
        run->visitor->err = run->visitor->each(run->visitor->ctx, offer->key, offer->document);
        return run->visitor->err;
    }
    preview(run, offer->change == FC_SHEET_ADDED ? "added" : "changed", offer);
    if (!run->silent)
        fc_filter_notes_add_document(&run->publisher->filter_notes, &run->publisher->reporter,
                                     offer->document);
    if (run->result->dry)
        return FC_OK;

    char key[FC_KEY_BYTES_MAX + 1], media_type[] = "application/ld+json";
    (void)snprintf(key, sizeof key, "%s", offer->key);
    unsigned effects = offer->change == FC_SHEET_ADDED ? FC_BATCH_FRESH : FC_BATCH_CHANGED;
    if (moves)
        effects |= FC_BATCH_MOVED;
    return fc_batch_add_counted(run->batch, key, offer->document,
                                &(struct fc_document){.key = key, .media_type = media_type},
                                effects);
}

/* An offer that moves to another audience is published even if its document stays the same. */
static enum fc_err put_for_audience(struct run *run, const struct fc_sheet_offer *offer)
{
    const struct fc_audience *audience = &run->publisher->audience;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(offer->key));
    if (!fc_harvest_keys_have(&run->other_audience, &key_hash))
        return put_offer(run, offer, false);
    /* A restricted offer becomes public only if the user has asked for that. */
    if (!audience->group && !audience->is_public) {
        (void)snprintf(run->result->restricted, sizeof run->result->restricted, "%s", offer->key);
        return FC_E_DENIED;
    }
    const bool moves = offer->change != FC_SHEET_FAILED && offer->change != FC_SHEET_SKIPPED;
    if (offer->change != FC_SHEET_UNCHANGED)
        return put_offer(run, offer, moves);

    struct fc_buf document = {};
    struct fc_sheet_offer moved = *offer;
    enum fc_err err = get_current(run, offer->key, &document);
    moved.change = FC_SHEET_CHANGED;
    moved.document = fc_buf_span(&document);
    if (err == FC_OK && !run->silent && run->plan->dry_run)
        fc_label_warnings_preview(run->publisher, offer->key, moved.document);
    if (err == FC_OK)
        err = put_offer(run, &moved, true);
    fc_buf_finish(&document);
    return err;
}

/* Reviews a changed offer, except in a pass that only looks for problems in the files. An offer
 * that is held goes on as a failed one, without the fingerprint that would get it cached. */
static enum fc_err on_offer(void *ctx, const struct fc_sheet_offer *offer)
{
    struct run *run = ctx;
    if (offer->change != FC_SHEET_CHANGED || run->silent || run->result->invalid)
        return put_for_audience(run, offer);

    struct fc_error reason;
    const struct fc_reviewed_offer reviewed = {offer->key, offer->published, offer->document,
                                               run->plan->dry_run};
    const enum fc_err err = fc_review_offer(run->publisher, &reviewed, &reason);
    if (err == FC_OK)
        return put_for_audience(run, offer);
    if (err != FC_E_DENIED)
        return err;

    on_problem(run, &(struct fc_sheet_problem){.code = "suspicious_price",
                                               .worksheet = offer->worksheet,
                                               .row = offer->row,
                                               .column = "",
                                               .heading = "",
                                               .value = offer->title,
                                               .message = reason.text,
                                               .published = ""});
    return put_for_audience(run, &(struct fc_sheet_offer){.change = FC_SHEET_FAILED,
                                                          .key = offer->key,
                                                          .title = offer->title,
                                                          .exported = offer->exported});
}

/* Makes one pass over the files: lists the feed's keys, sends each offer to on_offer, and collects
 * the entries that the files lack in `result->gone`. The offers are published unless `result->dry`
 * is set. */
static enum fc_err read_files(struct run *run)
{
    const struct fc_sheet_import *import = run->import;
    struct fc_harvest_counts *counts = &run->result->counts;
    struct fc_sheet_options options = import->options;
    char base[FC_SHEET_BASE_BYTES];
    const struct fc_sheet_sink sink = {run,          get_current,  on_offer,  on_problem,
                                       list_entries, would_expose, is_current};
    const struct fc_batch_config config = {.ops_max = run->publisher->ops_max,
                                           .publisher = run->publisher,
                                           .ctx = run,
                                           .send = send_delta,
                                           .fault = on_refused};
    if (!options.base)
        options.base = fc_sheet_key_base(&run->publisher->participant, base);
    options.audience_stated = fc_audience_is_set(&run->publisher->audience);
    options.publisher = run->publisher->name;
    options.participant = &run->publisher->participant;
    fc_held_notes_begin(run->publisher, run->plan->dry_run);

    enum fc_err err = list_feed(run);
    if (err == FC_OK)
        err = fc_batch_create(&config, &run->batch);
    fc_report_begin(&run->publisher->reporter, "offers:");
    for (size_t i = 0; i < import->count && err == FC_OK; i++) {
        run->path = import->files[i].path;
        err = fc_sheet_read(import->files[i].bytes, &options, &sink);
    }
    err = fc_harvest_end_batch(run->batch, err, counts);
    if (run->batch)
        run->result->moved += fc_batch_counts(run->batch).moved;
    fc_report_end(&run->publisher->reporter);

    fc_harvest_keys_sort(&run->in_files);
    if (err == FC_OK)
        err = run->in_audience.count == 0 ? FC_OK
                                          : fc_held_entries(run->publisher, collect_gone, run);
    counts->gone = run->result->gone.count;
    /* `held` is how many of these entries the feed had before. A deletion limit in per cent refers
     * to it. */
    counts->held = counts->gone + counts->changed + counts->unchanged + run->result->skipped;
    return err;
}

static struct run start_run(const struct fc_sheet_import *import, struct fc_sheet_result *result,
                            bool silent)
{
    return (struct run){.import = import,
                        .plan = import->plan,
                        .publisher = import->plan->publisher,
                        .result = result,
                        .silent = silent};
}

static void finish_run(struct run *run)
{
    fc_batch_destroy(run->batch);
    if (run->cache)
        fc_harvest_memory_save(run->cache);
    fc_harvest_memory_close(run->cache);
    free(run->in_audience.list);
    free(run->other_audience.list);
    free(run->in_files.list);
}

/* Stops a listing at its first entry. So a listing that returns FC_OK was empty. */
static enum fc_err stop_at_first(void *ctx, const struct fc_message_entry *entry)
{
    (void)ctx, (void)entry;
    return FC_E_KNOWN;
}

/* A silent first pass, which finds any reason to refuse the import before something is signed. */
static void check_files(const struct fc_sheet_import *import, struct fc_sheet_result *result)
{
    struct run run = start_run(import, result, true);
    result->dry = true;
    const bool invalid =
        read_files(&run) != FC_OK ||
        (import->strict && result->problem_counts[ERRORS] + result->problem_counts[WARNINGS] > 0);
    finish_run(&run);
    if (result->restricted[0]) {
        result->end = FC_SHEET_NEEDS_AUDIENCE;
    } else if (!invalid && run.plan->limited && !fc_harvest_may_delete(run.plan, &result->counts)) {
        result->end = FC_SHEET_TOO_MANY_DELETIONS;
    } else {
        /* The second pass counts everything again. If the files are invalid, it only reports their
         * problems. */
        fc_harvest_names_finish(&result->gone);
        *result = (struct fc_sheet_result){.invalid = invalid};
    }
}

static enum fc_err import_files(const struct fc_sheet_import *import,
                                struct fc_sheet_result *result)
{
    const struct fc_harvest *plan = import->plan;
    struct run run = start_run(import, result, false);
    result->dry = plan->dry_run || result->invalid;
    enum fc_err err = read_files(&run);
    finish_run(&run);
    if ((err == FC_E_FORMAT || err == FC_E_BOUND) && result->problem_counts[ERRORS] > 0) {
        result->end = FC_SHEET_UNREADABLE;
        return err;
    }

    const bool deletes = plan->limited && !plan->keep && result->counts.failed == 0;
    for (size_t i = 0; i < result->gone.count && !plan->keep; i++)
        preview(&run, deletes ? "deleted" : "kept",
                &(struct fc_sheet_offer){.key = result->gone.list[i], .title = ""});
    if (err == FC_OK && deletes && plan->dry_run)
        (void)fc_harvest_preview_deletion(plan->publisher, &result->gone);
    if (err == FC_OK && deletes && result->dry)
        result->counts.deleted = result->counts.gone;
    else if (err == FC_OK && deletes)
        err = fc_harvest_delete(plan->publisher, &result->gone, &result->counts.deleted);
    return err;
}

enum fc_err fc_sheet_import(const struct fc_sheet_import *import, struct fc_sheet_result *result)
{
    *result = (struct fc_sheet_result){.end = FC_SHEET_READ};
    fc_resident_budget_start(RESIDENT_BYTES);
    /* The checking pass is needed if the import could be refused after some rows were signed. That
     * can happen through any problem in strict mode, the deletion limit, a later file that is
     * unreadable, or a restricted offer for another audience. The call tests whether the feed has
     * such an offer. */
    if (import->strict || import->plan->limited || import->count > 1 ||
        fc_held_for_others(import->plan->publisher, stop_at_first, nullptr) != FC_OK)
        check_files(import, result);
    enum fc_err err = result->end == FC_SHEET_READ ? import_files(import, result) : FC_E_DENIED;
    fc_resident_budget_stop();
    return err;
}

enum fc_err fc_sheet_import_each_document(const struct fc_sheet_import *import, void *ctx,
                                          enum fc_err (*each)(void *ctx, const char *key,
                                                              struct fc_span document))
{
    struct fc_sheet_result result = {.dry = true};
    struct document_visitor visitor = {.ctx = ctx, .each = each};
    struct run run = start_run(import, &result, true);
    run.visitor = &visitor;
    fc_resident_budget_start(RESIDENT_BYTES);
    (void)read_files(&run);
    finish_run(&run);
    fc_resident_budget_stop();
    fc_harvest_names_finish(&result.gone);
    return visitor.err;
}
