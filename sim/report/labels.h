/* Readable names for the axes and legends of figures. There are labels for measures, which are the
 * numeric results of a run, and for the keys of a scenario, such as "federation.nodes". A class is
 * a named group of nodes in a scenario. */
#ifndef FC_SIM_LABELS_H
#define FC_SIM_LABELS_H

#include "sim/results/summary.h"

enum { FC_LABEL_SIZE = 192 };

struct fc_measure_label {
    char text[FC_LABEL_SIZE]; /* "Latency, 99th percentile": without a unit */
    /* The unit of a measure's values: "us", "B" (bytes), "share" (a fraction of the whole), "1"
     * (any other dimensionless number), or "" for counts. */
    const char *unit;
    bool traffic; /* the measure depends on the bytes that nodes send */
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

/* Copies a key to `out`, with a class's index replaced by its name. For example, "classes.0.count"
 * becomes "classes.hub.count". */
void fc_label_name_class(const char *key, const struct fc_class_names *names,
                         char out[FC_LABEL_SIZE]);

/* "Number of nodes" for "federation.nodes", "Nodes of class hub" for "classes.0.count". */
struct fc_measure_label fc_label_of_key(const char *key, const struct fc_class_names *names);

/* Light nodes model only part of a real node's traffic. Returns a caveat that says so if the run
 * used them, or else NULL. */
const char *fc_label_traffic_note(const struct fc_summary *run);

#endif
