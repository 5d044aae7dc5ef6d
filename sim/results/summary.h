/* What a whole run comes to: one value for each measure, and what the run was. A summary is one
 * line of JSON, so runs join by concatenation; docs/simulate/results.md has the schema. */
#ifndef FC_SIM_SUMMARY_H
#define FC_SIM_SUMMARY_H

#include "sim/results/warnings.h"
#include "store/util/bytes.h"

/* name, unit (of an integer; "real" ones have "1", a plain number), what it says. Latencies are
 * from publication to acceptance by a node that was up all the while; percentiles are of deltas
 * published from `measure: from` on. A measure without a value (no fault, no delta) is null. */
#define FC_MEASURE_TABLE(X)                                                                        \
    X(NODES, "nodes", "", "nodes that took part")                                                  \
    X(NODES_UP, "nodes_up", "", "nodes up at the end")                                             \
    X(DELTAS, "deltas", "", "measured deltas")                                                     \
    X(RUN_US, "run_us", "us", "virtual time of the run")                                           \
    X(DELIVERIES, "deliveries", "", "deliveries of a delta to a node")                             \
    X(DELIVERY, "delivery", "1", "share of the expected deliveries that took place")               \
    X(DELIVERY_MIN, "delivery_min", "1", "lowest `delivery` of any single delta")                  \
    X(ATOMIC, "atomic", "1", "share of deltas that reached every node")                            \
    X(LATENCY_MEAN_US, "latency_mean_us", "us", "latency to each node: mean")                      \
    X(LATENCY_P50_US, "latency_p50_us", "us", "latency to each node: median")                      \
    X(LATENCY_P95_US, "latency_p95_us", "us", "latency to each node: 95th percentile")             \
    X(LATENCY_P99_US, "latency_p99_us", "us", "latency to each node: 99th percentile")             \
    X(LATENCY_MAX_US, "latency_max_us", "us", "latency to each node: maximum")                     \
    X(LAST_MEAN_US, "last_mean_us", "us", "latency to a delta's last node: mean")                  \
    X(LAST_P50_US, "last_p50_us", "us", "latency to a delta's last node: median")                  \
    X(LAST_P95_US, "last_p95_us", "us", "latency to a delta's last node: 95th percentile")         \
    X(LAST_P99_US, "last_p99_us", "us", "latency to a delta's last node: 99th percentile")         \
    X(LAST_MAX_US, "last_max_us", "us", "latency to a delta's last node: maximum")                 \
    X(LAST_RATIO_P99, "last_ratio_p99", "1",                                                       \
      "latency to a delta's last node, as a multiple of the direct latency to the farthest "       \
      "node: 99th percentile")                                                                     \
    X(RMR, "rmr", "1",                                                                             \
      "relative message redundancy: mean number of surplus copies of a delta per receiver")        \
    X(DUPLICATES, "duplicates", "", "duplicate payloads received")                                 \
    X(LDH_MEAN, "ldh_mean", "1",                                                                   \
      "hops that a delta took to its farthest node (last delivery hop): mean")                     \
    X(LDH_MAX, "ldh_max", "", "hops that a delta took to its farthest node: maximum")              \
    X(CONTROL, "control", "1", "the broadcast protocol's control messages per delta: mean")        \
    X(BYTES, "bytes", "B", "bytes sent on all links from `measure.from` on")                       \
    X(BYTES_PAYLOAD, "bytes_payload_per_node", "B",                                                \
      "mean bytes that a node sent to broadcast deltas")                                           \
    X(BYTES_CONTROL, "bytes_control_per_node", "B",                                                \
      "mean bytes that a node sent to steer the broadcast (announcements, grafts, prunes)")        \
    X(BYTES_MEMBERSHIP, "bytes_membership_per_node", "B",                                          \
      "mean bytes that a node sent to set up and keep links")                                      \
    X(BYTES_SYNC, "bytes_sync_per_node", "B",                                                      \
      "mean bytes that a node sent for catch-up and anti-entropy")                                 \
    X(BYTES_OTHER, "bytes_other_per_node", "B",                                                    \
      "mean bytes that a node sent for any other purpose")                                         \
    X(BYTES_FLOOR, "bytes_floor", "B",                                                             \
      "minimum possible traffic: the sum of what the nodes had to receive")                        \
    X(BYTES_RATIO, "bytes_ratio", "1", "bytes / bytes_floor")                                      \
    X(DEGREE_MEAN, "degree_mean", "1", "final overlay: links per node, mean")                      \
    X(DEGREE_MAX, "degree_max", "", "final overlay: links per node, maximum")                      \
    X(PATH_MEAN, "path_mean", "1", "final overlay: hops between two nodes, mean")                  \
    X(DIAMETER, "diameter", "", "final overlay: hops between two nodes, maximum")                  \
    X(CLUSTERING, "clustering", "1", "final overlay: clustering coefficient")                      \
    X(COMPONENTS, "components", "", "final overlay: connected components")                         \
    X(FAULTS, "faults", "", "faults that ended")                                                   \
    X(CONVERGE_MAX_US, "converge_max_us", "us",                                                    \
      "longest time that the running nodes took to catch up after a fault ended")                  \
    X(HEAL_BYTES, "heal_bytes", "B",                                                               \
      "bytes sent while nodes caught up after faults, excluding deltas published meanwhile")       \
    X(HEAL_MISSING, "heal_missing", "B",                                                           \
      "bytes that nodes lacked when faults ended; bytes that were missing after several "          \
      "overlapping faults count once")                                                             \
    X(HEAL_RATIO, "heal_ratio", "1",                                                               \
      "heal_bytes / heal_missing, if the nodes converged after every fault")                       \
    X(EVENTS, "events", "", "simulation events")                                                   \
    X(WALL_US, "wall_us", "us", "wall-clock time of the run")                                      \
    X(CPU_US, "cpu_us", "us", "CPU time of the run")                                               \
    X(EVENTS_PER_S, "events_per_s", "1", "events per second of wall-clock time")                   \
    X(RSS_BYTES, "rss_bytes", "B", "peak resident memory")                                         \
    X(RSS_PER_NODE, "rss_bytes_per_node", "B",                                                     \
      "peak resident memory divided by the number of nodes")                                       \
    X(ROWS, "rows", "", "rows in a running full node's database at the end: mean")                 \
    X(ROWS_GROWTH, "rows_growth", "1",                                                             \
      "`rows` at the end, divided by its value at the midpoint of the run")                        \
    X(STARTUP_US, "startup_us", "us", "start-up: time until the overlay had formed")               \
    X(STARTUP_DELTAS, "startup_deltas", "", "measured deltas that belong to start-up")             \
    X(CATCH_UPS, "catch_ups", "", "completed catch-ups of nodes that joined or restarted")         \
    X(CATCH_UP_MEAN_US, "catch_up_mean_us", "us", "duration of a catch-up: mean")                  \
    X(CATCH_UP_MAX_US, "catch_up_max_us", "us", "duration of a catch-up: maximum")                 \
    X(CATCH_UP_BYTES, "catch_up_bytes", "B", "bytes received for a catch-up: mean")                \
    X(CROSS_BORDER, "cross_border", "1", "share of the bytes whose route crosses a border")        \
    X(CROSS_BORDER_BYTES, "cross_border_bytes", "B", "bytes whose route crosses a border")         \
    X(EDGE_BYTES, "edge_bytes", "B", "bytes carried by the topology's edges: sum over all edges")  \
    X(EDGE_UTILIZATION_MAX, "edge_utilization_max", "1",                                           \
      "mean load of the busiest edge, divided by its speed")                                       \
    X(NEWCOMERS, "newcomers", "", "honest nodes that joined with a bootstrap list")                \
    X(NEWCOMERS_JUDGED, "newcomers_judged", "",                                                    \
      "newcomers that were observed for the whole period `bootstrap.eclipsed_after`")              \
    X(ECLIPSED, "eclipsed", "",                                                                    \
      "how many of `newcomers_judged` got no up-to-date version of an honest node's feed within "  \
      "`bootstrap.eclipsed_after`")                                                                \
    X(ECLIPSED_SHARE, "eclipsed_share", "1", "share of `newcomers_judged` that were eclipsed")     \
    X(ECLIPSED_WITH_HONEST, "eclipsed_with_honest_peer", "",                                       \
      "eclipsed newcomers that could reach an honest bootstrap peer")                              \
    X(FIRST_HEAD_MEAN_US, "first_head_mean_us", "us",                                              \
      "mean time until a newcomer first got an up-to-date version of an honest node's feed, "      \
      "excluding eclipsed newcomers")                                                              \
    X(STORE_BYTES, "store_bytes", "B", "size of a running full node's store at the end: mean")     \
    X(FRESHNESS, "freshness", "1",                                                                 \
      "share of the nodes' copies of feeds that are up to date, averaged over time")               \
    X(AGE_MAX_US, "age_max_us", "us",                                                              \
      "longest time for which a node's copy of a feed was out of date")                            \
    X(FRESHNESS_DOMESTIC, "freshness_domestic", "1",                                               \
      "share of domestic copies (those in the publisher's country) that are up to date, "          \
      "averaged over time")                                                                        \
    X(AGE_DOMESTIC_MAX_US, "age_domestic_max_us", "us",                                            \
      "longest time for which a copy in the publisher's country was out of date")                  \
    X(DECISION_MAX_US, "decision_max_us", "us",                                                    \
      "longest time that a governors' decision took to reach every running honest node")           \
    X(EDGE_UTILIZATION_PEAK, "edge_utilization_peak", "1",                                         \
      "load of the busiest edge in its busiest interval, divided by its speed")

