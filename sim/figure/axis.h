/* Axes of plots: their range and ticks. */
#ifndef FC_SIM_FIGURE_AXIS_H
#define FC_SIM_FIGURE_AXIS_H

#include <stdint.h>

enum fc_plot_scale {
    FC_PLOT_LINEAR, /* includes zero */
    FC_PLOT_FIT,    /* linear, over the range of the values */
    FC_PLOT_LOG,    /* all values must be positive; intervals are cut at the axis */
};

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
double fc_axis_position(const struct fc_axis *axis, double value);

/* "12,500" or "0.025": never with an exponent. */
void fc_axis_format_number(double value, char out[FC_AXIS_TEXT_SIZE]);

#endif
