/* A large dataset's parts arrive before its main entry. If that entry is then held for its price,
 * its old parts must stay too. So the changed parts of a dataset with a price wait here. */
#ifndef FC_NODE_INGEST_IMPORT_WAITING_PARTS_H
#define FC_NODE_INGEST_IMPORT_WAITING_PARTS_H

#include "node/ingest/import/compare.h"

/* Initialise it with zeros. */
struct fc_waiting_parts {
    struct fc_hash dataset; /* the key of the dataset whose parts arrive */
    bool may_be_held;       /* that dataset */
    struct fc_buf parts;
};

/* Copies a changed part and sets `*waits`, if its dataset may be held. The connection to the node
 * must be idle. Returns FC_E_NOMEM or the node's errors. */
enum fc_err fc_waiting_parts_add(struct fc_waiting_parts *waiting,
                                 const struct fc_publisher *publisher,
                                 const struct fc_compared *part, bool *waits);

/* Passes the waiting parts to `each` until it fails, and forgets them. */
enum fc_err fc_waiting_parts_release(struct fc_waiting_parts *waiting, void *ctx,
                                     enum fc_err (*each)(void *ctx,
                                                         const struct fc_compared *part));

/* Forgets the waiting parts, and frees their memory. */
void fc_waiting_parts_drop(struct fc_waiting_parts *waiting);

#endif
