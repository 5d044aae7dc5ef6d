#include "node/http/server/review.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/server/inside.h"
#include "node/http/server/job_feed.h"
#include "node/http/server/views.h"
#include "store/util/append.h"
#include "store/util/arena.h"

enum {
    /* The limits of one write of a release. */
    RELEASED_CHANGES = 256,
    RELEASED_BYTES = FC_REQUEST_BYTES_MAX / 2,
    RELEASED_RESTRICTED_BYTES = 1024 * 1024,
    REVIEWS_WAITING = 1024,
};

struct fc_http_review {
    struct fc_write write; /* its arrays and strings are in `copies` */
    struct fc_message_condition condition;
    struct fc_arena copies;
    fc_http_then *then;
    struct fc_job_feed job;
    struct fc_plan_options options;
    struct fc_plan *plan;
    struct fc_label_losses losses;
    struct fc_http_release sizes;
    uint64_t sizes_written;
    enum fc_err err;
};

/* -- options ----------------------------------------------------------------------------------- */

/* A stranger may change nothing. An owner is a publisher who may also read the participant's
 * restricted offers, and only an owner may edit, move or delete those. */
static enum fc_asker asker_of(struct fc_http_call *call, const struct fc_hash *participant)
{
    const struct fc_caller *caller = fc_http_caller(call);
    if (!fc_caller_publishes(caller, participant))
        return FC_ASKER_STRANGER;
    return fc_caller_reads(caller, participant) ? FC_ASKER_OWNER : FC_ASKER_PUBLISHER;
}

static bool read_force(struct fc_http_call *call, fc_hazards plain, fc_hazards *accepted)
{
    struct fc_span value;
    for (size_t i = 0; fc_http_query_at(call, "force", i, &value); i++) {
        bool is_forced;
        if (fc_http_parse_bool(value, &is_forced)) {
            *accepted |= is_forced ? plain : 0;
        } else if (!fc_hazards_parse(value, accepted) || (*accepted & FC_HAZARD_UNCONFIRMED)) {
            fc_http_fail(call, 400, "QUERY",
                         "\"force\" must be true, false, or names of hazards such as price,loses. "
                         "Only a command can force \"unconfirmed\".");
            return false;
        }
    }
    return true;
}

bool fc_http_plan_options(struct fc_http_call *call, const struct fc_hash *participant,
                          fc_hazards plain, struct fc_plan_options *options)
{
    const struct fc_api_audience *requested = fc_http_audience(call);
    options->audience.group = requested->group[0] ? requested->group : nullptr;
    options->audience.is_public = requested->is_public;
    options->is_outsider = asker_of(call, participant) < FC_ASKER_OWNER;
    options->now_ms = fc_http_now_ms(call);
    if (!options->is_outsider)
        fc_http_mark_decrypted(call); /* a finding may quote a restricted offer */
    return read_force(call, plain, &options->accepted) &&
           fc_http_query_bool(call, "with_sizes", &options->with_sizes);
}

/* -- asking the daemon ------------------------------------------------------------------------- */

/* Looks up the first operation's key in the public replica. Returns FC_OK if it is there. */
static enum fc_err find_public_entry(struct fc_http_call *call, const struct fc_write *write)
{
    const struct fc_hash key_hash = fc_key_hash(write->ops[0].key);
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    if (!replica)
        return FC_E_AGAIN;
    enum fc_err err = fc_replica_entry(replica, &write->participant, &key_hash, &entry_buf, &entry);
    fc_buf_finish(&entry_buf);
    return err;
}

/* Tells the audit log what the write changes. The entry is named only if the write has at most one
 * document, and the entry is public or is about to be. The hash of a restricted offer's key would
 * let a reader of the log confirm a guess at that key. */
