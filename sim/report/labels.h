/* Readable names of measures and scenario keys, for the axes and legends of figures. */
#ifndef FC_SIM_LABELS_H
#define FC_SIM_LABELS_H

#include "store/util/bytes.h"

enum { FC_LABEL_SIZE = 192 };
struct fc_measure_label {
    char text[FC_LABEL_SIZE]; /* "Latency, 99th percentile": without a unit */
    const char *unit;         /* of a measure's values: "us", "B", "share", "1", or "" for counts */
};
/* Also for names outside the measure table, such as "classes.hub.latency_p99_us". */
struct fc_measure_label fc_label_of_measure(const char *name);
/* "Number of nodes" for "federation.nodes". */
struct fc_measure_label fc_label_of_key(const char *key);

#endif
