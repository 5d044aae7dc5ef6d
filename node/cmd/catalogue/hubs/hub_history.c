/* Reads the versions that this home has signed, and puts them into the forms that hubs take. */
#include <stdlib.h>

#include "node/cmd/catalogue/hubs/internal.h"
#include "node/control/cli/bundle.h"
#include "node/control/uploads/version_stream.h"

static enum fc_err add_version(void *ctx, struct fc_span head_record, struct fc_span ops)
{
    struct fc_kept_versions *versions = ctx;
    struct fc_record record;
    struct fc_head head;
    if (versions->count == FC_HEADS_KEPT)
        return FC_E_AGAIN; /* stops the iteration, and counts as success */
    if (fc_record_parse(head_record, &record) != FC_OK || fc_head_parse(&record, &head) != FC_OK)
        return FC_E_CORRUPT;
    struct fc_kept_version *kept = &versions->list[versions->count++];
    *kept = (struct fc_kept_version){head.version, record.hash, head.previous};
    if (!ops.data)
        return FC_OK;
    return fc_delta_write(head_record, ops, &kept->delta);
}

enum fc_exit fc_kept_versions_read(struct fc_submission *submission, struct fc_kept_versions *out)
{
    out->count = 0;
    const enum fc_err err =
        fc_replica_history(submission->replica, &submission->participant, 0, add_version, out);
    if (err == FC_OK || err == FC_E_AGAIN || err == FC_E_MISSING)
        return FC_EXIT_OK;
    return fc_cli_fail(submission->cli, err, "cannot read the feed's history");
}

void fc_kept_versions_finish(struct fc_kept_versions *versions)
{
    for (uint32_t i = 0; i < versions->count; i++)
        fc_buf_finish(&versions->list[i].delta);
}

struct documents {
    struct fc_content *contents;
    struct fc_buf *frames; /* one for each content, which points into it */
    uint32_t count;
};

/* Adds the put's document, unless a later version has replaced or deleted it, or a takedown has.
 * FC_E_MISSING: it is damaged or missing. */
static enum fc_err add_document(struct fc_submission *submission, const struct fc_op *put,
                                struct documents *documents)
{
    struct fc_buf hold = {};
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(submission->replica, &submission->participant,
                                       &put->key_hash, &hold, &entry);
    const bool is_current = err == FC_OK && fc_hash_eq(&entry.commitment, &put->commitment);
    fc_buf_finish(&hold);
    if (!is_current)
        return err == FC_E_MISSING ? FC_OK : err;
    err = fc_replica_content_frame(submission->replica, &submission->participant, &put->key_hash,
                                   &documents->frames[documents->count],
                                   &documents->contents[documents->count]);
    if (err == FC_OK)
        documents->count++;
    return err == FC_E_WITHHELD ? FC_OK : err;
}

static enum fc_err write_form(struct fc_submission *submission, struct fc_span delta,
                              const struct documents *documents, enum fc_version_form form,
                              struct fc_buf *out)
{
    if (form == FC_AS_BUNDLE)
        return fc_bundle_write(&(struct fc_bundle){.is_signed = true,
                                                   .delta = delta,
                                                   .contents = documents->contents,
                                                   .content_count = documents->count},
                               out);
    struct fc_codec *codec;
    const enum fc_err err = fc_replica_codec(submission->replica, &codec);
    if (err != FC_OK)
        return err;
    return fc_stream_write(codec, delta, documents->contents, documents->count, out);
}

enum fc_exit fc_kept_version_write(struct fc_submission *submission,
                                   const struct fc_kept_version *version, enum fc_version_form form,
                                   struct fc_buf *out)
{
    struct fc_delta delta = {};
    struct fc_op op = {};
    enum fc_err err = fc_delta_parse(fc_buf_span(&version->delta), &delta);
    /* The extra element avoids calloc(0), which may return NULL. */
    const size_t capacity = (size_t)delta.list.count + 1;
    struct documents documents = {calloc(capacity, sizeof *documents.contents),
                                  calloc(capacity, sizeof *documents.frames), 0};
    if (!documents.contents || !documents.frames)
        err = FC_E_NOMEM;
    while (err == FC_OK && fc_ops_next(&delta.list, &op))
        if (op.kind == FC_OP_PUT)
            err = add_document(submission, &op, &documents);
    const bool is_damaged = op.key.len > 0 && (err == FC_E_MISSING || err == FC_E_CORRUPT);
    fc_buf_clear(out);
    if (err == FC_OK)
        err = write_form(submission, fc_buf_span(&version->delta), &documents, form, out);
    for (size_t i = 0; documents.frames && i < capacity; i++)
        fc_buf_finish(&documents.frames[i]);
    free(documents.frames);
    free(documents.contents);

    if (is_damaged) {
        fc_cli_warn(submission->cli,
                    "the document of %.*s is damaged in this home, so its version was not sent. "
                    "Run fedcat verify --repair, publish that entry again, and repeat this command",
                    (int)op.key.len, (const char *)op.key.data);
        return FC_EXIT_FAILED;
    }
    return err == FC_OK ? FC_EXIT_OK
                        : fc_cli_fail(submission->cli, err, "cannot read a version to send");
}
