/* A destination is another node, or the webhook, to which this node forwards pending work:
 * applications, and records that governors sign (node/state/pending/work.h). It remembers which
 * items were delivered, and when to try again.
 *
 * The state is kept in HOME/forwarding/destinations, so a restart neither repeats deliveries nor
 * resets the back-off. */
#ifndef FC_NODE_DAEMON_FORWARD_DESTINATION_H
#define FC_NODE_DAEMON_FORWARD_DESTINATION_H

#include "node/daemon/forward/delivery.h"
#include "node/state/config/log.h"
#include "node/state/pending/work.h"

enum fc_destination_role {
    FC_DESTINATION_GOVERNOR, /* receives all work */
    /* The member through which this node joined. It receives only fully signed records. */
    FC_DESTINATION_SPONSOR,
    FC_DESTINATION_WEBHOOK, /* is notified of pending decisions */
};

/* Exponential back-off: the failures in a row, and the wall-clock time of the next attempt. */
struct fc_retry {
    uint64_t failures, at_ms;
};

struct fc_destination {
    enum fc_destination_role role;
    char *url;
    struct fc_hash name;   /* of its file */
    struct fc_retry retry; /* the back-off of the destination as a whole */
    /* Why the last delivery failed, and why an item was last refused. Either may be empty. */
    char failure[FC_PENDING_ERROR_BYTES], refusal[FC_PENDING_ERROR_BYTES];
    /* The work items that the destination has accepted or refused. */
    struct fc_destination_item {
        struct fc_hash version; /* identifies the work item, and changes when the item does */
        struct fc_retry retry;  /* no failures means that it was accepted */
    } *items;
    size_t item_count;
    /* the federation's number of key recoveries when the items were delivered */
    uint64_t recoveries;
    struct fc_delivery delivery; /* in progress unless it is empty */
    atomic_bool stop;            /* cancels the delivery */
    bool unsaved;                /* the state has changed since it was saved */
};

/* Restores the saved state, if any. Returns NULL when out of memory. */
struct fc_destination *fc_destination_create(const struct fc_home *home,
                                             enum fc_destination_role role, const char *url);

/* Cancels a delivery in progress. */
void fc_destination_destroy(struct fc_destination *destination);
/* Writes the state to its file, if it has changed. */
enum fc_err fc_destination_save(struct fc_destination *destination, const struct fc_home *home);

/* Applies the results of a delivery that has ended, and forgets items that are no longer
 * pending. */
void fc_destination_update(struct fc_destination *destination, const struct fc_work *work,
                           const struct fc_log *log, uint64_t now_ms);

/* Makes a governor's node receive all items again if `recoveries`, the federation's number of key
 * recoveries, has changed. A recovery may mean that the governor's machine was replaced, and a new
 * machine starts with empty queues. */
void fc_destination_reset_after_recovery(struct fc_destination *destination, uint64_t recoveries);

/* Whether the item is meant for this destination and has not been delivered. */
bool fc_destination_needs(const struct fc_destination *destination,
                          const struct fc_work_item *item);

/* Whether the item is undelivered and no back-off forbids sending it now. */
bool fc_destination_is_due(const struct fc_destination *destination,
                           const struct fc_work_item *item, uint64_t now_ms);
/* Fills in the zeroed `out` with the destination's name, the number of undelivered items and the
 * error that holds them up. */
void fc_destination_summarise(const struct fc_destination *destination, const struct fc_work *work,
                              struct fc_pending_destination *out);

#endif
