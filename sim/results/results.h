/* What is measured while a run goes on. The runner says what happens through the calls below; each
 * costs a few memory accesses, and nothing is kept for a delivery once its delta is everywhere.
 *
 *     struct fc_results *results;
 *     fc_results_create(&config, &results);
 *     fc_results_node(results, i, name, "DE", latitude, longitude);            each node, once
 *     fc_results_up(results, now_us, i, true);                                 and when it changes
 *     fc_results_publish(results, now_us, &delta);
 *     fc_results_message(results, now_us, from, to, class, kind, bytes);       each one sent
 *     fc_results_payload(results, now_us, from, to, feed, version);            each one arriving
 *     fc_results_deliver(results, now_us, node, from, feed, version);          each one accepted
 *     fc_results_link(results, a, b, latency_us);                              overlay, at the end
 *     fc_results_finish(results, now_us, &cost, &summary);
 *     fc_results_write(results, &summary, scenario_yaml, dir);
 *
 * Calls in the order of time. Out of memory sticks, and fc_results_finish says so. */
#ifndef FC_SIM_RESULTS_H
#define FC_SIM_RESULTS_H

#include "sim/network/traffic.h"
#include "sim/results/summary.h"

enum {
    FC_RESULTS_NONE = 0xffffffff, /* no node */
    FC_RESULTS_NODES_MAX = 1000000,
    FC_RESULTS_FAULTS_MAX = 100000,
    FC_RESULTS_INTERVALS_MAX = 20000,
    FC_RESULTS_LINKS_MAX = 1 << 22, /* pairs of nodes whose payloads are counted */
};

#define FC_RESULTS_NOWHERE INT32_MIN /* degrees of a node without a place */

/* The columns of edges.csv and edge_loads.csv, which sim/underlay writes. */
#define FC_EDGE_COLUMNS                                                                            \
    "a,b,country_a,country_b,latency_us,bandwidth_bps,bytes_ab,bytes_ba,messages_ab,messages_ba,"  \
    "utilization,peak_bps,peak_utilization,peak_us,overloaded_us,latitude_a,longitude_a,"          \
    "latitude_b,longitude_b"
#define FC_EDGE_LOAD_COLUMNS "time_us,a,b,bytes_ab,bytes_ba,load_bps,utilization"

struct fc_results_config {
    uint32_t nodes, feeds;
    uint64_t run_us;         /* expected; a longer one is fine */
    uint64_t measure_us;     /* figures are of deltas published, and bytes sent, from then on */
    uint64_t interval_us;    /* of series; 0: the greater of 1 s and run_us / 600 */
    uint64_t behind_us;      /* a node that lacks a delta for longer is behind; 0: 1 s */
    bool no_catch_up;        /* each version must come itself, while the node is up: else a version
                                brings all before it, and who was down gets what it missed */
    bool startup;            /* the run is in start-up until fc_results_startup_ends */
    bool trees;              /* a feed's deltas build its broadcast tree, also during start-up */
    uint32_t seeded;         /* the first start of nodes below this number is not a catch-up */
    const char *events_path; /* raw trace, written as it comes; NULL: none */
    bool recounts;           /* the raw trace is kept for sim/results/recount.h */
    /* What a node that has just started must fetch besides the deltas; NULL: nothing. */
    uint64_t (*missing_record_bytes)(void *ctx, uint32_t node);
    void *ctx;
};
struct fc_results;
/* FC_E_NOMEM, FC_E_ARG (no node, more than the maximum), FC_E_IO (events_path). */
enum fc_err fc_results_create(const struct fc_results_config *config,
                              struct fc_results **results);
void fc_results_destroy(struct fc_results *results); /* NULL is fine */
/* The length of an interval of the time series, as config.interval_us resolves it. */
uint64_t fc_results_interval_us(const struct fc_results *results);

/* -- nodes ------------------------------------------------------------------------------------ */

/* Millionths of a degree, or FC_RESULTS_NOWHERE for both; country as ISO 3166-1 alpha-2 or "". May
 * be left out for one that is up at some time: "node-7". What is neither took no part, and no
 * figure is of it. */