static void set_audit_subject(struct fc_http_call *call, const struct fc_write *write)
{
    fc_http_audit(call, &write->participant, fc_span(nullptr, 0));
    if (write->op_count == 0 || write->content_count > 1 || write->audience.group)
        return;
    const struct fc_hash key_hash = fc_key_hash(write->ops[0].key);
    const bool asks_for_public =
        write->audience.is_public || write->audience.otherwise != FC_AUDIENCE_UNCHANGED;
    if ((write->content_count > 0 && asks_for_public) || find_public_entry(call, write) == FC_OK)
        fc_http_audit_hash(call, &write->participant, &key_hash);
}

static void ask_daemon(struct fc_http_call *call, struct fc_write write, fc_http_then *then)
{
    struct fc_buf arguments = {};
    write.asker = asker_of(call, &write.participant);
    set_audit_subject(call, &write);
    const enum fc_verb verb = fc_write_pack(&write, &arguments);
    if (fc_buf_check(&arguments) == FC_OK)
        fc_http_ask(call, verb, fc_buf_span(&arguments), then);
    else
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
    fc_buf_finish(&arguments);
}

/* -- releasing a plan -------------------------------------------------------------------------- */

/* A write must stay within the participant's quota of operations per delta. Moving an offer to
 * another audience takes two operations, and updating the group may take two more. */
static uint32_t changes_per_write(struct fc_http_call *call, const struct fc_write *write)
{
    struct fc_replica *replica = fc_http_replica_if_readable(call);
    struct fc_participant owner;
    uint32_t count = RELEASED_CHANGES;
    if (replica &&
        fc_ledger_participant(fc_replica_ledger(replica), &write->participant, &owner) == FC_OK) {
        const uint32_t quota = owner.certificate->certificate.quota_ops;
        count = quota > 0 && quota < count ? quota : count;
    }
    if (!write->audience.group && !write->audience.is_public)
        return count;
    return count > 6 ? count / 2 - 2 : 1;
}

static bool next_change(const struct fc_http_release *release, struct fc_plan_cursor *cursor,
                        struct fc_change *change)
{
    while (fc_plan_release(release->plan, cursor, change))
        if (!release->except || !fc_hash_eq(release->except, &change->key_hash))
            return true;
    return false;
}

bool fc_http_release_next(struct fc_http_call *call, struct fc_http_release *release,
                          fc_http_then *then)
{
    struct fc_op ops[RELEASED_CHANGES];
    struct fc_content contents[RELEASED_CHANGES];
    struct fc_plan_cursor cursor = release->cursor;
    struct fc_change change;
    if (!next_change(release, &cursor, &change))
        return false;
    struct fc_write write = {.participant =
                                 *fc_plan_feed_participant(fc_plan_feed_of(release->plan)),
                             .audience = fc_plan_audience_of(release->plan, &change),
                             .ops = ops,
                             .contents = contents};
    const uint32_t count_max = changes_per_write(call, &write);
    const size_t bytes_max = write.audience.group ? RELEASED_RESTRICTED_BYTES : RELEASED_BYTES;
    const struct fc_change first = change;
    size_t bytes = 0;
    do {
        release->cursor = cursor;
        ops[write.op_count++] = fc_change_op(&change);
        if (change.kind == FC_OP_PUT)
            contents[write.content_count++] =
                (struct fc_content){.key_hash = change.key_hash, .bytes = change.document};
        bytes += change.document.len;
    } while (write.op_count < count_max && bytes < bytes_max &&
             next_change(release, &cursor, &change) && change.kind == first.kind &&
             change.group == first.group);
    release->sent = write.op_count;
    ask_daemon(call, write, then);
    return true;
}

/* -- one write --------------------------------------------------------------------------------- */

void fc_http_review_destroy(struct fc_http_review *review)
{
    if (!review)
        return;
    fc_plan_destroy(review->plan);
    fc_job_feed_finish(&review->job);
    fc_label_losses_finish(&review->losses);
    fc_arena_finish(&review->copies);
    free(review);
}

static bool copy_span(struct fc_arena *arena, struct fc_span *span)
{
    span->data = (const uint8_t *)fc_arena_copy(arena, *span);
    return span->data != nullptr;
}

