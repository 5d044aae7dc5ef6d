/* The table that a sweep prints: for each setting, the main measures as means over the seeds with
 * their 95 % confidence intervals. It also collects the warnings of all runs. */
#ifndef FC_SIM_SWEEP_MEANS_TABLE_H
#define FC_SIM_SWEEP_MEANS_TABLE_H

#include "sim/report/join.h"

struct fc_means;

/* Creates a table with one row per setting. A setting is one combination of the varied values, and
 * is run once with each seed. Returns NULL when out of memory. */
struct fc_means *fc_means_create(uint32_t settings, uint32_t seeds);
void fc_means_destroy(struct fc_means *table);

/* Adds run `number`, counted from 1. Returns false when out of memory. */
bool fc_means_add(struct fc_means *table, uint32_t number, const struct fc_summary *summary);

/* Prints the table. If there are several rows, a column that has the same value in all of them is
 * left out, and that value is printed once below the table. */
void fc_means_print(const struct fc_means *table, FILE *out);

/* Prints each kind of warning once, with the number of runs that had it. */
void fc_means_print_warnings(const struct fc_means *table, FILE *out);

enum { FC_MEANS_CELL_SIZE = 64 };

/* Formats a mean and its interval as "183 +-277" or "99.960 +-0.012": never with an exponent, and
 * with enough decimals for two digits of the interval. */
void fc_means_cell(const struct fc_figure *figure, char out[FC_MEANS_CELL_SIZE]);

#endif
