/* Line plots with error bars, drawn as SVG. */
#ifndef FC_SIM_STUDY_PLOT_H
#define FC_SIM_STUDY_PLOT_H

#include "store/util/bytes.h"

enum fc_plot_scale {
    FC_PLOT_LINEAR, /* includes zero */
    FC_PLOT_FIT,    /* linear, over the range of the values */
    FC_PLOT_LOG,    /* all values must be positive; intervals are cut at the axis */
};
struct fc_plot_point {
    uint32_t line;
    double x, y, low, high; /* low and high are NAN without an interval */
};
struct fc_plot {
    const char *description, *x_label, *y_label;
    enum fc_plot_scale x_scale, y_scale;
    const char *const *categories; /* if not NULL, x is an index into these */
    uint32_t category_count;
    const uint32_t *styles; /* of each line: its place in the legend */
    uint32_t line_count;
    const struct fc_plot_point *points; /* at least one; ordered by line, then by x */
    uint32_t point_count;
};
struct fc_plot_sheet { /* plots side by side, under one title and one legend; zero it first */
    const char *title, *legend_title, *note; /* may be NULL */
    const char *const *legend;               /* empty names are left out, and so is a single one */
    uint32_t legend_count;
    /* The remaining members are set by fc_plot_add. `joined` says that the points of a line are
     * joined. */
    bool joined;
    struct fc_buf body, description;
    double width, height;
};
/* Draws a plot to the right of the sheet's earlier ones. Keeps no pointer into `plot`. */
void fc_plot_add(struct fc_plot_sheet *sheet, const struct fc_plot *plot);
void fc_plot_write_svg(const struct fc_plot_sheet *sheet, struct fc_buf *out);
void fc_plot_sheet_finish(struct fc_plot_sheet *sheet);

enum { FC_AXIS_TICKS = 24, FC_AXIS_TEXT_SIZE = 48 };
struct fc_axis {
    bool log;
    double min, max;
    double ticks[FC_AXIS_TICKS];
    uint32_t tick_count;
};
/* An axis with round ticks that covers `min` to `max`. */
struct fc_axis fc_axis_over(enum fc_plot_scale scale, double min, double max);
/* Where a value is, from 0 to 1; values outside are moved to the ends. */
double fc_axis_place(const struct fc_axis *axis, double value);
/* "12,500" or "0.025": never with an exponent. */
void fc_axis_number(double value, char out[FC_AXIS_TEXT_SIZE]);

#endif
