/* The options that describe a figure, for the table of a `struct input` that has a `figure`. */
#ifndef FC_SIM_CLI_FIGURE_OPTIONS_H
#define FC_SIM_CLI_FIGURE_OPTIONS_H

#include "sim/figure/figure.h"
#include "store/util/config/option.h"

/* clang-format off */
#define FC_CLI_FIGURE_OPTIONS                                                                      \
    {"measure", 'm', "NAME", "Plot this measure (default: last_p99_us); repeat for a line each",   \
     FC_TEXTS(figure.measures, figure.measure_count)},                                             \
    {"x", 'x', "KEY", "The varied key on the x axis (default: the one with the most numbers)",     \
     FC_TEXT(figure.x)},                                                                           \
    {"series", 0, "KEY", "Draw a line for each value of this key (default: of all other keys)",    \
     FC_TEXTS(figure.series, figure.series_count)},                                                \
    {"where", 0, "KEY=VALUE", "Plot only the runs with this value; may be repeated",               \
     FC_TEXTS(figure.where, figure.where_count)},                                                  \
    {"x-scale", 0, "SCALE", "linear (from zero), fit (linear, over the values) or log",            \
     FC_TEXT(figure.x_scale)},                                                                     \
    {"y-scale", 0, "SCALE", "As --x-scale, for the y axis", FC_TEXT(figure.y_scale)},              \
    {"x-label", 0, "TEXT", "Name of the x axis; the unit is added", FC_TEXT(figure.x_label)},      \
    {"y-label", 0, "TEXT", "The label of the y axis", FC_TEXT(figure.y_label)},                    \
    {"line-label", 0, "TEXT", "Name of a line in the legend; repeat it for each line, in order",   \
     FC_TEXTS(figure.line_labels, figure.line_label_count)},                                       \
    {"title", 0, "TEXT", "Title above the figure (default: none)", FC_TEXT(figure.title)}
/* clang-format on */

#endif
