/* The values of chosen measures in files of summaries, grouped by setting. */
#ifndef FC_SIM_STUDY_SAMPLES_H
#define FC_SIM_STUDY_SAMPLES_H

#include "sim/figure/figure.h"
#include "sim/figure/string_set.h"
#include "sim/report/labels.h"

struct fc_sample {             /* runs that differ only in their seeds */
    struct fc_json_value *set; /* the scenario keys that were overridden, or NULL */
    char *scenario;
    uint64_t order;                        /* its place in its sweep, however shards are joined */
    double *values[FC_FIGURE_OPTIONS_MAX]; /* of each measure and run; NAN: none */
    uint32_t runs;
};

struct fc_samples {
    struct fc_sample *list; /* by `order` */
    uint32_t count;
    struct fc_strings keys; /* those with more than one value, which may include "scenario" */
    struct fc_class_names classes;
    const char *traffic_note; /* NULL: no run needs one */
};

/* Reads the runs that match `spec->where`, and prints their warnings. On failure, prints an error
 * and returns false. The caller finishes `out` in either case. */
bool fc_samples_read(const struct fc_figure_spec *spec, const char *const *paths, uint32_t count,
                     struct fc_samples *out);

/* The value that a key has in a setting; "default" if it was not set. */
const char *fc_sample_value(const struct fc_sample *sample, const char *key);
void fc_samples_finish(struct fc_samples *samples);

#endif