/* The copied strings end with a NUL. */
static bool copy_write(struct fc_http_review *review, const struct fc_write *write)
{
    struct fc_arena *arena = &review->copies;
    struct fc_op *ops = fc_arena_alloc(arena, (write->op_count + 1) * sizeof *ops);
    struct fc_content *contents =
        fc_arena_alloc(arena, (write->content_count + 1) * sizeof *contents);
    bool is_copied = ops && contents;
    for (uint32_t i = 0; i < write->op_count && is_copied; i++) {
        ops[i] = write->ops[i];
        is_copied = copy_span(arena, &ops[i].key) && copy_span(arena, &ops[i].media_type);
    }
    for (uint32_t i = 0; i < write->content_count && is_copied; i++) {
        contents[i] = write->contents[i];
        is_copied = copy_span(arena, &contents[i].bytes);
    }
    review->write = *write;
    review->write.ops = ops;
    review->write.contents = contents;
    if (write->condition) {
        review->condition = *write->condition;
        review->write.condition = &review->condition;
    }
    return is_copied;
}

static enum fc_err add_changes(struct fc_http_review *review)
{
    const struct fc_content *content = review->write.contents;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < review->write.op_count && err == FC_OK; i++) {
        const struct fc_op *op = &review->write.ops[i];
        struct fc_change change = {.kind = op->kind,
                                   .key = (const char *)op->key.data,
                                   .media_type = (const char *)op->media_type.data,
                                   .status = op->status};
        if (op->kind == FC_OP_PUT)
            change.document = (content++)->bytes;
        err = fc_plan_add(review->plan, &change);
    }
    return err;
}

static void run_review(void *arg)
{
    struct fc_http_review *review = arg;
    enum fc_err err = fc_job_feed_open(&review->job, &review->write.participant);
    if (err == FC_OK)
        err = fc_plan_create(review->job.feed, &review->options, &review->plan);
    if (err == FC_OK)
        err = add_changes(review);
    if (err == FC_OK)
        err = fc_plan_review(review->plan);
    if (err == FC_OK && !fc_plan_holds(review->plan))
        fc_plan_label_losses(review->plan, &review->losses);
    review->err = err;
}

static void word_first_hold(void *ctx, const struct fc_plan_finding *found)
{
    struct fc_buf *text = ctx;
    const struct fc_sheet_problem *problem = &found->finding.problem;
    if (problem->warning || text->len > 0)
        return;
    fc_buf_format(text, "Nothing was changed, because %s. ", problem->message);
    if (found->finding.hazard == FC_HAZARD_EXPOSES)
        fc_buf_text(text, "Add for=GROUP, or public=true to publish it to everyone");
    else if (found->sizes > 0)
        fc_buf_text(text, "To take them along, add with_sizes=true");
    else
        fc_buf_format(text, "If that is right, add force=%s", problem->hazard);
}

static void note_warning(void *ctx, const struct fc_plan_finding *found)
{
    *(fc_hazards *)ctx |= found->finding.hazard;
}

/* Some protocols have no place for the findings, so the note names their hazards. */
static void on_written(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                       struct fc_span body)
{
    const struct fc_http_review *review = call->review;
    struct fc_buf note = {};
    fc_hazards warned = 0;
    fc_plan_each_finding(review->plan, note_warning, &warned);
    warned &= code == FC_OK ? ~(review->options.accepted | FC_HAZARD_EXPOSES) : 0;
    fc_buf_put(&note, text);
    for (enum fc_hazard hazard = 1; hazard <= FC_HAZARD_LAST; hazard <<= 1)
        if (warned & hazard)
            fc_buf_format(&note, "%sthe review warns of the hazard %s", note.len > 0 ? "; " : "",
                          fc_hazard_name(hazard));
    review->then(call, code, note.failed ? text : fc_buf_span(&note), body);
    fc_buf_finish(&note);
}

