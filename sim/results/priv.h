/* What recording keeps, for the files that record, reckon and write. */
#ifndef FC_SIM_RESULTS_PRIV_H
#define FC_SIM_RESULTS_PRIV_H

#include <stdio.h>

#include "sim/results/floor.h"
#include "sim/results/freshness.h"
#include "sim/results/histogram.h"
#include "sim/results/message_kinds.h"
#include "sim/results/periods.h"
#include "sim/results/recount.h"
#include "sim/results/recovery.h"
#include "sim/results/results.h"
#include "store/util/hash_map.h"
#include "store/util/os/output_file.h"

enum {
    FC_HOPS_UNKNOWN = 0xffff, /* came by catch-up, or from one whose hops are unknown */
    FC_HOPS_MAX = 0xfffe,
    FC_SAMPLES_MAX = 16, /* deltas kept beside the fastest and the slowest */
    FC_CHANGES_MAX = 1 << 22,
};
enum fc_result_state { FC_STATE_DOWN, FC_STATE_UP, FC_STATE_BEHIND };

struct fc_result_class {
    struct fc_class_summary summary;
    uint32_t index;
    uint32_t stores;           /* nodes whose store has a size */
    uint64_t reached, missing; /* pairs of a measured delta and a node of the class */
    struct fc_histogram latency;
    struct fc_message_kinds kinds;
};
struct fc_result_node {
    char *name;       /* NULL: by its number */
    const char *site; /* borrowed; NULL: none */
    char country[3];
    int32_t latitude_udeg, longitude_udeg;
    bool here; /* named, or up at some time: the numbers of others are those of feeds alone */
    bool up, known, dishonest, left;
    bool are_records_counted; /* by a recovery, since its last catch-up was completed */
    uint8_t state;
    uint32_t degree;
    uint32_t backlog;  /* deltas published before its first start */
    uint32_t catch_up; /* row of its current catch-up, from 1; 0: none */
    uint64_t up_since_us;
    uint64_t joined_us;          /* as fc_results_joined_us returns it */
    uint64_t start_number;       /* the place of its latest start among those of all nodes */
    uint64_t missing_counted_us; /* a recovery has counted what it lacks of the earlier deltas */
    uint64_t bytes_out[FC_TRAFFIC_COUNT], bytes_in[FC_TRAFFIC_COUNT];
    uint64_t delivered, duplicates;
    struct fc_result_class *class; /* or NULL */
    uint64_t up_bps, down_bps, verify_us;
    uint64_t store_bytes; /* at the end; 0: it is down, or a light node */
};

struct fc_result_arrival {
    uint32_t node, from;
    uint64_t after_us : 47; /* four years; no run is that long */
    uint64_t hops : 16;
    uint64_t timed : 1; /* the node was up all the while */
};
/* What is kept of a delta until it is everywhere. */
struct fc_result_flight {
    uint64_t *wanted, *have;            /* a bit for each node */
    uint64_t *pushed;                   /* the same: a payload came. NULL in a reopened delta */
    uint16_t *hops;                     /* NULL in a reopened delta */
    struct fc_result_arrival *arrivals; /* of wanted nodes, in the order of time */
    uint32_t arrival_cap;
};
struct fc_result_delta {
    uint32_t node, feed;
    uint64_t version, bytes, at_us, farthest_direct_us;
    uint64_t packed_bytes, fetched_bytes;
    uint32_t period;                 /* its index in `periods`, if it is measured */
    uint32_t older;                  /* published before it in this feed; FC_RESULTS_NONE */
    uint32_t open_older, open_newer; /* the same of those that are open */
    uint32_t open_index;             /* where it stands among all open ones */
    uint32_t wanted, reached, timed, arrivals;
    uint32_t newcomers;     /* among `reached`: nodes that first started after its publication */
    uint32_t since_startup; /* n: the nth delta after start-up on a tree built during it; or 0 */
    uint32_t hops_known, hops_max;
    uint64_t hops_sum, payloads, duplicates;
    uint64_t newcomer_payloads; /* among `payloads`: those that went to such newcomers */
    uint64_t p50_us, p95_us, p99_us, last_us; /* of timed arrivals, when it is closed */
    bool measured;
    bool preloaded; /* stands for what its feed held before the run */
    bool startup;  /* published before the overlay had formed, or since_startup is 1 */
    bool reopened; /* it was closed before, and has since been wanted by a newcomer */
    struct fc_result_flight flight; /* arrivals alone outlive it, where it was kept */
};