void fc_results_node(struct fc_results *results, uint32_t node, const char *name,
                     const char *country, int32_t latitude_udeg, int32_t longitude_udeg);
/* As given to fc_results_node; NULL if it has none. */
const char *fc_results_name(const struct fc_results *results, uint32_t node);
/* Adds a class of nodes; they are numbered from 0, at most FC_SUMMARY_CLASSES_MAX. */
void fc_results_add_class(struct fc_results *results, const char *name);
struct fc_results_member {
    uint32_t class;            /* or FC_RESULTS_NONE */
    uint64_t up_bps, down_bps; /* 0: unlimited */
    uint64_t verify_us;
};
/* Records a node's class and its own settings, before the node first starts. */
void fc_results_member(struct fc_results *results, uint32_t node,
                       const struct fc_results_member *member);
/* The name of the node's site, which is borrowed. */
void fc_results_site(struct fc_results *results, uint32_t node, const char *site);
/* All are down and honest at first. Dishonest ones are not wanted for any delivery. */
void fc_results_up(struct fc_results *results, uint64_t at_us, uint32_t node, bool up);
void fc_results_dishonest(struct fc_results *results, uint32_t node);
/* When the node first started: 0 if it was seeded, and UINT64_MAX if it has not started yet. */
uint64_t fc_results_joined_us(const struct fc_results *results, uint32_t node);
/* It is no member any more: from now on it is wanted for nothing, and what it published itself
 * counts as far as it has come. */
void fc_results_leave(struct fc_results *results, uint64_t at_us, uint32_t node);

/* -- traffic ---------------------------------------------------------------------------------- */

/* Each message as it is sent, whole bytes on the wire. `kind`: as fc_traffic_kind_of gives it. */
void fc_results_message(struct fc_results *results, uint64_t at_us, uint32_t from, uint32_t to,
                        enum fc_traffic traffic, uint8_t kind, uint64_t bytes);
/* A delta that was pushed or pulled live arrives at `to`, before the node has looked at it: counts
 * as a duplicate where it is held already. */
void fc_results_payload(struct fc_results *results, uint64_t at_us, uint32_t from, uint32_t to,
                        uint32_t feed, uint64_t version);

/* -- deltas ----------------------------------------------------------------------------------- */

struct fc_results_delta {
    uint32_t node, feed;
    uint64_t version;            /* greater than any before of that feed */
    uint64_t bytes;              /* encoded signed delta + documents as they travel */
    uint64_t farthest_direct_us; /* one way, to the farthest honest node that is up; 0: unknown */
    /* The least that it can take when it is pushed, and in a catch-up; see floor.h. 0: `bytes`. */
    uint64_t packed_bytes, fetched_bytes;
};
/* The overlay has formed. Earlier deltas are left out of latencies, hops and redundancy, unless no
 * measured delta follows. */
void fc_results_startup_ends(struct fc_results *results, uint64_t at_us);
/* Wanted by every honest node that is up at any time, the publisher aside; what is down at the end
 * and did not get it is excused. With no_catch_up: by those that are up now, and stay so until they
 * have it. Returns the delta's number, or FC_RESULTS_NONE if it could not be recorded. */
uint32_t fc_results_publish(struct fc_results *results, uint64_t at_us,
                            const struct fc_results_delta *delta);
/* What a feed holds before the run, as one delta that is not measured. Seeded nodes have it, and
 * those that join later want it. Before any node starts. Returns the same. */
uint32_t fc_results_preload(struct fc_results *results, const struct fc_results_delta *delta);
/* A later delta has replaced so many of this one's `fetched_bytes`. */
void fc_results_supersede(struct fc_results *results, uint32_t delta, uint64_t bytes);
/* The feed is published at this node: its copies count towards freshness from now on. */
void fc_results_feed(struct fc_results *results, uint32_t feed, uint32_t node);
/* The node holds this version of the feed now, and with it every older one unless there is
 * no_catch_up. `from`: who sent it (hops are counted by it), or FC_RESULTS_NONE. May be said again.
 */
void fc_results_deliver(struct fc_results *results, uint64_t at_us, uint32_t node, uint32_t from,
                        uint32_t feed, uint64_t version);

