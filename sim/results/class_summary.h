/* The measures of one class of nodes in a run's summary. */
#ifndef FC_SIM_CLASS_SUMMARY_H
#define FC_SIM_CLASS_SUMMARY_H

/* As FC_MEASURE_TABLE. Deliveries and latencies are those to the nodes of the class. */
#define FC_CLASS_MEASURE_TABLE(X)                                                                  \
    X(NODES, "nodes", "", "nodes that took part")                                                  \
    X(PUBLISHED, "published", "", "measured deltas that they published")                           \
    X(DELIVERIES, "deliveries", "", "delivered (delta, node) pairs")                               \
    X(DELIVERY, "delivery", "1", "share of the expected (delta, node) pairs that were delivered")  \
    X(LATENCY_MEAN_US, "latency_mean_us", "us", "latency to each node: mean")                      \
    X(LATENCY_P50_US, "latency_p50_us", "us", "latency to each node: median")                      \
    X(LATENCY_P95_US, "latency_p95_us", "us", "latency to each node: 95th percentile")             \
    X(LATENCY_P99_US, "latency_p99_us", "us", "latency to each node: 99th percentile")             \
    X(LATENCY_MAX_US, "latency_max_us", "us", "latency to each node: maximum")                     \
    X(BYTES_UP, "bytes_up_per_node", "B", "bytes sent per node, mean")                             \
    X(BYTES_DOWN, "bytes_down_per_node", "B", "bytes received per node, mean")                     \
    X(DEGREE_MEAN, "degree_mean", "1", "final overlay: links per node, mean")

enum fc_class_measure {
#define FC_CLASS_MEASURE_ENUM(id, name, unit, text) FC_CLASS_MEASURE_##id,
    FC_CLASS_MEASURE_TABLE(FC_CLASS_MEASURE_ENUM)
#undef FC_CLASS_MEASURE_ENUM
        FC_CLASS_MEASURE_COUNT
};
enum { FC_SUMMARY_CLASSES_MAX = 33, FC_SUMMARY_CLASS_NAME_SIZE = 32 };

struct fc_class_summary {
    char name[FC_SUMMARY_CLASS_NAME_SIZE];
    double value[FC_CLASS_MEASURE_COUNT]; /* NAN: none */
};

struct fc_measure_info;
const struct fc_measure_info *fc_class_measure_info(enum fc_class_measure measure);

#endif
