/* Compares each hub's head with this home's history, and sends the versions that the hub lacks.
 *
 * A running node learns from its peers that it was restored from an old backup, and stops signing.
 * This home has no peers, so it may have signed a second version under a number that it had used
 * before. A hub that receives both contests the feed for good. All hubs are therefore checked
 * before anything is sent to any of them. */
#include <stdlib.h>

#include "node/cmd/catalogue/hubs/internal.h"
#include "node/control/cli/bundle.h"
#include "node/control/render/record_text.h"
#include "node/state/home/feed_skip.h"
#include "node/state/home/submissions.h"
#include "store/core/proof/proof.h"

/* -- this home's history ----------------------------------------------------------------------- */

/* The versions that this home still has. Both arrays have the newest first. */
struct history {
    struct fc_buf deltas[FC_HEADS_KEPT]; /* empty where the home lacks the operations */
    struct kept_head {
        fc_version version;
        struct fc_hash hash, previous;
    } heads[FC_HEADS_KEPT];
    uint32_t count;
};

static enum fc_err add_to_history(void *ctx, struct fc_span head_record, struct fc_span ops)
{
    struct history *history = ctx;
    struct fc_record record;
    struct fc_head head;
    if (history->count == FC_HEADS_KEPT)
        return FC_E_AGAIN; /* stops the iteration; read_history treats it as success */
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK)
        return FC_E_CORRUPT;
    const uint32_t at = history->count++;
    history->heads[at] = (struct kept_head){head.version, record.hash, head.previous};
    if (!ops.data)
        return FC_OK;
    return fc_delta_write(head_record, ops, &history->deltas[at]);
}

static void finish_history(struct history *history)
{
    for (uint32_t i = 0; i < history->count; i++)
        fc_buf_finish(&history->deltas[i]);
}

static enum fc_exit read_history(struct fc_submission *submission, struct history *history)
{
    *history = (struct history){};
    const enum fc_err err = fc_replica_history(submission->replica, &submission->participant, 0,
                                               add_to_history, history);
    if (err == FC_OK || err == FC_E_AGAIN || err == FC_E_MISSING)
        return FC_EXIT_OK;
    return fc_cli_fail(submission->cli, err, "cannot read the feed's history");
}

/* -- checking a hub's head --------------------------------------------------------------------- */

/* Where a hub's head lies in relation to this home's history. */
enum head_position {
    IN_HISTORY,     /* the versions that follow it can be sent */
    BEFORE_HISTORY, /* the hub needs versions that this home does not have */
    UNKNOWN_HERE,   /* this home should know it and does not: a rollback, or a false claim */
};

static enum head_position locate_head(const struct history *history,
                                      const struct fc_member_feed *feed)
{
    if (history->count == 0)
        return feed->version == 0 ? IN_HISTORY : UNKNOWN_HERE;
    for (uint32_t i = 0; i < history->count; i++)
        if (fc_hash_eq(&history->heads[i].hash, &feed->head))
            return IN_HISTORY;

    /* `fedcat repair` gives up versions by skipping their numbers (feed_skip.h). If the hub has one
     * of those, its peers will replace it. */
    for (uint32_t i = 0; i + 1 < history->count; i++) {
        const fc_version later = history->heads[i].version, earlier = history->heads[i + 1].version;
        if (fc_skip_is_between(earlier, later) && earlier < feed->version && feed->version < later)
            return BEFORE_HISTORY;
    }

    /* The oldest head names the one before it. For a feed's first head that hash is zero, which is
     * also what a hub without the feed shows. */
    const struct kept_head *oldest = &history->heads[history->count - 1];
    if (fc_hash_eq(&oldest->previous, &feed->head))
        return IN_HISTORY;
    if (feed->version == 0 || feed->version + 1 < oldest->version)
        return BEFORE_HISTORY;
    return UNKNOWN_HERE;
}

/* A hub could claim any head. Only one that this feed's key has signed shows a rollback. */
static enum fc_exit report_unknown_head(struct fc_submission *submission, const struct fc_hub *hub)
{
    const struct fc_hash federation = fc_replica_federation(submission->replica);
    char version[FC_VERSION_TEXT_BYTES];
    struct fc_buf bytes = {};
    struct fc_proof proof;
    fc_version_text(hub->feed.version, version);
    const bool is_proven =
        fc_member_fetch_head_proof(hub->client, &submission->participant, &bytes) == FC_EXIT_OK &&
        fc_proof_check(fc_buf_span(&bytes), &federation, fc_verifier_plain(), &proof) == FC_OK &&
        fc_hash_eq(&proof.participant, &submission->participant) &&
        fc_hash_eq(&proof.head_hash, &hub->feed.head);
    fc_buf_finish(&bytes);
    if (!is_proven) {
        fc_cli_warn(submission->cli,
                    "%s claims a version %s of this feed that it cannot prove. Nothing was sent; "
                    "repeat the command without that hub",
                    hub->url, version);
        return FC_EXIT_REFUSED;
    }
    if (!submission->only_checks)
        fc_cli_warn(
            submission->cli,
            "%s has a version %s of this feed that this home does not know, so the home was "
            "restored from an old backup, or a copy of it has signed. Nothing was "
            "sent; " FC_ROLLED_BACK_REMEDY,
            hub->url, version);

