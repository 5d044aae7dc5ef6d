/* A summary of the decisions that wait for governors, and of the destinations to which this node
 * forwards them. The running node keeps it in HOME/forwarding/summary.json for `fedcat status` and
 * /metrics. */
#ifndef FC_NODE_STATE_PENDING_SUMMARY_H
#define FC_NODE_STATE_PENDING_SUMMARY_H

#include "node/state/config/config.h"
#include "node/state/pending/outbox.h"
#include "store/util/json/json.h"

enum { FC_PENDING_ERROR_BYTES = 256 };

struct fc_pending_summary {
    /* How many decisions are pending, and since when the oldest has been (0 if there is none). */
    uint64_t decisions, oldest_ms;
    /* How many of the decisions are renewals that nobody has applied for. */
    uint64_t renewals;
    /* The two extra elements are for the webhook, and for the node at which the operator
     * applied. */
    struct fc_pending_destination {
        char name[FC_OUTBOX_URL_BYTES]; /* a node's URL, or "webhook", whose URL may be secret */
        uint64_t undelivered;           /* how many items it has yet to receive */
        char error[FC_PENDING_ERROR_BYTES]; /* empty unless it fails or refuses something */
    } destinations[FC_FORWARD_TO_MAX + 2];
    uint32_t destination_count;
};

/* Reads a missing or damaged file as an empty summary. Returns an error unless it is intact or
 * missing. */
enum fc_err fc_pending_summary_read(const struct fc_home *home, struct fc_pending_summary *out);
enum fc_err fc_pending_summary_write(const struct fc_home *home,
                                     const struct fc_pending_summary *summary);

/* Counts the destinations that have an error. */
uint32_t fc_pending_summary_failing(const struct fc_pending_summary *summary);

/* Appends the metrics in the Prometheus text format. */
void fc_pending_summary_metrics(const struct fc_home *home, struct fc_buf *out);

#endif
