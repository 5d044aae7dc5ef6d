/* Takes in versions that were signed elsewhere, whole or in parts.
 *
 * A sender leaves out the documents that a later version has replaced. Applying such a version by
 * itself would take offers away, so it waits in an upload (node/state/pending/uploads.h). The
 * versions of an upload are applied in one transaction, and only if no document is missing then. */
#include <stdlib.h>

#include "net/exchange/delta_intake.h"
#include "net/session/disk_space.h"
#include "node/control/rpc/call.h"
#include "node/control/rpc/publisher_warnings.h"
#include "node/control/uploads/version_stream.h"
#include "node/state/pending/uploads.h"
#include "store/core/record/restricted.h"
#include "store/util/list.h"

/* One request, and the signed head that came with it. */
struct submission {
    struct fc_call *call;
    struct fc_upload upload;
    struct fc_upload_version newest;
    const struct fc_head *head;

    /* The keys of the puts that have been applied without their documents. */
    struct fc_hash *lacking;
    size_t lacking_count, lacking_cap;
    bool has_bad_document;
};

static struct submission submission_of(struct fc_call *call, const struct fc_hash *upload_id,
                                       const struct fc_record *record, const struct fc_head *head)
{
    return (struct submission){.call = call,
                               .upload = {call->service->home, head->participant, *upload_id},
                               .newest = {head->version, record->hash, head->previous},
                               .head = head};
}

/* All zero if the node has no head of it. */
static struct fc_feed feed_of(const struct submission *submission)
{
    struct fc_feed feed;
    if (fc_replica_feed_kept(submission->call->replica, &submission->upload.participant, &feed) !=
        FC_OK)
        return (struct fc_feed){};
    return feed;
}

static enum fc_err refuse_for_space(struct fc_call *call)
{
    fc_call_say(call, "this node has no disk space for the change: its operator must free some, or "
                      "use another hub");
    call->is_store_sound = true;
    return FC_E_FULL;
}

/* -- one version ------------------------------------------------------------------------------- */

/* Returns FC_OK if the head is newer than the stored one and may be accepted, and then sets
 * `*intake` up for it. A head that forks the feed is kept as evidence. */
static enum fc_err judge(struct submission *submission, const struct fc_record *record,
                         const struct fc_head *head, struct fc_delta_intake *intake)
{
    struct fc_call *call = submission->call;
    *intake = (struct fc_delta_intake){call->replica, call->service->core, call->now_ms};
    /* What follows a head that is dated ahead was prepared here with that time. */
    const uint64_t stored_ms = feed_of(submission).time_ms;
    const uint64_t now_ms = stored_ms > call->now_ms ? stored_ms : call->now_ms;
    const enum fc_err err = fc_replica_judge(call->replica, record, head, now_ms, &intake->key);
    intake->is_opening = err == FC_E_GAP;
    if (err != FC_E_CONTESTED)
        return intake->is_opening ? FC_OK : err;
    if (!fc_delta_intake_is_signed(intake, record))
        return FC_E_SIGNATURE;
    if (fc_replica_contest(call->replica, record) == FC_OK) {
        call->service->changed = true;
        fc_call_say(
            call, "the key has signed another delta with this version: the feed is contested now");
    }
    return err;
}

/* `key` is set to the entry's if it lacks its document, and points into `hold`. */
static bool lacks_document(const struct submission *submission, const struct fc_hash *key_hash,
                           struct fc_buf *hold, struct fc_span *key)
{
    struct fc_entry entry;
    fc_buf_clear(hold);
    if (fc_replica_entry(submission->call->replica, &submission->upload.participant, key_hash, hold,
                         &entry) != FC_OK ||
        entry.state != FC_CONTENT_MISSING)
        return false;
    *key = entry.key;
    return true;
}

static enum fc_err note_lacking(struct submission *submission, struct fc_ops ops)
{
    struct fc_buf hold = {};
    enum fc_err err = FC_OK;
    if (feed_of(submission).missing == 0)
        ops.count = 0;
    for (struct fc_op op; err == FC_OK && fc_ops_next(&ops, &op);) {
        if (op.kind != FC_OP_PUT || !lacks_document(submission, &op.key_hash, &hold, &op.key))
            continue;
        if (fc_list_room(submission->lacking, submission->lacking_count, submission->lacking_cap))
            submission->lacking[submission->lacking_count++] = op.key_hash;
        else
            err = FC_E_NOMEM;
    }
    fc_buf_finish(&hold);
    return err;
}