enum fc_measure {
#define FC_MEASURE_ENUM(id, name, unit, text) FC_MEASURE_##id,
    FC_MEASURE_TABLE(FC_MEASURE_ENUM)
#undef FC_MEASURE_ENUM
        FC_MEASURE_COUNT
};
/* The measures of one class of nodes in a run's summary. */

/* As FC_MEASURE_TABLE. Deliveries and latencies are those to the nodes of the class. */
#define FC_CLASS_MEASURE_TABLE(X)                                                                  \
    X(NODES, "nodes", "", "nodes that took part")                                                  \
    X(PUBLISHED, "published", "", "measured deltas that they published")                           \
    X(DELIVERIES, "deliveries", "", "deliveries of a delta to a node")                             \
    X(DELIVERY, "delivery", "1", "share of the expected deliveries that took place")               \
    X(LATENCY_MEAN_US, "latency_mean_us", "us", "latency to each node: mean")                      \
    X(LATENCY_P50_US, "latency_p50_us", "us", "latency to each node: median")                      \
    X(LATENCY_P95_US, "latency_p95_us", "us", "latency to each node: 95th percentile")             \
    X(LATENCY_P99_US, "latency_p99_us", "us", "latency to each node: 99th percentile")             \
    X(LATENCY_MAX_US, "latency_max_us", "us", "latency to each node: maximum")                     \
    X(BYTES_UP, "bytes_up_per_node", "B", "bytes sent per node, mean")                             \
    X(BYTES_DOWN, "bytes_down_per_node", "B", "bytes received per node, mean")                     \
    X(DEGREE_MEAN, "degree_mean", "1", "final overlay: links per node, mean")                      \
    X(STORE_BYTES, "store_bytes", "B", "size of a running full node's store at the end: mean")     \
    X(FRESHNESS, "freshness", "1",                                                                 \
      "share of the nodes' copies of feeds that are up to date, averaged over time")               \
    X(AGE_MAX_US, "age_max_us", "us",                                                              \
      "longest time for which a node's copy of a feed was out of date")                            \
    X(BYTES_UP_MAX, "bytes_up_max", "B", "bytes sent by the busiest node")

