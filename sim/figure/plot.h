/* Line plots with error bars, drawn as SVG. */
#ifndef FC_SIM_STUDY_PLOT_H
#define FC_SIM_STUDY_PLOT_H

#include "sim/figure/axis.h"
#include "store/util/bytes.h"

struct fc_plot_point {
    uint32_t line;          /* the index of the line that the point belongs to */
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
    /* the lines' names; empty ones are skipped, and a single name gives no legend */
    const char *const *legend;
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

#endif
