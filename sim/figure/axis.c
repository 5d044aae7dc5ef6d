#include "sim/figure/axis.h"

#include <math.h>

#include "sim/results/wording.h"

static constexpr double tolerance = 1e-9; /* for rounding errors */

/* Rounds a number from 1 to 10 up to 1, 2, 5 or 10. */
static double round_up_mantissa(double mantissa)
{
    if (mantissa <= 1 + tolerance)
        return 1;
    if (mantissa <= 2)
        return 2;
    return mantissa <= 5 ? 5 : 10;
}

/* Divides the range into about six round steps. A single value gets a margin first. */
static struct fc_axis linear_axis(double min, double max)
{
    if (max - min <= fabs(max) * 1e-6) {
        double margin = max != 0 ? fabs(max) / 10 : 1;
        if (max != 0)
            min -= margin;
        max += margin;
    }

    double rough_step = (max - min) / 6, power = pow(10, floor(log10(rough_step)));
    double step = power * round_up_mantissa(rough_step / power);
    double first = floor(min / step + tolerance), last = ceil(max / step - tolerance);
    struct fc_axis axis = {.min = first * step, .max = last * step};
    for (; first + axis.tick_count <= last && axis.tick_count < FC_AXIS_TICKS; axis.tick_count++)
        axis.ticks[axis.tick_count] = (first + axis.tick_count) * step;
    return axis;
}

/* The sequence 1, 2, 5, 10, 20, ..., which also continues below index 0. */
static double round_number(int index)
{
    static const double leads[] = {1, 2, 5};
    int lead = (index % 3 + 3) % 3, decade = (index - lead) / 3;
    return leads[lead] * pow(10, decade);
}

/* Chooses ticks from the sequence of round_number, which has three numbers per decade. `first`,
 * `last` and `step` are indices into that sequence. A range of up to three decades gets every
 * number: 3 to 40 gives 2, 5, 10, 20 and 50. A wider range gets only powers of ten, and at most
 * about ten of them. */
static struct fc_axis log_axis(double min, double max)
{
    int first = 3 * (int)floor(log10(min) + tolerance),
        last = 3 * (int)ceil(log10(max) - tolerance);
    /* One decade between ticks, and one more for every ten decades (30 indices) of the range. */
    int step = 3 * (1 + (last - first) / 30);
    if (max / min <= 1000) {
        step = 1;
        /* Move both ends inwards, to the nearest round numbers that still cover the values. */
        while (round_number(first + 1) <= min * (1 + tolerance))
            first++;
        while (round_number(last - 1) >= max * (1 - tolerance))
            last--;
    }
    last = last > first ? last : first + 1;
    struct fc_axis axis = {.log = true, .min = round_number(first), .max = round_number(last)};
    for (int at = first; at <= last && axis.tick_count < FC_AXIS_TICKS; at += step)
        axis.ticks[axis.tick_count++] = round_number(at);
    return axis;
}

struct fc_axis fc_axis_over(enum fc_plot_scale scale, double min, double max)
{
    if (scale == FC_PLOT_LOG)
        return log_axis(min, max);
    return scale == FC_PLOT_FIT ? linear_axis(min, max) : linear_axis(fmin(min, 0), fmax(max, 0));
}

double fc_axis_position(const struct fc_axis *axis, double value)
{
    value = fmin(fmax(value, axis->min), axis->max);
    return axis->log ? log(value / axis->min) / log(axis->max / axis->min)
                     : (value - axis->min) / (axis->max - axis->min);
}

void fc_axis_format_number(double value, char out[FC_AXIS_TEXT_SIZE])
{
    static_assert((int)FC_AXIS_TEXT_SIZE >= (int)FC_WORDING_MAX, "a number fits");
    fc_wording_digits(value != 0 ? value : 0, 9, out); /* never "-0" */
}