/* The sizes that go with a service are written before it. */
static void write_next(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                       struct fc_span body)
{
    struct fc_http_review *review = call->review;
    if (code != FC_OK) {
        review->then(call, code, text, body);
        return;
    }
    review->sizes_written += review->sizes.sent;
    if (!review->sizes.plan || !fc_http_release_next(call, &review->sizes, write_next))
        ask_daemon(call, review->write, on_written);
}

static void conclude_review(struct fc_http_call *call)
{
    struct fc_http_review *review = call->review;
    struct fc_buf reason = {};
    call->plan = review->err == FC_OK ? review->plan : nullptr;
    if (review->err != FC_OK) {
        review->then(call, review->err, fc_span_str(""), fc_span_str(""));
    } else if (fc_plan_holds(review->plan)) {
        set_audit_subject(call, &(struct fc_write){.participant = review->write.participant});
        fc_plan_each_finding(review->plan, word_first_hold, &reason);
        review->then(call, FC_E_DENIED, fc_buf_span(&reason), fc_span_str(""));
    } else {
        if (review->options.with_sizes && review->write.op_count == 1)
            review->sizes = (struct fc_http_release){.plan = review->plan,
                                                     .except = &review->write.ops[0].key_hash};
        write_next(call, FC_OK, fc_span_str(""), fc_span_str(""));
    }
    fc_buf_finish(&reason);
}

/* Whether the write edits a restricted offer. FC_AUDIENCE_UNCHANGED marks an edit of an existing
 * entry. If the public replica does not have that entry's key, the entry must be restricted. */
static bool edits_restricted_offer(struct fc_http_call *call, const struct fc_write *write)
{
    return write->audience.otherwise == FC_AUDIENCE_UNCHANGED &&
           find_public_entry(call, write) == FC_E_MISSING;
}

/* Returns false if it has answered the call. */
static bool read_options(struct fc_http_call *call, struct fc_http_review *review)
{
    struct fc_plan_options *options = &review->options;
    struct fc_write *write = &review->write;
    bool asks_for_review = false;
    if (!fc_http_plan_options(call, &write->participant, 0, options) ||
        !fc_http_query_bool(call, "review", &asks_for_review))
        return false;
    options->input = asks_for_review ? FC_PLAN_FORM : FC_PLAN_DOCUMENTS;
    options->audience.otherwise = write->audience.otherwise;
    /* The requested audience matters only if the write contains a document. */
    if (write->content_count == 0)
        options->audience = (struct fc_audience){.otherwise = write->audience.otherwise};
    else if (!edits_restricted_offer(call, write) && fc_http_refuse_public_false(call))
        return false;
    else if (!options->audience.group && options->audience.otherwise != FC_AUDIENCE_UNCHANGED)
        options->audience.is_public |= (options->accepted & FC_HAZARD_EXPOSES) != 0;
    write->audience = options->audience;
    return true;
}

void fc_http_write(struct fc_http_call *call, struct fc_write write, fc_http_then *then)
{
    /* Uploads must not delay single writes, so these have threads of their own. */
    static const struct fc_call_kind kind = {"http-review", FC_THREAD_BLOCKING, FC_HTTP_JOB_THREADS,
                                             REVIEWS_WAITING};
    fc_http_review_destroy(call->review);
    call->plan = nullptr;
    struct fc_http_review *review = call->review = calloc(1, sizeof *review);
    if (!review || !copy_write(review, &write)) {
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
        return;
    }
    review->then = then;
    fc_job_feed_init(&review->job, call);
    if (!read_options(call, review))
        return;
    fc_http_work(call, run_review, conclude_review);
    call->job = (struct fc_background_call){&kind, run_review, review};
}

void fc_http_hazards_json(struct fc_json *json, const struct fc_http_call *call)
{
    fc_plan_findings_json(json, call->plan);
}

struct fc_label_losses *fc_http_label_losses(const struct fc_http_call *call)
{
    return &call->review->losses;
}

uint64_t fc_http_sizes_written(const struct fc_http_call *call)
{
    return call->review->sizes_written;
}
