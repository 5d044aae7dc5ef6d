#include "node/ingest/publish/batch.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/faults.h"
#include "node/ingest/publish/upload.h"
#include "node/os/call_queue.h"
#include "store/core/record/part.h"
#include "store/core/record/record.h"
#include "store/model/description/cache.h"
#include "store/model/description/compose/one_offer.h"
#include "store/model/description/description.h"
#include "store/util/text.h"
#include "node/ingest/publish/document_warnings.h"

enum {
    WINDOW_BYTES_MIN = 4 * FC_BATCH_DELTA_BYTES, /* of documents that are put in order together */
    WINDOW_BYTES_MAX = 256 * 1024 * 1024,
};

struct fc_batch {
    struct fc_batch_config config;
    struct fc_batch_counts counts;
    struct fc_plan_feed *feed;
    struct fc_plan *plan;
    bool has_begun, is_reviewed;
    uint64_t keys_sent; /* deletions and statuses */
    /* One window is gathered while the one before is sent. Each is as large as all before it: a
     * delta then touches the fewer of the store's pages the more there are. What the feed held
     * counts for less, since nothing is sent while the first is gathered. */
    struct fc_spool *gathering, *sending;
    size_t window_bytes;
    uint64_t sent_bytes; /* of the window that is sent, and of those before */
    uint64_t added;      /* documents */
    /* What is on its way until fc_batch_wait looks at what became of it: */
    struct fc_background_call call;
    bool under_way;
    struct fc_shipment *shipment;
    struct fc_batch_counts sent;
    enum fc_err answer;
    struct fc_faults refused, met_meanwhile; /* told in this order */
    struct fc_faults abandoned;              /* without texts, until fc_batch_end tells them */
    struct fc_document_warnings warnings;
    struct fc_desc_cache names;
};

static size_t window_for(uint64_t bytes)
{
    return bytes < WINDOW_BYTES_MIN   ? WINDOW_BYTES_MIN
           : bytes < WINDOW_BYTES_MAX ? (size_t)bytes
                                      : WINDOW_BYTES_MAX;
}

/* The connection is the sending thread's until that has ended. */
static enum fc_err ask_node(void *ctx, enum fc_verb verb, struct fc_buf *arguments,
                            struct fc_unpack *answer)
{
    struct fc_batch *batch = ctx;
    const enum fc_err err = fc_batch_wait(batch);
    if (err == FC_OK)
        return fc_client_call(batch->config.publisher->client, verb, arguments, answer);
    fc_buf_finish(arguments);
    return err;
}

static enum fc_err create_plan(struct fc_batch *batch)
{
    struct fc_publisher *publisher = batch->config.publisher;
    struct fc_plan_options options = batch->config.review;
    const struct fc_hash nobody = {};
    if (publisher)
        fc_change_review_fill_options(publisher, batch->config.is_dry_run, &options);
    const enum fc_err err =
        fc_plan_feed_open(publisher && publisher->client ? ask_node : NULL, batch,
                          publisher ? &publisher->participant : &nobody, &batch->feed);
    return err == FC_OK ? fc_plan_create(batch->feed, &options, &batch->plan) : err;
}

enum fc_err fc_batch_create(const struct fc_batch_config *config, struct fc_batch **out)
{
    struct fc_batch *batch = calloc(1, sizeof *batch);
    *out = batch;
    if (!batch)
        return FC_E_NOMEM;
    batch->config = *config;
    batch->window_bytes = window_for(config->publisher ? config->publisher->held_bytes / 8 : 0);
    enum fc_err err = FC_E_NOMEM;
    if (fc_shipment_create(&batch->config, &batch->shipment) == FC_OK &&
        fc_spool_create(&batch->gathering) == FC_OK && fc_spool_create(&batch->sending) == FC_OK) {
        err = create_plan(batch);
    }
    if (err != FC_OK) {
        fc_batch_destroy(batch);
        *out = NULL;
    }
    return err;
}

