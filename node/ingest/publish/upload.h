/* Publication of spooled documents, one delta at a time. A rejected delta is split, so that only
 * the invalid documents fail. */
#ifndef FC_NODE_INGEST_PUBLISH_UPLOAD_H
#define FC_NODE_INGEST_PUBLISH_UPLOAD_H

#include <stddef.h>
#include <stdint.h>

#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/spool.h"

/* A shipment holds the buffers for sending one spool after another. */
struct fc_shipment;

/* `config` is borrowed. */
enum fc_err fc_shipment_create(const struct fc_batch_config *config, struct fc_shipment **shipment);
void fc_shipment_destroy(struct fc_shipment *shipment); /* NULL is fine */

/* Callback for the documents that failed. */
struct fc_shipment_faults {
    void *ctx;
    /* `place` says where the document was read, and `text` why it failed. */
    void (*tell)(void *ctx, const char *place, const char *text);
    /* The document was not stored, because an error stopped the sending. */
    void (*abandon)(void *ctx, const char *place);
};

/* Sends all documents of a sorted spool. An error that the documents did not cause is returned,
 * and the rest are abandoned. The node may add entries of its own to a delta, so `published` can
 * exceed the number of documents. */
enum fc_err fc_shipment_send(struct fc_shipment *shipment, struct fc_spool *spool,
                             const struct fc_shipment_faults *faults,
                             struct fc_batch_counts *counts);

#endif
