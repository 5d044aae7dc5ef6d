/* Readable names of measures and scenario keys, for the axes and legends of figures. */
#ifndef FC_SIM_LABELS_H
#define FC_SIM_LABELS_H

#include "sim/results/summary.h"

enum { FC_LABEL_SIZE = 192 };

struct fc_measure_label {
    char text[FC_LABEL_SIZE]; /* "Latency, 99th percentile": without a unit */
    const char *unit;         /* of a measure's values: "us", "B", "share", "1", or "" for counts */
    bool traffic;             /* the measure depends on the bytes that nodes send */
};

/* Returns the label of a measure, even of one outside the measure table, such as
 * "classes.hub.latency_p99_us". */
struct fc_measure_label fc_label_of_measure(const char *name);

/* The names of classes by index, collected from runs, because keys refer to a class by its index.
 * Zero-initialise it. */
struct fc_class_names {
    char list[FC_SUMMARY_CLASSES_MAX][FC_SUMMARY_CLASS_NAME_SIZE];
};

/* Adds a run's class names. A class that has different names in different runs keeps its index as
 * its name. */
void fc_class_names_add(struct fc_class_names *names, const struct fc_summary *run);

/* "classes.hub.count" for "classes.0.count"; other keys are copied. */
void fc_label_name_class(const char *key, const struct fc_class_names *names,
                         char out[FC_LABEL_SIZE]);

/* "Number of nodes" for "federation.nodes", "Nodes of class hub" for "classes.0.count". */
struct fc_measure_label fc_label_of_key(const char *key, const struct fc_class_names *names);

/* Returns the caveat to show beside a run's traffic if its nodes are light, or else NULL. */
const char *fc_label_traffic_note(const struct fc_summary *run);

#endif