    /* This is remembered, because the next run may name only a hub that is out of date. */
    const struct fc_home *home = &submission->cli->home;
    struct fc_submissions submissions = {.participant = submission->participant};
    (void)fc_submissions_read(home, &submissions);
    submissions.is_rolled_back = true;
    const enum fc_err err = fc_submissions_write(home, &submissions);
    if (err != FC_OK)
        return fc_cli_fail(submission->cli, err, "%s/submitted.json", home->path);
    return submission->only_checks ? FC_EXIT_OK : FC_EXIT_REFUSED;
}

static enum fc_exit check_hub(struct fc_submission *submission, const struct history *history,
                              struct fc_hub *hub)
{
    const enum fc_exit status =
        fc_member_fetch_feed(hub->client, &submission->participant, &hub->feed);
    if (status != FC_EXIT_OK)
        return status;
    if (hub->feed.g == 0) {
        fc_cli_warn(submission->cli,
                    "%s does not know this participant yet. Nothing was sent; try again shortly",
                    hub->url);
        return FC_EXIT_BUSY;
    }
    const enum head_position position = locate_head(history, &hub->feed);
    hub->is_far_behind = position == BEFORE_HISTORY;
    if (position == UNKNOWN_HERE)
        return report_unknown_head(submission, hub);
    return FC_EXIT_OK;
}

enum fc_exit fc_hub_versions_check(struct fc_submission *submission)
{
    struct history history;
    enum fc_exit status = read_history(submission, &history);
    for (uint32_t i = 0; i < submission->hub_count && status == FC_EXIT_OK; i++)
        status = check_hub(submission, &history, &submission->hubs[i]);
    finish_history(&history);
    return status;
}

/* -- sending ----------------------------------------------------------------------------------- */

struct documents {
    struct fc_content *contents;
    struct fc_buf *frames; /* one for each content, which points into it */
    uint32_t count;
};

/* Adds the put's document, unless a later version has replaced or deleted it. */
static enum fc_err add_document(struct fc_submission *submission, const struct fc_op *put,
                                struct documents *documents)
{
    struct fc_buf hold = {};
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(submission->replica, &submission->participant,
                                       &put->key_hash, &hold, &entry);
    const bool is_current = err == FC_OK && fc_hash_eq(&entry.commitment, &put->commitment);
    fc_buf_finish(&hold);
    if (is_current) {
        err = fc_replica_content_frame(submission->replica, &submission->participant,
                                       &put->key_hash, &documents->frames[documents->count],
                                       &documents->contents[documents->count]);
        if (err == FC_OK)
            documents->count++;
    }
    if (err == FC_E_MISSING || err == FC_E_WITHHELD)
        return FC_OK;
    return err;
}

/* Appends what a hub is sent for one version: its signed delta and its current documents. */
static enum fc_err write_bundle(struct fc_submission *submission, struct fc_span delta_bytes,
                                struct fc_buf *out)
{
    struct fc_delta delta;
    struct fc_op op;
    enum fc_err err = fc_delta_parse(delta_bytes, &delta);
    if (err != FC_OK)
        return err;
    /* The extra element avoids calloc(0), which may return NULL. */
    const size_t capacity = (size_t)delta.list.count + 1;
    struct documents documents = {calloc(capacity, sizeof *documents.contents),
                                  calloc(capacity, sizeof *documents.frames), 0};
    if (!documents.contents || !documents.frames)
        err = FC_E_NOMEM;
    while (err == FC_OK && fc_ops_next(&delta.list, &op))
        if (op.kind == FC_OP_PUT)
            err = add_document(submission, &op, &documents);

    const struct fc_bundle bundle = {.is_signed = true,
                                     .delta = delta_bytes,
                                     .contents = documents.contents,
                                     .content_count = documents.count};
    if (err == FC_OK)
        err = fc_bundle_write(&bundle, out);
    for (size_t i = 0; documents.frames && i < capacity; i++)
        fc_buf_finish(&documents.frames[i]);
    free(documents.frames);
    free(documents.contents);
    return err;
}

static bool should_send(const struct fc_hub *hub, fc_version version)
{
    return !hub->has_failed && !hub->is_far_behind && hub->feed.version < version;
}

/* All hubs get a version before any gets the next. They also pass it on among themselves, and one
 * that had heard of a later version in that way would refuse this one. */
static enum fc_err send_version(struct fc_submission *submission, const struct kept_head *head,
                                struct fc_span delta)
{
    struct fc_buf bundle = {};
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < submission->hub_count && err == FC_OK; i++) {
        struct fc_hub *hub = &submission->hubs[i];
        if (!should_send(hub, head->version))
            continue;
        /* A version that a node once fetched from its peers may lack its operations. */
        if (delta.len == 0) {
            hub->is_far_behind = true;
            continue;
        }
        if (bundle.len == 0)
            err = write_bundle(submission, delta, &bundle);
        if (err != FC_OK)
            break;
        hub->has_failed = fc_member_submit_delta(hub->client, fc_buf_span(&bundle)) != FC_EXIT_OK;
        if (!hub->has_failed) {
            hub->feed.version = head->version;
            hub->versions_sent++;
        }
    }
    fc_buf_finish(&bundle);
    return err;
}

enum fc_exit fc_hub_versions_send(struct fc_submission *submission)
{
    struct history history;
    enum fc_exit status = read_history(submission, &history);
    for (uint32_t i = history.count; i-- > 0 && status == FC_EXIT_OK;) {
        const enum fc_err err =
            send_version(submission, &history.heads[i], fc_buf_span(&history.deltas[i]));
        if (err != FC_OK)
            status = fc_cli_fail(submission->cli, err, "cannot read a version to send");
    }
    finish_history(&history);
    return status;
}
