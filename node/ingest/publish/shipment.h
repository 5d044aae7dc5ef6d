/* The documents of a spool on their way into a feed, delta by delta. What cannot go together goes
 * apart: a bad one stays behind alone. */
#ifndef FC_NODE_INGEST_PUBLISH_SHIPMENT_H
#define FC_NODE_INGEST_PUBLISH_SHIPMENT_H

#include "node/ingest/publish/batch.h"
#include "node/ingest/publish/spool.h"

struct fc_shipment;
/* `config` is borrowed. */
FC_MUST_USE enum fc_err fc_shipment_create(const struct fc_batch_config *config,
                                           struct fc_shipment **shipment);
void fc_shipment_destroy(struct fc_shipment *shipment); /* NULL is fine */

/* Who is told of the documents that did not go through. */
struct fc_shipment_faults {
    void *ctx;
    void (*tell)(void *ctx, const char *place, const char *text);
};
struct fc_shipment_outcome {
    struct fc_batch_counts counts; /* of entries: a delta may hold more than was given */
    uint64_t settled;              /* documents of which it is known */
};
/* Sends all of a spool that was put in order. An error that is not the documents' ends it, and is
 * returned. */
FC_MUST_USE enum fc_err fc_shipment_send(struct fc_shipment *shipment, struct fc_spool *spool,
                                         const struct fc_shipment_faults *faults,
                                         struct fc_shipment_outcome *outcome);

#endif