/* -- faults ----------------------------------------------------------------------------------- */

/* What happened ("partition", "crash"), in a word, and to how many nodes. Returns a number for the
 * end of it. */
uint32_t fc_results_fault(struct fc_results *results, uint64_t at_us, const char *what,
                          uint32_t nodes);
/* Corrects the number of nodes. */
void fc_results_fault_nodes(struct fc_results *results, uint32_t fault, uint32_t nodes);
/* Another fault has undone it, as `heal` undoes a partition. That ends its period in periods.csv. */
void fc_results_fault_lifted(struct fc_results *results, uint64_t at_us, uint32_t fault);
/* It is over (healed, restarted): convergence is measured from here. */
void fc_results_fault_end(struct fc_results *results, uint64_t at_us, uint32_t fault);
/* The fault has signed a governors' decision; the decision has reached its last node at this time.
 */
void fc_results_decision(struct fc_results *results, uint32_t fault);
void fc_results_decision_spread(struct fc_results *results, uint64_t at_us, uint32_t fault);

/* -- raw trace -------------------------------------------------------------------------------- */

struct fc_results_event {
    uint64_t at_us;
    const char *kind;    /* "send", "arrive", "up", "down", "publish", "deliver", ... */
    uint32_t node, peer; /* FC_RESULTS_NONE: none */
    const char *class;   /* of a message; NULL */
    uint64_t bytes;      /* 0: not written */
    uint32_t feed;       /* FC_RESULTS_NONE: no delta */
    uint64_t version;
    const char *what; /* of a fault; NULL: none */
    uint32_t fault;   /* its number, where there is one */
};
bool fc_results_wants_events(const struct fc_results *results);
/* Without events_path nothing happens. That a file took no more is said by fc_results_finish. */
void fc_results_event(struct fc_results *results, const struct fc_results_event *event);

/* -- the end ---------------------------------------------------------------------------------- */

/* A link of the overlay, once for each pair. */
void fc_results_link(struct fc_results *results, uint32_t a, uint32_t b, uint64_t latency_us);
uint32_t fc_results_link_count(const struct fc_results *results);
void fc_results_link_at(const struct fc_results *results, uint32_t index, uint32_t *a, uint32_t *b);

/* The size of a running full node's store. */
void fc_results_store_bytes(struct fc_results *results, uint32_t node, uint64_t bytes);

struct fc_results_cost { /* of the machine */
    uint64_t wall_us, cpu_us, rss_bytes, events;
};
/* Wall and processor time since an earlier reading of this process (NULL: since it began, as far
 * as the processor goes) and its greatest resident memory; leaves `events` alone. */
void fc_results_cost_read(struct fc_results_cost *cost, const struct fc_results_cost *since);

/* Fills the measures; name, seed, trace, command, sets, expects and what a topology library knows
 * (PATH_MEAN, DIAMETER, CLUSTERING, COMPONENTS) are the caller's to fill. FC_E_NOMEM when something
 * was lost on the way; FC_E_IO, FC_E_FULL: the raw trace is not whole (errno says more). */
enum fc_err fc_results_finish(struct fc_results *results, uint64_t at_us,
                              const struct fc_results_cost *cost,
                              struct fc_summary *summary);
/* Whether every honest node that is up holds all that was published (before finish, too). */
bool fc_results_is_converged(const struct fc_results *results);

/* Makes the directory when it is not there, and tries whether files can be written in it: said
 * before a run is better than after it. FC_E_IO (errno says more), FC_E_FULL, FC_E_NOMEM. */
enum fc_err fc_results_prepare(const char *dir);
/* Writes the files of docs/simulate/results.md into a directory, which is made when it is not
 * there. FC_E_IO (errno says more), FC_E_FULL, FC_E_NOMEM. */
enum fc_err fc_results_write(const struct fc_results *results,
                             const struct fc_summary *summary,
                             struct fc_span scenario_yaml, const char *dir);

/* What an errno of writing is: FC_E_IO or FC_E_FULL. */
enum fc_err fc_results_failure(int error);
/* The columns of one of those files, with commas; NULL where it is no table. */
const char *fc_results_columns(const char *name);

#endif