static enum fc_err apply_version(struct submission *submission, const struct fc_stream *version)
{
    const struct fc_delta *delta = &version->delta;
    struct fc_delta_intake intake;
    enum fc_err err = judge(submission, &delta->record, &delta->head, &intake);
    if (err != FC_OK)
        return err;
    err = fc_delta_intake_apply(&intake, delta, version->contents, version->content_count);
    if (err == FC_E_AGAIN)
        return refuse_for_space(submission->call);
    if (err == FC_E_ROOT && intake.is_opening)
        fc_call_say(submission->call,
                    "the delta was prepared from different entries than this node "
                    "has: submit it to the node that prepared it");
    submission->has_bad_document = intake.bad_count > 0;
    return err == FC_OK ? note_lacking(submission, delta->list) : err;
}

/* -- the versions of an upload ----------------------------------------------------------------- */

/* Returns the uploaded version that `later` follows, or NULL if it follows the stored feed or none.
 * The first version after a recovery names no predecessor, but stands on its entries. */
static const struct fc_upload_version *predecessor(const struct fc_upload_versions *uploaded,
                                                   const struct fc_upload_version *later,
                                                   fc_version stored)
{
    for (size_t i = uploaded->count; i-- > 0;) {
        const struct fc_upload_version *version = &uploaded->list[i];
        if (version->version > stored && version->version < later->version &&
            (fc_hash_is_zero(&later->previous) || fc_hash_eq(&version->head, &later->previous)))
            return version;
    }
    return nullptr;
}