void fc_batch_destroy(struct fc_batch *batch)
{
    if (!batch)
        return;
    fc_call_wait(&batch->call);
    fc_shipment_destroy(batch->shipment);
    fc_spool_destroy(batch->gathering);
    fc_spool_destroy(batch->sending);
    fc_plan_destroy(batch->plan);
    fc_plan_feed_close(batch->feed);
    fc_document_warnings_finish(&batch->warnings);
    fc_faults_finish(&batch->refused);
    fc_faults_finish(&batch->met_meanwhile);
    fc_faults_finish(&batch->abandoned);
    free(batch);
}

struct fc_batch_counts fc_batch_counts(const struct fc_batch *batch)
{
    return batch->counts;
}

struct fc_plan *fc_batch_plan(const struct fc_batch *batch)
{
    return batch->plan;
}

/* -- faults ------------------------------------------------------------------------------------ */

static void tell(const struct fc_batch *batch, const char *place, const char *text)
{
    batch->config.fault(batch->config.ctx, place, text);
}

static void tell_all(const struct fc_batch *batch, struct fc_faults *faults)
{
    for (size_t i = 0; i < faults->count; i++)
        tell(batch, faults->list[i].place, faults->list[i].text);
    fc_faults_finish(faults);
}

/* After those of what was sent before; without memory, out of turn. */
void fc_batch_fault(struct fc_batch *batch, const char *place, const char *text)
{
    batch->counts.failed++;
    if (!batch->under_way || !fc_faults_add(&batch->met_meanwhile, place, text))
        tell(batch, place, text);
}

/* -- sending ----------------------------------------------------------------------------------- */

/* A thread of its own has nobody to tell. */
static void refuse(void *ctx, const char *place, const char *text)
{
    struct fc_batch *batch = ctx;
    if (!batch->config.ahead)
        tell(batch, place, text);
    else if (!fc_faults_add(&batch->refused, place, text))
        batch->answer = FC_E_NOMEM;
}

/* Without memory, the document is only counted. */
static void abandon(void *ctx, const char *place)
{
    struct fc_batch *batch = ctx;
    (void)fc_faults_add(&batch->abandoned, place, "");
}

static void carry(void *ctx)
{
    struct fc_batch *batch = ctx;
    const struct fc_shipment_faults faults = {batch, refuse, abandon};
    enum fc_err err = fc_shipment_send(batch->shipment, batch->sending, &faults, &batch->sent);
    batch->answer = err == FC_OK ? batch->answer : err;
}

/* What was added and will not be sent any more. */
static void give_up(struct fc_batch *batch)
{
    fc_spool_sort(batch->gathering);
    for (struct fc_spooled item; fc_spool_front(batch->gathering, &item);) {
        batch->counts.failed++;
        abandon(batch, item.place);
        fc_spool_take(batch->gathering);
    }
    fc_spool_clear(batch->gathering);
}

enum fc_err fc_batch_wait(struct fc_batch *batch)
{
    const struct fc_batch_counts *sent = &batch->sent;
    if (!batch->under_way)
        return FC_OK;
    fc_call_wait(&batch->call);
    batch->under_way = false;
    batch->counts.published += sent->published;
    batch->counts.unchanged += sent->unchanged;
    batch->counts.failed += sent->failed;
    batch->counts.fresh += sent->fresh;
    batch->counts.changed += sent->changed;
    batch->counts.moved += sent->moved;
    tell_all(batch, &batch->refused);
    tell_all(batch, &batch->met_meanwhile);
    fc_spool_clear(batch->sending);
    if (batch->answer != FC_OK)
        give_up(batch);
    return batch->answer;
}

