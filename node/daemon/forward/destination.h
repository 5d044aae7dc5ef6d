/* A destination of pending work: what it has received, and when to try again. The state is kept in
 * HOME/forwarding/destinations, so a restart neither repeats deliveries nor resets the back-off. */
#ifndef FC_NODE_DAEMON_FORWARD_DESTINATION_H
#define FC_NODE_DAEMON_FORWARD_DESTINATION_H

#include "node/daemon/forward/delivery.h"
#include "node/state/config/log.h"
#include "node/state/pending/work.h"

enum fc_destination_role {
    FC_DESTINATION_GOVERNOR, /* receives all work */
    FC_DESTINATION_SPONSOR,  /* receives finished records (fc_outbox_sponsor) */
    FC_DESTINATION_WEBHOOK,  /* is notified of pending decisions */
};

/* Exponential back-off: the failures in a row, and the wall-clock time of the next attempt. */
struct fc_retry {
    uint64_t failures, at_ms;
};

struct fc_destination {
    enum fc_destination_role role;
    char *url;
    struct fc_hash name; /* of its file */
    struct fc_retry retry;
    char failure[FC_PENDING_ERROR_BYTES], refusal[FC_PENDING_ERROR_BYTES];
    /* The work items that the destination has accepted or refused. */
    struct fc_destination_item {
        struct fc_hash version;
        struct fc_retry retry; /* no failures means that it was accepted */
    } *items;
    size_t item_count;
    uint64_t recoveries;         /* in the federation when the items were delivered */
    struct fc_delivery delivery; /* in progress unless it is empty */
    atomic_bool stop;
    bool unsaved;
};

/* Restores the saved state, if any. Returns NULL when out of memory. */
struct fc_destination *fc_destination_create(const struct fc_home *home,
                                             enum fc_destination_role role, const char *url);

/* Cancels a delivery in progress. */
void fc_destination_destroy(struct fc_destination *destination);
FC_MUST_USE enum fc_err fc_destination_save(struct fc_destination *destination,
                                            const struct fc_home *home);

/* Applies the results of a delivery that has ended, and forgets items that are no longer
 * pending. */
void fc_destination_update(struct fc_destination *destination, const struct fc_work *work,
                           const struct fc_log *log, uint64_t now_ms);

/* Forgets what a governor's node has received if the federation's number of recoveries has changed.
 * Replacing a dead machine takes a recovery, and its successor starts with empty queues. */
void fc_destination_reset_after_recovery(struct fc_destination *destination, uint64_t recoveries);

/* Whether the item is meant for this destination and has not been delivered. */
bool fc_destination_needs(const struct fc_destination *destination,
                          const struct fc_work_item *item);

/* Whether the item is undelivered and no back-off forbids sending it now. */
bool fc_destination_is_due(const struct fc_destination *destination,
                           const struct fc_work_item *item, uint64_t now_ms);
void fc_destination_summarise(const struct fc_destination *destination, const struct fc_work *work,
                              struct fc_pending_destination *out);

#endif
