/* Reads the data for a figure from files of run summaries. Runs with the same scenario and the same
 * overridden settings ("keys") differ only in their seeds, and form one "sample". A sample holds
 * each run's value of each measure that is to be plotted. */
#ifndef FC_SIM_STUDY_SAMPLES_H
#define FC_SIM_STUDY_SAMPLES_H

#include "sim/figure/figure.h"
#include "sim/figure/string_set.h"
#include "sim/report/labels.h"

struct fc_sample {             /* runs that differ only in their seeds */
    struct fc_json_value *set; /* the scenario keys that were overridden, or NULL */
    char *scenario;            /* the scenario's name */
    /* a sort key: the sweep's index, and then the number of the sample's first run */
    uint64_t order;
    double *values[FC_FIGURE_OPTIONS_MAX]; /* values[measure][run], or NAN if the run has none */
    uint32_t runs;
};

struct fc_samples {
    struct fc_sample *list; /* by `order` */
    uint32_t count;
    /* the keys whose values differ between samples; "scenario" counts as a key */
    struct fc_strings keys;
    struct fc_class_names classes; /* the names of the classes of nodes, for labels */
    const char *traffic_note;      /* a caveat to show beside traffic measures, or NULL */
};

/* Reads the runs that match `spec->where`, and prints their warnings. On failure, prints an error
 * and returns false. The caller finishes `out` in either case. */
bool fc_samples_read(const struct fc_figure_spec *spec, const char *const *paths, uint32_t count,
                     struct fc_samples *out);

/* The value that a key has in a setting; "default" if it was not set. */
const char *fc_sample_value(const struct fc_sample *sample, const char *key);
void fc_samples_finish(struct fc_samples *samples);

#endif
