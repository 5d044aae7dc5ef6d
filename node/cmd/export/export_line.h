/* Documents on their way out: each is worked on by any of the cores before it is its turn, and they
 * go out in the order in which they came. Where what becomes of one hangs on those before it, that
 * is settled in between, in the same order. */
#ifndef FC_NODE_CMD_EXPORT_EXPORT_LINE_H
#define FC_NODE_CMD_EXPORT_EXPORT_LINE_H

#include "node/control/rpc/message.h"

struct fc_export_document {
    struct fc_message_entry entry;
    struct fc_span content;
};
struct fc_export_line_plan {
    void *ctx;
    /* What it comes to; changes nothing but that. NULL: out of memory. */
    void *(*make)(void *ctx, const struct fc_export_document *document);
    enum fc_err (*give)(void *ctx, const struct fc_export_document *document, void *made);
    void (*forget)(void *made); /* of each that was made, given or not */
    /* NULL, or what is settled in order before `write`, which any thread does. */
    enum fc_err (*settle)(void *ctx, const struct fc_export_document *document, void *made);
    void (*write)(void *ctx, const struct fc_export_document *document, void *made);
};
struct fc_export_line;
FC_MUST_USE enum fc_err fc_export_line_create(const struct fc_export_line_plan *plan,
                                              struct fc_export_line **line);
void fc_export_line_destroy(struct fc_export_line *line); /* NULL is fine */
/* Copies the texts. FC_E_NOMEM, and errors of `give`, perhaps for one that came before. */
FC_MUST_USE enum fc_err fc_export_line_add(struct fc_export_line *line,
                                           const struct fc_message_entry *entry,
                                           struct fc_span content);
/* All that were added are out. */
FC_MUST_USE enum fc_err fc_export_line_flush(struct fc_export_line *line);

#endif
