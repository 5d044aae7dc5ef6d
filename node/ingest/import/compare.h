/* Batched comparison of incoming documents with the feed's current entries. The node is queried for
 * many keys at once, and documents are passed on in their original order. */
#ifndef FC_NODE_INGEST_IMPORT_COMPARE_H
#define FC_NODE_INGEST_IMPORT_COMPARE_H

#include "node/ingest/import/harvest_keys.h"
#include "node/ingest/publish/publisher.h"

struct fc_compared { /* strings are borrowed for the call */
    const char *key;
    struct fc_span document;
    /* The caller's own data, as given to fc_compare_add. The callback must free it. */
    void *attachment;
    enum fc_err lookup_err; /* FC_OK, or FC_E_MISSING or FC_E_WITHHELD if the key has no content */
    bool same;              /* the stored bytes are identical */
};

struct fc_compare_plan {
    struct fc_publisher *publisher;
    const struct fc_harvest_keys *feed_keys; /* all keys in the feed, sorted; NULL: unknown */
    void *ctx;
    /* Called before each query to the node, to wait until nothing else uses the connection. May be
     * NULL. */
    enum fc_err (*before_lookup)(void *ctx);
    /* Receives each document with the result of its comparison. */
    enum fc_err (*each)(void *ctx, const struct fc_compared *compared);
    /* Frees the attachments of dropped items. May be NULL. */
    void (*free_attachment)(void *attachment);
};

struct fc_feed_comparison;
enum fc_err fc_compare_create(const struct fc_compare_plan *plan,
                              struct fc_feed_comparison **compare);
void fc_compare_destroy(struct fc_feed_comparison *compare); /* NULL is fine */

/* Queues a document, and processes the batch if it is full. Copies the strings and takes ownership
 * of `attachment`, even on error. Returns FC_E_NOMEM, or an error from the node or from `each`,
 * which may concern an earlier document. */
enum fc_err fc_compare_add(struct fc_feed_comparison *compare, const char *key,
                           struct fc_span document, void *attachment);

/* Processes all pending documents. */
enum fc_err fc_compare_flush(struct fc_feed_comparison *compare);

#endif