enum fc_class_measure {
#define FC_CLASS_MEASURE_ENUM(id, name, unit, text) FC_CLASS_MEASURE_##id,
    FC_CLASS_MEASURE_TABLE(FC_CLASS_MEASURE_ENUM)
#undef FC_CLASS_MEASURE_ENUM
        FC_CLASS_MEASURE_COUNT
};
enum { FC_SUMMARY_CLASSES_MAX = 251, FC_SUMMARY_CLASS_NAME_SIZE = 32 };

struct fc_class_summary {
    char name[FC_SUMMARY_CLASS_NAME_SIZE];
    double value[FC_CLASS_MEASURE_COUNT]; /* NAN: none */
};

struct fc_measure_info {
    const char *name, *unit, *text;
};
const struct fc_measure_info *fc_measure_info(enum fc_measure measure);
const struct fc_measure_info *fc_class_measure_info(enum fc_class_measure measure);
bool fc_measure_is_integer(enum fc_measure measure); /* written without decimals */

enum {
    FC_SUMMARY_NAME_MAX = 128,
    FC_SUMMARY_SETS_MAX = 16,
    FC_SUMMARY_SET_MAX = 512,      /* any assignment: cut ones would seem to be one setting */
    FC_SUMMARY_COMMAND_MAX = 2048, /* a longer one is left out: half of it repeats nothing */
    FC_SUMMARY_LINE_MAX = 512 * 1024,
    FC_SUMMARY_COUNTERS_MAX = 32,
    FC_SUMMARY_EXPECTS_MAX = 10,
};
struct fc_summary_set { /* a value that `--set` or a sweep gave: "federation.nodes", "100" */
    char key[FC_SUMMARY_NAME_MAX];
    char value[FC_SUMMARY_SET_MAX];
};
struct fc_summary_expect {          /* a line of `expect:` and how it went */
    char name[FC_SUMMARY_NAME_MAX]; /* the key, "bytes_ratio" */
    char unit[8];                   /* of both values: "share", "1", "s", "B" */
    bool at_least;                  /* else at most */
    double limit, value;
    bool met;
};
struct fc_summary_counter { /* a protocol module's own measure */
    char name[48];          /* "gossipsub.iwant": the dot sets it apart from other measures */
    double value;
};
struct fc_summary {
    char name[FC_SUMMARY_NAME_MAX]; /* of the scenario */
    char about[FC_SUMMARY_SET_MAX];
    char version[32];
    char commit[80];                      /* of the build */
    char trace[65];                       /* hash of the trace, hexadecimal */
    char command[FC_SUMMARY_COMMAND_MAX]; /* repeats the run */
    char failure[FC_SUMMARY_SET_MAX];     /* the invariant that broke; "" */
    uint64_t seed;
    struct fc_summary_set sets[FC_SUMMARY_SETS_MAX];
    uint32_t set_count;
    struct fc_summary_expect expects[FC_SUMMARY_EXPECTS_MAX];
    uint32_t expect_count;
    struct fc_summary_counter counters[FC_SUMMARY_COUNTERS_MAX];
    uint32_t counter_count;
    struct fc_warnings warnings;
    struct fc_class_summary classes[FC_SUMMARY_CLASSES_MAX]; /* none without `classes:` */
    uint32_t class_count;
    double value[FC_MEASURE_COUNT]; /* NAN: none */
};
void fc_summary_init(struct fc_summary *summary); /* no value, no text */

