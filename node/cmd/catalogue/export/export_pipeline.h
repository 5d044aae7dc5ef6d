/* Export pipeline: converts documents in parallel and outputs them in input order. Work that
 * depends on earlier documents runs sequentially, between the two parallel stages. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_PIPELINE_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_PIPELINE_H

#include "node/control/rpc/message.h"

struct fc_export_document {
    struct fc_message_entry entry;
    struct fc_span content;
};

/* The callbacks of a pipeline ("line" for short). Each document passes through `make`, optionally
 * `settle` and `write`, and then `give` and `forget`. `made` is what `make` returned for it. */
struct fc_export_line_plan {
    void *ctx;
    /* Converts a document on any thread, without side effects. Returns NULL if out of memory. */
    void *(*make)(void *ctx, const struct fc_export_document *document);
    /* Outputs the result. Runs on the caller's thread, in input order. */
    enum fc_err (*give)(void *ctx, const struct fc_export_document *document, void *made);
    void (*forget)(void *made); /* frees each result of `make`, whether output or not */
    /* Optional sequential stage, followed by `write`, which runs on any thread. */
    enum fc_err (*settle)(void *ctx, const struct fc_export_document *document, void *made);
    void (*write)(void *ctx, const struct fc_export_document *document, void *made);
};

struct fc_export_line;

/* Copies `plan`. The caller destroys the pipeline. */
FC_MUST_USE enum fc_err fc_export_line_create(const struct fc_export_line_plan *plan,
                                              struct fc_export_line **pipeline);
void fc_export_line_destroy(struct fc_export_line *pipeline); /* accepts NULL */

/* Queues a copy of the document. Returns FC_E_NOMEM or a callback's error, which may concern an
 * earlier document. */
FC_MUST_USE enum fc_err fc_export_line_add(struct fc_export_line *pipeline,
                                           const struct fc_message_entry *entry,
                                           struct fc_span content);

/* Waits until every added document has been output. */
FC_MUST_USE enum fc_err fc_export_line_flush(struct fc_export_line *pipeline);

#endif
