/* Warnings about the limits that a run reached, and about a run that measured nothing. */
#include <inttypes.h>
#include <string.h>

#include "sim/run/priv.h"

/* The warning is `before`, the limit's value, and `after`. */
static const struct {
    const char *code, *before, *after;
} limits[] = {
    {"plumtree-link-limit", "Plumtree uses at most",
     "links of a node, and a node has more: light nodes get no deltas over the others, full nodes "
     "get them late; use another federation.spread, or fewer links per node"},
    {"plumtree-tree-limit", "Plumtree's table of at most",
     "trees had no place for a feed, and another feed lost its tree"},
    {"plumtree-backlog-limit", "Plumtree tracks at most",
     "feeds with pending announcements or requests, and dropped older ones"},
    {"plumtree-graft-limit", "Plumtree asks at most",
     "times for an announced delta, and gave up: light nodes lose it, full nodes get it late"},
    {"mesh-limit", "with view: all, a node dials at most",
     "others, so the overlay is not a full mesh"},
    {"dial-only-limit", "a reachable node serves at most",
     "dial-only nodes, and refused or dropped others; add reachable nodes"},
    {"hubs-full", "the hubs are full: a dial-only node was left with",
     "of the two links that it needs; add reachable nodes"},
    {"relay-rate-limit", "a node forwards at most",
     "deltas per second of one feed after a burst; the others arrive late, by catch-up"},
    {"message-rate-limit", "a node accepts at most",
     "messages per second from one peer after a burst, and dropped the others"},
    {"byte-rate-limit", "a node accepts at most",
     "bytes per second from one peer after a burst, and dropped messages"},
    {"request-rate-limit", "a node answers at most",
     "comparisons and fetches per second of one peer after a burst, and closed the link"},
    {"served-limit", "a node serves at most",
     "feeds to one peer at once, and dropped further requests"},
    {"outbox-limit", "a node keeps at most",
     "messages (or 16 MiB) for a blocked link, and closed the link"},
    {"pending-limit", "a node keeps at most",
     "records (or 8 MiB) of a peer that it cannot apply yet, and fetches the others again"},
    {"push-limit", "a node pushes at most",
     "bytes in one step; the other deltas arrive late, by catch-up"},
};

/* Called by a node that has reached the limit with this code. `value` is the limit. */
void fc_run_limit(void *ctx, const char *code, uint64_t value)
{
    struct fc_run *run = ctx;
    for (size_t i = 0; i < sizeof limits / sizeof limits[0]; i++) {
        if (strcmp(limits[i].code, code) != 0)
            continue;
        fc_warn(&run->warnings, code, 1, "%s %" PRIu64 " %s", limits[i].before, value,
                limits[i].after);
        return;
    }
    fc_warn(&run->warnings, code, 1, "a protocol module reached its limit of %" PRIu64, value);
}

void fc_run_network_limits(struct fc_run *run)
{
    struct fc_network_stats stats;
    fc_network_get_stats(fc_fleet_network(&run->fleet), &stats);
    fc_warn(&run->warnings, "queue-limit", stats.blocked,
            "a link reached the limit of %u messages in flight (links.queue), so messages were %s",
            run->scenario->links.queue_max, run->fleet.light ? "dropped" : "held back");
    fc_warn(&run->warnings, "retransmission-limit", stats.given_up,
            "a message was still lost after the limit of %d retransmissions, so its connection "
            "was reset",
            FC_NETWORK_RESENDS_MAX);
}

/* Explains why a run measured no deliveries, unless it failed or was stopped early. */
void fc_run_warn_if_idle(struct fc_run *run, const struct fc_summary *summary)
{
    const char *why = nullptr;
    if (run->failure[0] != 0 || fc_run_now_us(run) < run->scenario->run_us)
        return;
    if (run->scenario->workload_count == 0)
        why = "the scenario has no workload; add one, such as 'workload: [{rate: 1/s}]'";
    else if (run->published == 0)
        why = "no delta was published; check the workload's rate and times, and that publishers "
              "are up";
    else if (summary->value[FC_MEASURE_DELTAS] == 0)
        why = "no honest node published a delta from measure.from on";
    /* A delivery ratio of 1 without any delivery means that none was expected. */
    else if (summary->value[FC_MEASURE_DELIVERIES] == 0 && summary->value[FC_MEASURE_DELIVERY] == 1)
        why = "no other node was there to receive the deltas";
    if (why)
        fc_warn(&run->warnings, "nothing-measured", 1, "no delivery or latency was measured: %s",
                why);
}
