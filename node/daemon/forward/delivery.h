/* Delivery: a batch of HTTP requests to one destination, which is another node or the operator's
 * webhook. A request to a node carries one work item, such as an application or a record for
 * governors to sign.
 *
 * Each delivery runs on a thread of its own, so that a slow destination delays neither the event
 * loop nor the other destinations. */
#ifndef FC_NODE_DAEMON_FORWARD_DELIVERY_H
#define FC_NODE_DAEMON_FORWARD_DELIVERY_H

#include <stdatomic.h>

#include "node/os/call_queue.h"
#include "node/state/pending/summary.h"
#include "store/util/crypto.h"

enum { FC_DELIVERY_REQUESTS = 64 };

enum fc_delivery_result {
    FC_DELIVERY_UNSENT, /* the destination failed at or before this request */
    FC_DELIVERY_ACCEPTED,
    FC_DELIVERY_REFUSED, /* the node works, but does not take this item now */
};

/* A zeroed delivery is empty and idle. */
struct fc_delivery {
    struct fc_background_call call;
    const atomic_bool *stop; /* borrowed; setting it cancels the delivery */
    /* Whether the destination is the webhook. In that case only the first request is sent, and its
     * body is a notice about all the items. Error messages then never quote the URL or the
     * response. */
    bool webhook;
    struct fc_delivery_request {
        struct fc_hash version; /* identifies the work item, and changes when the item does */
        char *url;              /* owned */
        /* `contact` holds an applicant's contact details for the header FC_CONTACT_HEADER, or is
         * empty. */
        struct fc_buf body, contact;
        bool finished; /* the record has all its signatures */
        enum fc_delivery_result result;
    } requests[FC_DELIVERY_REQUESTS];
    uint32_t count;
    /* Why the destination failed, and why it last refused an item; each is empty if it did not. */
    char failure[FC_PENDING_ERROR_BYTES], refusal[FC_PENDING_ERROR_BYTES];
};

/* Starts sending the requests. Do not read the results until `call` is done. */
void fc_delivery_start(struct fc_delivery *delivery);

/* Waits for the thread and empties the batch. */
void fc_delivery_finish(struct fc_delivery *delivery);

#endif