/* What was gathered is sent. */
static enum fc_err turn(struct fc_batch *batch)
{
    struct fc_spool *empty = batch->sending;
    enum fc_err err = fc_batch_wait(batch);
    if (err != FC_OK)
        return err;
    batch->sending = batch->gathering;
    batch->gathering = empty;
    fc_spool_sort(batch->sending);
    batch->sent_bytes += fc_spool_bytes(batch->sending);
    if (batch->sent_bytes > batch->window_bytes)
        batch->window_bytes = window_for(batch->sent_bytes);
    batch->sent = (struct fc_batch_counts){0};
    batch->answer = FC_OK;
    batch->under_way = true;
    if (batch->config.ahead) {
        /* Without a running node it writes the store, while the command does not. */
        static const struct fc_call_kind kind = {"publish-batch", FC_THREAD_LOOP};
        fc_call_start(&batch->call, &kind, carry, batch);
        return FC_OK;
    }
    carry(batch);
    return fc_batch_wait(batch);
}

/* After a part, the window grows by up to one delta, so that the part's dataset joins it. */
static bool window_is_full(const struct fc_batch *batch, const char *last_key)
{
    const size_t bytes = fc_spool_bytes(batch->gathering);
    const size_t excess = fc_part_is(fc_span_str(last_key)) ? FC_BATCH_DELTA_BYTES : 0;
    return bytes >= batch->window_bytes && bytes - batch->window_bytes >= excess;
}

/* Takes a put that the plan has released. */
static enum fc_err gather(void *ctx, const struct fc_change *change)
{
    struct fc_batch *batch = ctx;
    const unsigned effects = fc_part_is(fc_span_str(change->key)) ? 0 : change->effects;
    if (batch->config.is_dry_run) {
        fc_batch_count_effects(&batch->counts, effects);
        return FC_OK;
    }
    const bool has_place = change->place && change->place[0] && change->row == 0;
    const struct fc_spooled item = {.number = batch->added,
                                    .key_hash = change->key_hash,
                                    .place = has_place ? change->place : change->key,
                                    .key = change->key,
                                    .media_type = change->media_type,
                                    .bytes = change->document,
                                    .status = change->status,
                                    .effects = effects,
                                    .stage = change->stage};
    enum fc_err err = fc_spool_add(batch->gathering, &item);
    if (err != FC_OK)
        return err;
    batch->added++;
    if (window_is_full(batch, change->key))
        return turn(batch);
    /* What ended the sending ends the reading. */
    return fc_call_is_done(&batch->call) ? fc_batch_wait(batch) : FC_OK;
}

static enum fc_err send_gathered(struct fc_batch *batch)
{
    const enum fc_err err = turn(batch);
    return err == FC_OK ? fc_batch_wait(batch) : err;
}

/* -- the review -------------------------------------------------------------------------------- */

static void tell_hold(void *ctx, const struct fc_plan_finding *found)
{
    struct fc_batch *batch = ctx;
    const char *place = found->place[0] ? found->place : found->finding.key;
    batch->counts.failed += found->is_first;
    if (batch->config.hold)
        batch->config.hold(batch->config.ctx, found);
    else if (found->is_first)
        tell(batch, place, found->finding.problem.message);
    else if (!found->kind)
        fc_report_warning(&batch->config.publisher->reporter, "%s", found->finding.problem.message);
    else /* a further reason to hold the same change */
        (batch->config.publisher->review.source ? fc_report_note : fc_report_warning)(
            &batch->config.publisher->reporter, "%s: %s", place, found->finding.problem.message);
}

enum fc_err fc_batch_review(struct fc_batch *batch)
{
    struct fc_publisher *publisher = batch->config.publisher;
    if (batch->is_reviewed)
        return FC_OK;
    batch->is_reviewed = true;
    if (!publisher)
        return fc_plan_review(batch->plan);
    if (publisher->review.is_strict && batch->counts.failed > 0)
        fc_plan_stop(batch->plan);
    enum fc_err err = fc_batch_wait(batch);
    if (err == FC_OK)
        err = fc_change_review_conclude(publisher, batch->plan, batch->config.is_dry_run, tell_hold, batch);
    batch->counts.unchanged += fc_plan_unchanged(batch->plan);
    return err;
}