struct fc_result_interval {
    uint32_t up, behind, published;
    uint64_t missing_pairs; /* at its end: of deltas that are late and nodes that are up */
    uint64_t delivered, payloads, duplicates;
    uint64_t bytes[FC_TRAFFIC_COUNT];
};
struct fc_result_change {
    uint32_t interval, node;
    uint8_t state;
};
struct fc_result_fault {
    char what[32];
    uint32_t nodes;
    uint64_t at_us, end_us; /* end UINT64_MAX: goes on */
    uint64_t lifted_us;     /* the same, or earlier if another fault undid it */
    uint32_t recovery;      /* its index in `recoveries`; FC_RESULTS_NONE until it ends */
    uint32_t decisions,
        decisions_spread; /* records that it signed, and those that are everywhere */
    uint64_t decided_us;  /* when the last of those arrived */
};
struct fc_result_link {
    uint32_t a, b;
    uint64_t latency_us;
};

struct fc_result_catch_up {
    uint32_t node;
    uint32_t published;        /* deltas in the run when the node started */
    uint32_t missing, pending; /* how many of them it lacked then, and lacks now */
    uint64_t at_us, done_us;   /* done_us UINT64_MAX: not finished */
    uint64_t missing_bytes;    /* those deltas and `record_bytes` */
    uint64_t record_bytes;     /* the ledger records and other heads that it lacked */
    uint64_t received_bytes, sent_bytes; /* of sync traffic */
    bool first; /* the node's first start */
};
struct fc_result_overflows { /* how often each limit was exceeded */
    uint64_t hops, faults, changes, pairs;
};

struct fc_results {
    struct fc_results_config config;
    bool failed, finished;
    bool starting; /* start-up has not ended */
    bool steady;   /* a measured delta was published after start-up */
    uint64_t startup_us;
    struct fc_result_overflows overflows;
    struct fc_result_catch_up *catch_ups;
    uint32_t catch_up_count, catch_up_cap;
    const struct fc_eclipse_row *eclipse_rows; /* borrowed */
    uint32_t eclipse_count;
    struct fc_output_log events;
    int events_error; /* the first errno of writing them; 0: none */
    uint32_t words;   /* of a bitmap over nodes */
    struct fc_result_node *nodes;
    uint64_t *up_honest; /* bitmap: up and honest */
    uint32_t up_count, here_count;
    uint64_t start_count; /* how often any node has started */
    struct fc_result_delta *deltas;
    uint32_t delta_count, delta_cap;
    uint32_t *feed_newest, *feed_open; /* by feed */
    uint32_t *feed_host;               /* FC_RESULTS_NONE: the feed does not publish */
    struct fc_freshness freshness;
    uint32_t *open;                    /* deltas that some wanted node lacks */
    uint32_t open_count, open_cap;
    struct fc_histogram *to_each;
    struct fc_result_class *classes[FC_SUMMARY_CLASSES_MAX];
    uint32_t class_count;
    struct fc_result_interval *intervals;
    uint32_t interval_count, interval_cap, interval_now;
    struct fc_result_change *changes;
    uint32_t change_count, change_cap;
    uint64_t *scratch; /* bitmap */
    struct fc_result_fault *faults;
    uint32_t fault_count, fault_cap;
    struct fc_recoveries recoveries;
    struct fc_periods periods;
    struct fc_floor floor;
    struct fc_message_kinds kinds; /* of all nodes */
    struct fc_recount recount;
    struct fc_result_link *links;
    uint32_t link_count, link_cap;
    struct fc_hash_map pairs; /* sender and receiver -> number of payloads (uint64_t) */
    uint32_t fastest, slowest, samples[FC_SAMPLES_MAX];
    uint32_t sample_count, sample_stride, closed_count;
    uint64_t bytes_measured[FC_TRAFFIC_COUNT], control_measured, end_us;
};

