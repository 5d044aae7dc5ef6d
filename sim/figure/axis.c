#include "sim/figure/axis.h"

#include <math.h>
#include <stdio.h>

static const double slack = 1e-9; /* for rounding errors */

static struct fc_axis linear_axis(double min, double max)
{
    if (max - min <= fabs(max) * 1e-6) {
        double margin = max != 0 ? fabs(max) / 10 : 1;
        min -= max != 0 ? margin : 0;
        max += margin;
    }
    double rough = (max - min) / 6, power = pow(10, floor(log10(rough))), lead = rough / power;
    double step = power * (lead <= 1 + slack ? 1 : lead <= 2 ? 2 : lead <= 5 ? 5 : 10);
    double first = floor(min / step + slack), last = ceil(max / step - slack);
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

static struct fc_axis log_axis(double min, double max)
{
    int first = 3 * (int)floor(log10(min) + slack), last = 3 * (int)ceil(log10(max) - slack);
    int step = 3 * (1 + (last - first) / 30);
    if (max / min <= 1000) {
        step = 1;
        while (round_number(first + 1) <= min * (1 + slack))
            first++;
        while (round_number(last - 1) >= max * (1 - slack))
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

double fc_axis_place(const struct fc_axis *axis, double value)
{
    value = fmin(fmax(value, axis->min), axis->max);
    return axis->log ? log(value / axis->min) / log(axis->max / axis->min)
                     : (value - axis->min) / (axis->max - axis->min);
}

void fc_axis_number(double value, char out[FC_AXIS_TEXT_SIZE])
{
    char plain[32];
    int decimals = value != 0 ? 8 - (int)floor(log10(fabs(value))) : 0;
    decimals = decimals < 0 ? 0 : decimals > 12 ? 12 : decimals;
    snprintf(plain, sizeof plain, "%.*f", decimals, fabs(value));
    size_t len = strlen(plain), whole = strcspn(plain, "."), end = 0;
    while (len > whole && (plain[len - 1] == '0' || plain[len - 1] == '.'))
        len--;
    if (value < 0)
        out[end++] = '-';
    for (size_t i = 0; i < len; i++) {
        if (i > 0 && i < whole && (whole - i) % 3 == 0)
            out[end++] = ',';
        out[end++] = plain[i];
    }
    out[end] = 0;
}