static bool is_same_group(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

/* A request has one audience, so a row that keeps another is sent apart. After an error, the puts
 * that are left count as not stored. */
static enum fc_err send_puts(struct fc_batch *batch)
{
    struct fc_audience none = {0};
    struct fc_audience *audience = batch->config.publisher ? &batch->config.publisher->audience : &none;
    const struct fc_audience stated = *audience;
    struct fc_plan_cursor cursor = {0};
    enum fc_err err = FC_OK;
    for (struct fc_change change; fc_plan_release(batch->plan, &cursor, &change);) {
        if (change.kind != FC_OP_PUT)
            break;
        const struct fc_audience next = fc_plan_audience_of(batch->plan, &change);
        if (err == FC_OK &&
            (!is_same_group(next.group, audience->group) || next.is_public != audience->is_public)) {
            err = send_gathered(batch);
            audience->group = next.group;
            audience->is_public = next.is_public;
        }
        if (err == FC_OK) {
            err = gather(batch, &change);
        } else {
            batch->counts.failed++;
            abandon(batch, change.key);
        }
    }
    if (err == FC_OK)
        err = send_gathered(batch);
    fc_call_wait(&batch->call);
    *audience = stated;
    return err;
}

static enum fc_err send_ops(struct fc_batch *batch, const struct fc_op *ops, uint32_t count)
{
    enum fc_err err = FC_OK;
    if (batch->config.is_dry_run)
        batch->counts.without_document += count;
    else if (count > 0)
        err = fc_publisher_send_all(batch->config.publisher, ops, count,
                                    &batch->counts.without_document);
    if (err == FC_OK)
        batch->keys_sent += count;
    return err;
}

/* Sends the deletions and statuses, in deltas of up to half the size limit for operations. */
static enum fc_err send_keys(struct fc_batch *batch)
{
    enum { OP_OVERHEAD_BYTES = 64 };
    struct fc_op *ops = NULL;
    struct fc_plan_cursor cursor = {.stage = FC_PLAN_PUT_STAGES};
    uint32_t count = 0;
    size_t bytes = 0;
    enum fc_err err = FC_OK;
    for (struct fc_change change; err == FC_OK && fc_plan_release(batch->plan, &cursor, &change);) {
        if (!ops && !(ops = calloc(batch->config.ops_max, sizeof *ops)))
            return FC_E_NOMEM;
        ops[count++] = (struct fc_op){.kind = change.kind,
                                      .key = fc_span_str(change.key),
                                      .key_hash = change.key_hash,
                                      .status = change.status};
        bytes += strlen(change.key) + OP_OVERHEAD_BYTES;
        if (count == batch->config.ops_max || bytes >= FC_OPS_BYTES_MAX / 2) {
            err = send_ops(batch, ops, count);
            count = 0;
            bytes = 0;
        }
    }
    if (err == FC_OK)
        err = send_ops(batch, ops, count);
    free(ops);
    return err;
}

enum fc_err fc_batch_each_deleted(const struct fc_batch *batch, fc_change_visit *each, void *ctx)
{
    struct fc_plan_cursor cursor = {.stage = FC_PLAN_PUT_STAGES};
    struct fc_change change;
    enum fc_err err = FC_OK;
    for (uint64_t i = 0;
         i < batch->keys_sent && err == FC_OK && fc_plan_release(batch->plan, &cursor, &change); i++)
        if (change.kind == FC_OP_DELETE)
            err = each(ctx, &change);
    return err;
}

enum fc_err fc_batch_flush(struct fc_batch *batch)
{
    struct fc_publisher *publisher = batch->config.publisher;
    enum fc_err err = fc_batch_review(batch);
    const uint64_t failed = batch->counts.failed;
    if (err == FC_OK && publisher)
        fc_label_warnings_forecast(publisher, batch->plan, batch->config.is_dry_run);
    if (err == FC_OK)
        err = send_puts(batch);
    /* A row that the node refused may have been meant to take the place of a deleted one. */
    if (err == FC_OK && (batch->counts.failed == failed || batch->config.review.input != FC_PLAN_ROWS))
        err = send_keys(batch);
    if (!publisher)
        return err;
    if (err == FC_OK) /* another request would replace the node's explanation of the error */
        fc_document_warnings_read_feed(&batch->warnings, publisher);
    fc_document_warnings_report(&batch->warnings, &publisher->reporter);
    return err;
}

enum fc_err fc_batch_end(struct fc_batch *batch, enum fc_err err)
{
    const struct fc_batch_config *config = &batch->config;
    const enum fc_err sent = err == FC_OK ? fc_batch_flush(batch) : fc_batch_wait(batch);
    err = err == FC_OK ? sent : err;
    if (err == FC_OK)
        return FC_OK;
    give_up(batch);

    char text[FC_TEXT_BYTES_MAX + sizeof FC_FAULT_NOT_STORED];
    snprintf(text, sizeof text, FC_FAULT_NOT_STORED "%s",
             config->explain ? config->explain(config->ctx, err)
                             : fc_publisher_explain(config->publisher, err));
    for (size_t i = 0; i < batch->abandoned.count; i++)
        tell(batch, batch->abandoned.list[i].place, text);
    fc_faults_finish(&batch->abandoned);
    return err;
}

/* -- adding ------------------------------------------------------------------------------------ */

static enum fc_err add_put(struct fc_batch *batch, struct fc_change change)
{
    if (!batch->has_begun)
        fc_plan_stream(batch->plan, gather, batch);
    batch->has_begun = true;
    change.kind = FC_OP_PUT;
    return fc_plan_add(batch->plan, &change);
}

enum fc_err fc_batch_add_key(struct fc_batch *batch, const char *key, enum fc_status status)
{
    const struct fc_change change = {
        .kind = status ? FC_OP_STATUS : FC_OP_DELETE, .key = key, .status = status};
    const enum fc_err err = fc_plan_add(batch->plan, &change);
    return err == FC_E_KNOWN ? FC_OK : err;
}

static void document_fault(struct fc_batch *batch, const char *place, enum fc_err err,
                           const struct fc_error *fault)
{
    char *where = fc_error_position(place, fault);
    fc_batch_fault(batch, where ? where : place, fault->text[0] ? fault->text : fc_err_text(err));
    free(where);
}

static enum fc_err check_key(struct fc_batch *batch, const char *place,
                             const struct fc_document *document, bool *good)
{
    *good = false;
    if (!document->key || !*document->key || !document->media_type) {
        fc_batch_fault(batch, place, fc_err_text(FC_E_SUBJECT));
        return FC_OK;
    }
    if (strlen(document->key) > FC_KEY_BYTES_MAX) {
        fc_batch_fault(batch, place, "its identifier is longer than 1,024 bytes");
        return FC_OK;
    }
    struct fc_hash key_hash = fc_key_hash(fc_span_str(document->key));
    const char *before = fc_plan_place(batch->plan, &key_hash);
    if (before) {
        char *text = NULL;
        if (asprintf(&text, "the same entry as %s: %s", before, document->key) < 0)
            return FC_E_NOMEM;
        fc_batch_fault(batch, place, text);
        free(text);
        return FC_OK;
    }
    if (document->id_bytes > 0 && batch->config.publisher)
        fc_report_note(
            &batch->config.publisher->reporter,
            "%s: its identifier has %zu bytes, but the limit for a key is %d: the entry's "
            "key is %s",
            place, document->id_bytes, FC_KEY_BYTES_MAX, document->key);
    *good = true;
    return FC_OK;
}

static void warn(struct fc_batch *batch, const char *place, const struct fc_document *document)
{
    struct fc_publisher *publisher = batch->config.publisher;
    fc_document_warnings_add(&batch->warnings, place, document);
    if (publisher)
        fc_filter_notes_add(&publisher->filter_notes, &publisher->reporter, document->key,
                            &document->about);
}

static enum fc_err add_read(struct fc_batch *batch, const struct fc_document *document,
                            struct fc_change change)
{
    bool good = false;
    enum fc_err err = check_key(batch, change.place, document, &good);
    if (err != FC_OK || !good)
        return err;
    warn(batch, change.place, document);
    change.key = document->key;
    change.media_type = document->media_type;
    change.status = change.status ? change.status : FC_STATUS_ACTIVE;
    return add_put(batch, change);
}

enum fc_err fc_batch_add_read(struct fc_batch *batch, const char *place, struct fc_span bytes,
                              const struct fc_document *document)
{
    return add_read(batch, document, (struct fc_change){.place = place, .document = bytes});
}

enum fc_err fc_batch_add_absent(struct fc_batch *batch, const char *place, struct fc_span bytes,
                                const struct fc_document *document)
{
    return add_read(batch, document,
                    (struct fc_change){.place = place, .document = bytes, .is_absent = true});
}

enum fc_err fc_batch_add_unread(struct fc_batch *batch, const struct fc_entry *entry,
                                struct fc_span bytes)
{
    char *key = (char *)fc_span_dup(entry->key), *media_type = (char *)fc_span_dup(entry->media_type);
    enum fc_err err = FC_E_NOMEM;
    if (key && media_type)
        err = add_put(batch, (struct fc_change){.key = key,
                                                .media_type = media_type,
                                                .document = bytes,
                                                .status = entry->status});
    free(key);
    free(media_type);
    return err;
}

/* A document is described here only for the sake of its warnings, which are notes. */
static bool shows_warnings(const struct fc_batch *batch)
{
    return batch->config.publisher && batch->config.publisher->reporter.wants_notes;
}

enum fc_err fc_batch_add_as(struct fc_batch *batch, const char *place, struct fc_span bytes,
                            const struct fc_restricted_offer *as)
{
    struct fc_change change = {.place = place, .document = bytes};
    struct fc_document document = {0};
    struct fc_error fault;
    enum fc_err err = shows_warnings(batch)
                          ? fc_document_check(&batch->names, bytes, &document, &fault)
                          : fc_document_identify(bytes, &document, &fault);
    if (err == FC_OK && !as) /* an exported offer was in a feed already */
        err = fc_one_offer_check(&batch->names, bytes, &document, &fault);
    if (err != FC_OK) {
        fc_document_finish(&document);
        if (err == FC_E_NOMEM)
            return err;
        document_fault(batch, place, err, &fault);
        return FC_OK;
    }
    if (as) {
        struct fc_document named = document;
        named.key = (char *)fc_span_dup(as->key);
        named.media_type = (char *)fc_span_dup(as->media_type);
        change.status = as->status;
        err = named.key && named.media_type ? add_read(batch, &named, change) : FC_E_NOMEM;
        free(named.key);
        free(named.media_type);
    } else {
        err = add_read(batch, &document, change);
    }
    fc_document_finish(&document);
    return err;
}

enum fc_err fc_batch_add(struct fc_batch *batch, const char *place, struct fc_span bytes)
{
    return fc_batch_add_as(batch, place, bytes, NULL);
}

/* -- error position ---------------------------------------------------------------------------- */

/* Removes and returns the number after the last colon of a position; 0 if there is none. */
static unsigned cut_number(char *place)
{
    char *colon = strrchr(place, ':');
    if (!colon || !colon[1] || strspn(colon + 1, "0123456789") != strlen(colon + 1))
        return 0;
    *colon = '\0';
    return (unsigned)strtoul(colon + 1, NULL, 10);
}

char *fc_error_position(const char *place, const struct fc_error *fault)
{
    char *file = strdup(place), *where = NULL;
    if (!file || fault->line == 0)
        return file;
    unsigned column = cut_number(file), line = cut_number(file);
    if (line == 0) {
        line = column;
        column = 0;
    }
    column = fault->line == 1 && column > 0 ? column - 1 + fault->column : fault->column;
    line = line > 0 ? line - 1 + fault->line : fault->line;
    int made = asprintf(&where, "%s:%u:%u", file, line, column);
    free(file);
    return made < 0 ? NULL : where;
}
