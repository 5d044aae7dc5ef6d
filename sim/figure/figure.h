/* Figures of sweeps. A sweep is a set of simulations that vary some settings ("keys") of a
 * scenario, and a measure is a numeric result of each run. A figure plots a measure over one varied
 * key, with a line for each value of the others. Measures with different units get a panel each. A
 * figure is a standalone SVG file, with its data beside it as CSV. */
#ifndef FC_SIM_STUDY_FIGURE_H
#define FC_SIM_STUDY_FIGURE_H

#include <stdint.h>

enum { FC_FIGURE_OPTIONS_MAX = 8, FC_FIGURE_LINES_MAX = 24 };
struct fc_figure_spec { /* what is NULL or empty is chosen to suit the data */
    const char *path;   /* of the SVG file */
    const char *measures[FC_FIGURE_OPTIONS_MAX];
    const char *series[FC_FIGURE_OPTIONS_MAX]; /* the keys whose values get a line each */
    /* filters of the form "key=value", which select the runs */
    const char *where[FC_FIGURE_OPTIONS_MAX];
    const char *line_labels[FC_FIGURE_LINES_MAX];
    uint32_t measure_count, series_count, where_count, line_label_count;
    /* `x` is the key on the x axis. */
    const char *x, *x_label, *y_label, *title;
    const char *x_scale, *y_scale; /* "linear", "log" or "fit" */
    bool after_sweep;              /* the runs' warnings have been printed already */
};

/* Checks what can be checked without data. On failure, prints an error and returns false. */
bool fc_figure_check(const struct fc_figure_spec *spec);

/* Reads the summaries in `paths`, and writes both files. On failure, prints an error and returns
 * false. */
bool fc_figure_write(const struct fc_figure_spec *spec, const char *const *paths, uint32_t count);

#endif