static enum fc_err apply_uploaded(struct submission *submission,
                                  const struct fc_upload_version *uploaded)
{
    struct fc_call *call = submission->call;
    struct fc_buf bytes = {};
    struct fc_stream version = {};
    struct fc_codec *codec;
    enum fc_err err = fc_replica_codec(call->replica, &codec);
    if (err == FC_OK)
        err = fc_upload_read(&submission->upload, uploaded, codec, FC_STREAM_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_stream_parse(fc_buf_span(&bytes), &version);
    if (err == FC_OK && !fc_hash_eq(&version.delta.record.hash, &uploaded->head))
        err = FC_E_FORMAT;
    if (err == FC_E_FORMAT || err == FC_E_BOUND)
        fc_call_say(call, "the upload is damaged, and was discarded: send it again");
    if (err == FC_OK)
        err = apply_version(submission, &version);
    else
        call->is_store_sound = true;
    fc_stream_finish(&version);
    fc_buf_finish(&bytes);
    return err;
}

/* Applies the uploaded versions that lead up to the request's, oldest first. */
static enum fc_err apply_predecessors(struct submission *submission)
{
    const struct fc_feed feed = feed_of(submission);
    if (feed.version != 0 && fc_hash_eq(&submission->newest.previous, &feed.head_hash))
        return FC_OK;
    struct fc_upload_versions uploaded;
    const struct fc_upload_version *chain[FC_UPLOAD_FILES_MAX], *version = &submission->newest;
    size_t count = 0;
    (void)fc_upload_list(&submission->upload, &uploaded);
    while ((version = predecessor(&uploaded, version, feed.version)))
        chain[count++] = version;
    enum fc_err err = FC_OK;
    while (err == FC_OK && count > 0)
        err = apply_uploaded(submission, chain[--count]);
    return err;
}

/* Fails with FC_E_MISSING, and names an entry, if a document is still missing. */
static enum fc_err check_documents(struct submission *submission)
{
    struct fc_buf hold = {};
    struct fc_span key;
    bool is_complete = true;
    for (size_t i = 0; i < submission->lacking_count && is_complete; i++)
        is_complete = !lacks_document(submission, &submission->lacking[i], &hold, &key);
    if (!is_complete)
        fc_call_say(submission->call, "the document of %.*s is missing, or is not what was signed",
                    (int)fc_span_head(key, 400).len, (const char *)key.data);
    fc_buf_finish(&hold);
    return is_complete ? FC_OK : FC_E_MISSING;
}

/* Applies the upload and then `whole`, or else the request's version from the upload. After an
 * error the feed is as before. FC_E_MISSING: a document would be missing. */
static enum fc_err apply_all(struct submission *submission, const struct fc_stream *whole)
{
    struct fc_call *call = submission->call;
    const fc_version before = feed_of(submission).version;
    enum fc_err err = apply_predecessors(submission);
    const bool had_predecessors = feed_of(submission).version != before;
    if (err == FC_OK)
        err = whole ? apply_version(submission, whole)
                    : apply_uploaded(submission, &submission->newest);
    if (err == FC_OK)
        err = check_documents(submission);
    free(submission->lacking);
    if (err != FC_OK)
        return feed_of(submission).version != before ? fc_call_undo(call, err) : err;
    call->service->changed = true;
    call->service->has_spent_uploads |= had_predecessors || !whole;
    fc_publisher_warnings_say(call, &submission->upload.participant);
    return FC_OK;
}

/* Whether the same upload may succeed later. */
static bool is_worth_keeping(enum fc_err err)
{
    return err == FC_E_FULL || err == FC_E_MAP_FULL || err == FC_E_IO || err == FC_E_NOMEM ||
           err == FC_E_CORRUPT || err == FC_E_GAP;
}

/* Adds a block to the request's version, if the disk and the member's quota have room. */
static enum fc_err store_block(struct submission *submission, struct fc_span block,
                               size_t plain_bytes)
{
    struct fc_call *call = submission->call;
    struct fc_core *core = call->service->core;
    const struct fc_held *certificate =
        fc_ledger_find(fc_replica_ledger(call->replica), &submission->head->certificate);
    uint64_t needed_bytes;
    if (core && (!fc_space_fits(core, submission->head, 0, &needed_bytes) ||
                 fc_space_is_used_up(core, &submission->upload.participant, block.len)))
        return refuse_for_space(call);
    if (core)
        fc_space_spend(core, block.len);
    const enum fc_err err =
        fc_upload_append(&submission->upload, &submission->newest, block, (uint32_t)plain_bytes,
                         certificate->certificate.quota_bytes);
    if (err == FC_E_QUOTA)
        fc_call_say(call, "the upload is larger than the participant's quota, and was discarded");
    if (err != FC_OK)
        call->is_store_sound = true;
    return err;
}

/* -- a whole version --------------------------------------------------------------------------- */

/* Keeps the version until the one arrives that replaces its missing documents. */
static enum fc_err hold_back(struct submission *submission, struct fc_span delta,
                             const struct fc_stream *version)
{
    struct fc_buf stream = {}, block = {};
    struct fc_codec *codec;
    enum fc_err err = fc_replica_codec(submission->call->replica, &codec);
    if (err == FC_OK)
        err = fc_stream_write(codec, delta, version->contents, version->content_count, &stream);
    fc_upload_remove(&submission->upload, &submission->newest);
    for (size_t at = 0; err == FC_OK && at < stream.len; at += FC_FRAME_BYTES_MAX) {
        const struct fc_span plain =
            fc_span_head(fc_span_from(fc_buf_span(&stream), at), FC_FRAME_BYTES_MAX);
        fc_buf_clear(&block);
        err = fc_block_pack(codec, plain, &block);
        if (err == FC_OK)
            err = store_block(submission, fc_buf_span(&block), plain.len);
    }
    fc_buf_finish(&stream);
    fc_buf_finish(&block);
    return err;
}

/* Spares the next delta the search for restricted offers if this one has added none. */
static void carry_group_check(struct fc_call *call, struct fc_group_check check,
                              const struct fc_delta *delta)
{
    struct fc_ops ops = delta->list;
    bool holds = fc_group_checks_has(call->service->group_checks, &check);
    for (struct fc_op op; holds && fc_ops_next(&ops, &op);)
        holds = !fc_restricted_is(op.key);
    check.version = delta->head.version;
    if (holds)
        fc_group_checks_add(call->service->group_checks, &check);
}

static enum fc_err submit_whole(struct fc_call *call, struct fc_span bytes,
                                const struct fc_stream *version, bool *is_held)
{
    const struct fc_delta *delta = &version->delta;
    struct submission submission =
        submission_of(call, &(struct fc_hash){}, &delta->record, &delta->head);
    const struct fc_feed before = feed_of(&submission);
    const bool is_next =
        before.version != 0 && fc_hash_eq(&delta->head.previous, &before.head_hash);
    const struct fc_group_check check =
        fc_group_check_unrestricted(call->replica, &delta->head.participant);

    /* A forged head must not make the node read and apply an upload. */
    struct fc_delta_intake intake;
    enum fc_err err = is_next ? FC_OK : judge(&submission, &delta->record, &delta->head, &intake);
    if (err == FC_OK && !is_next && !fc_delta_intake_is_signed(&intake, &delta->record))
        err = FC_E_SIGNATURE;
    if (err == FC_OK)
        err = apply_all(&submission, version);
    if (err == FC_OK && is_next)
        carry_group_check(call, check, delta);
    if (err == FC_E_KNOWN) /* it was submitted before, and the answer may have been lost */
        return FC_OK;
    if (err == FC_E_FORMAT)
        fc_upload_remove(&submission.upload, nullptr);
    if (err != FC_E_MISSING)
        return err;
    if (submission.has_bad_document)
        return FC_E_SIGNATURE;
    *is_held = true;
    return hold_back(&submission, bytes, version);
}

enum fc_err fc_service_submit_delta(struct fc_call *call)
{
    struct fc_stream version = {};
    bool is_held = false;
    const struct fc_span bytes = fc_unpack_bin(&call->in, FC_DELTA_BYTES_MAX);
    enum fc_err err = fc_message_get_contents(&call->in, &version.contents, &version.content_count);
    if (err == FC_OK)
        err = fc_call_ready(call);
    if (err == FC_OK)
        err = fc_delta_parse(bytes, &version.delta);
    if (err == FC_OK)
        err = submit_whole(call, bytes, &version, &is_held);
    fc_pack_array(&call->body, 2);
    fc_pack_uint(&call->body, version.delta.head.version);
    fc_pack_uint(&call->body, is_held);
    fc_stream_finish(&version);
    return err;
}

/* -- a part ------------------------------------------------------------------------------------ */

/* A part that does not continue the version is ignored, and the answer says where to go on. */
static enum fc_err take_part(struct submission *submission, const struct fc_stream_part *part,
                             uint64_t *received)
{
    struct fc_buf plain = {};
    struct fc_codec *codec;
    const uint64_t room = FC_STREAM_BYTES_MAX - part->offset;
    enum fc_err err = fc_replica_codec(submission->call->replica, &codec);
    if (err == FC_OK)
        err = fc_block_unpack(codec, part->block,
                              room < FC_FRAME_BYTES_MAX ? room : FC_FRAME_BYTES_MAX, &plain);
    const size_t plain_bytes = plain.len;
    fc_buf_finish(&plain);
    *received = fc_upload_received(&submission->upload, &submission->newest);
    if (err == FC_OK && *received == part->offset && plain_bytes > 0) {
        err = store_block(submission, part->block, plain_bytes);
        *received += plain_bytes;
    }
    if (err != FC_OK || !part->is_last || *received != part->offset + plain_bytes)
        return err;

    err = apply_all(submission, nullptr);
    if (err != FC_OK && !is_worth_keeping(err))
        fc_upload_remove(&submission->upload, nullptr);
    return err == FC_E_MISSING ? FC_E_SIGNATURE : err;
}

enum fc_err fc_service_submit_part(struct fc_call *call)
{
    struct fc_stream_part part;
    struct fc_record record;
    struct fc_head head;
    const struct fc_hash participant = fc_message_get_hash(&call->in);
    const struct fc_hash upload_id = fc_message_get_hash(&call->in);
    const struct fc_span bytes = fc_unpack_bin(&call->in, FC_PART_BYTES_MAX);
    enum fc_err err = fc_call_ready(call);
    if (err != FC_OK)
        return err;
    if (fc_stream_part_parse(bytes, &part) != FC_OK ||
        fc_record_parse(part.head, &record) != FC_OK || record.type != FC_RECORD_HEAD ||
        fc_head_parse(&record, &head) != FC_OK || !fc_hash_eq(&head.participant, &participant) ||
        fc_hash_is_zero(&upload_id)) {
        fc_call_say(call, "the body is not a part of this upload");
        return FC_E_FORMAT;
    }

    struct submission submission = submission_of(call, &upload_id, &record, &head);
    struct fc_delta_intake intake;
    uint64_t received = 0;
    err = judge(&submission, &record, &head, &intake);
    if (err == FC_OK && !fc_delta_intake_is_signed(&intake, &record))
        err = FC_E_SIGNATURE;
    if (err == FC_OK)
        err = take_part(&submission, &part, &received);
    /* The feed may have come from a peer meanwhile. */
    const fc_version stored = feed_of(&submission).version;
    if ((err == FC_E_KNOWN || err == FC_E_STALE) && stored >= head.version)
        err = FC_OK;
    fc_pack_array(&call->body, 2);
    fc_pack_uint(&call->body, stored);
    fc_pack_uint(&call->body, received);
    return err;
}
