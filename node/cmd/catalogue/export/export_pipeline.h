/* Converts documents on several threads, and outputs them in their original order. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_PIPELINE_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_PIPELINE_H

#include "node/control/rpc/message.h"

struct fc_export_document {
    struct fc_message_entry entry;
    struct fc_span content;
};

/* The callbacks of a pipeline, which the names here shorten to "line". Each document passes through
 * them in this order:
 * 1. `make` converts it, on any thread.
 * 2. `settle` does the work that depends on earlier documents, on the caller's thread.
 * 3. `write` completes the result, on any thread.
 * 4. `give` outputs the result, on the caller's thread.
 * 5. `forget` frees the result.
 *
 * The parameter `made` is the result that `make` returned for the document. */
struct fc_export_line_plan {
    void *ctx;
    /* Converts a document on any thread, without side effects. Returns NULL if out of memory. */
    void *(*make)(void *ctx, const struct fc_export_document *document);
    /* Outputs the result. Runs on the caller's thread, in input order. */
    enum fc_err (*give)(void *ctx, const struct fc_export_document *document, void *made);
    void (*forget)(void *made); /* frees each result of `make`, whether output or not */
    /* `settle` is called in input order. If it is NULL, `write` is skipped too. */
    enum fc_err (*settle)(void *ctx, const struct fc_export_document *document, void *made);
    void (*write)(void *ctx, const struct fc_export_document *document, void *made);
};

struct fc_export_line;

/* Copies `plan`. The caller destroys the pipeline. */
enum fc_err fc_export_line_create(const struct fc_export_line_plan *plan,
                                  struct fc_export_line **pipeline);
void fc_export_line_destroy(struct fc_export_line *pipeline); /* accepts NULL */

/* Queues a copy of the document. Returns FC_E_NOMEM or a callback's error, which may concern an
 * earlier document. */
enum fc_err fc_export_line_add(struct fc_export_line *pipeline,
                               const struct fc_message_entry *entry, struct fc_span content);

/* Waits until every added document has been output. */
enum fc_err fc_export_line_flush(struct fc_export_line *pipeline);

#endif