static inline bool fc_bitmap_has(const uint64_t *bitmap, uint32_t index)
{
    return (bitmap[index / 64] >> (index % 64)) & 1;
}

/* Whether the node is up, honest and a member. */
static inline bool fc_results_is_running(const struct fc_results *results, uint32_t node)
{
    return fc_bitmap_has(results->up_honest, node);
}

/* Whether the node should get this open delta, and does not have it. */
static inline bool fc_results_lacks(const struct fc_result_delta *delta, uint32_t node)
{
    return fc_bitmap_has(delta->flight.wanted, node) && !fc_bitmap_has(delta->flight.have, node);
}

/* Whether a delta counts towards latencies, hops and redundancy. Those of start-up count only if
 * there are no others. */
static inline bool fc_results_is_steady(const struct fc_results *results,
                                        const struct fc_result_delta *delta)
{
    return delta->measured && !(delta->startup && results->steady);
}

/* sim/results/catch_up.c */
/* The node has just started. At its `first` start it comes to want all earlier deltas. */
void fc_catch_up_begin(struct fc_results *results, uint64_t at_us, uint32_t node, bool first);
/* The node no longer waits for this delta. */
void fc_catch_up_advance(struct fc_results *results, uint64_t at_us, uint32_t node, uint32_t delta);
/* No node waits for this open delta any longer. */
void fc_catch_up_waive(struct fc_results *results, uint64_t at_us, uint32_t delta);
void fc_catch_up_summarize(const struct fc_results *results, struct fc_summary *summary);
/* NULL if the node is not catching up. */
static inline struct fc_result_catch_up *fc_catch_up_of(const struct fc_results *results,
                                                        uint32_t node)
{
    uint32_t row = results->nodes[node].catch_up;
    return row ? &results->catch_ups[row - 1] : NULL;
}

/* Everything up to this time is over: samples what is due. */
void fc_results_clock(struct fc_results *results, uint64_t at_us);
/* The same, and the interval that this falls into ends with it. */
void fc_results_clock_end(struct fc_results *results, uint64_t at_us);
/* Reckons the figures of a delta and lets its flight go. */
void fc_results_close(struct fc_results *results, uint32_t delta);
/* Open deltas and the nodes that are up: what is missing. */
uint32_t fc_results_missing(const struct fc_results *results, const struct fc_result_delta *delta);
/* The first running node from `from` on that lacks this open delta; FC_RESULTS_NONE. */
uint32_t fc_results_next_waiting(const struct fc_results *results,
                                 const struct fc_result_delta *delta, uint32_t from);
/* The kept delta whose time to the last node is nearest to the median; FC_RESULTS_NONE. */
uint32_t fc_results_median(const struct fc_results *results);
uint64_t fc_results_payloads_of(const struct fc_results *results, uint32_t from, uint32_t to);
/* FC_E_IO, FC_E_FULL (errno says more): not all of the raw trace was written. */
enum fc_err fc_results_events_close(struct fc_results *results);
bool fc_results_room(struct fc_results *results, void *array, uint32_t *cap, uint32_t count,
                     size_t size);

/* sim/results/faults.c: appends the rows of faults.csv from `*next` on. */
void fc_results_fault_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out);

/* sim/results/classes.c. The first two are for measured deltas only. */
void fc_results_class_arrival(struct fc_results *results, uint32_t node, bool timed,
                              uint64_t after_us);
/* Counts the nodes that lack an open delta at the end of the run. */
void fc_results_class_missing(struct fc_results *results, const struct fc_result_delta *delta);
void fc_results_finish_classes(struct fc_results *results, struct fc_summary *summary);
/* The rows of classes.csv, and a node's class, up_bps, down_bps and verify_us in nodes.csv. */
void fc_results_class_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out);
void fc_results_class_columns(const struct fc_result_node *node, struct fc_buf *out);

#endif