/* Why a run has no value for a measure, such as "no fault ended". NULL: it has one. */
const char *fc_measure_why_undefined(const struct fc_summary *summary, enum fc_measure measure);

/* Appends "key=value" of each, with one character between them. */
void fc_summary_sets(const struct fc_summary_set *sets, uint32_t count, const char *between,
                     struct fc_buf *out);

/* Appends the summary as one object and a newline. */
void fc_summary_write_json(const struct fc_summary *summary, struct fc_buf *out);
/* Appends the base scenario that one line of a sweep has. False: there is none. */
bool fc_summary_read_scenario(struct fc_span json, struct fc_buf *out);
/* One object, on one line or several. Names that are not known are passed over, so that newer
 * files can be read. FC_E_JSON, FC_E_FORMAT (a value of another kind), FC_E_BOUND, FC_E_NOMEM. */
enum fc_err fc_summary_parse(struct fc_span json, struct fc_summary *out);

/* A table of the classes for the terminal; nothing if there are none. */
void fc_summary_print_classes(const struct fc_summary *summary, FILE *out);

/* The measures that depend on the scenario, by index from 0: those of modules ("gossipsub.iwant")
 * and of classes ("classes.hub.delivery"). False past the last. */
bool fc_summary_extra(const struct fc_summary *summary, uint32_t index,
                      char name[FC_SUMMARY_NAME_MAX], double *value);

#endif
