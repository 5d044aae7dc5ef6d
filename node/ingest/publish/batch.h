/* A command's changes on their way into deltas: keys read, reviewed as one plan
 * (node/control/change/plan.h), split where a delta is full. */
#ifndef FC_NODE_INGEST_PUBLISH_BATCH_H
#define FC_NODE_INGEST_PUBLISH_BATCH_H

#include "node/formats/restricted/offer.h"
#include "node/ingest/publish/publisher.h"
#include "store/model/description/document.h"

enum {
    FC_BATCH_DELTA_BYTES = 6 * 1024 * 1024
}; /* of documents, some 2 MB compressed: a delta still
      travels as one push */

struct fc_batch;

/* What became of everything that was added. */
struct fc_batch_counts {
    uint64_t published; /* new or changed */
    uint64_t unchanged;
    uint64_t failed; /* held ones too */
    uint64_t fresh, changed, moved; /* stored documents, by their effects */
    uint64_t without_document;      /* stored deletions and statuses */
};

static inline void fc_batch_count_effects(struct fc_batch_counts *counts, unsigned effects)
{
    counts->fresh += (effects & FC_CHANGE_NEW) != 0;
    counts->changed += (effects & FC_CHANGE_EDITS) != 0;
    counts->moved += (effects & FC_CHANGE_MOVES) != 0;
}

/* `send` signs a full batch and hands it on; `fault` is told of each document that did not go
 * through. */
struct fc_batch_config {
    uint32_t ops_max;
    bool ahead; /* a thread of its own sends while more is added: until fc_batch_wait or the flush
                   the publisher, and what `send` uses, is nobody else's */
    struct fc_publisher *publisher; /* where `send` and `explain` are NULL */
    void *ctx;
    enum fc_err (*send)(void *ctx, const struct fc_op *ops, uint32_t op_count,
                        const struct fc_content *contents, uint32_t content_count,
                        uint32_t *changed);
    const char *(*explain)(void *ctx, enum fc_err err); /* why `send` failed, in words */
    void (*fault)(void *ctx, const char *place, const char *text);
    fc_plan_finding_visit *hold; /* is told of holds instead of `fault`; may be NULL */
    /* Its `input`, `input_findings` and `lacks`. The publisher supplies the rest. */
    struct fc_plan_options review;
    bool is_dry_run; /* all is reviewed and counted, and nothing sent */
};
enum fc_err fc_batch_create(const struct fc_batch_config *config,
                            struct fc_batch **batch);
void fc_batch_destroy(struct fc_batch *batch); /* NULL is fine */
/* Adds one document; a bad one is a fault and FC_OK. What ends the run is returned: FC_E_NOMEM, or
 * an error of `send` that is not the documents' fault. */
enum fc_err fc_batch_add(struct fc_batch *batch, const char *place,
                         struct fc_span bytes);
/* The same with the key, media type and status of `as`, if not NULL. */
enum fc_err fc_batch_add_as(struct fc_batch *batch, const char *place,
                            struct fc_span bytes, const struct fc_restricted_offer *as);
/* The same of one that was read already. */
enum fc_err fc_batch_add_read(struct fc_batch *batch, const char *place,
                              struct fc_span bytes, const struct fc_document *document);
/* The same if the caller knows that the feed lacks the key in the publisher's audience. */
enum fc_err fc_batch_add_absent(struct fc_batch *batch, const char *place, struct fc_span bytes,
                                const struct fc_document *document);
/* Deletes an entry, or sets its status if `status` is not 0. A key that was added is ignored. Add
 * deletions before documents, because they may have to wait for each other. */
enum fc_err fc_batch_add_key(struct fc_batch *batch, const char *key, enum fc_status status);
/* Adds a copy of another feed's entry, with its key, media type and status. The document is not
 * examined, and its place is its key. The caller adds each key once. */
enum fc_err fc_batch_add_unread(struct fc_batch *batch, const struct fc_entry *entry,
                                struct fc_span bytes);
/* Until what is being sent has arrived, and its faults are told; errors as of fc_batch_add. What
 * was added since stays. */
enum fc_err fc_batch_wait(struct fc_batch *batch);
/* For a caller that adds to the plan itself. It lives as long as the batch. */
struct fc_plan *fc_batch_plan(const struct fc_batch *batch);
/* Reviews what was added, asks the user, and tells the holds. Nothing may be added afterwards. The
 * flush does this if the caller has not. */
enum fc_err fc_batch_review(struct fc_batch *batch);
/* Visits the deletions that were stored, or would be in a dry run. An error of `each` is returned. */
enum fc_err fc_batch_each_deleted(const struct fc_batch *batch, fc_change_visit *each, void *ctx);
/* Sends what is left and not held. Call it once. */
enum fc_err fc_batch_flush(struct fc_batch *batch);
/* Flushes, unless `err` has ended the reading. After any error, each document that was added and
 * not stored is a fault that begins with FC_FAULT_NOT_STORED. Returns the first error. */
enum fc_err fc_batch_end(struct fc_batch *batch, enum fc_err err);
struct fc_batch_counts fc_batch_counts(const struct fc_batch *batch);
/* A fault that was found elsewhere counts, too. */
void fc_batch_fault(struct fc_batch *batch, const char *place, const char *text);

/* File position of an error in a document. */

/* A document may start in the middle of its file. `place` and the result are "FILE", "FILE:LINE" or
 * "FILE:LINE:COLUMN". Free the result. NULL: out of memory. */
char *fc_error_position(const char *place, const struct fc_error *fault);

#endif
