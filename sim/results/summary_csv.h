/* Writes the summaries of runs as one CSV table, with a row for each run.
 *
 * The fixed columns come first. They keep their places, so add new measures after them.
 * The remaining columns depend on the runs: one for each scenario key that was varied, and
 * one for each measure of a protocol module or a class of nodes. The caller therefore adds the
 * columns of all runs before it writes the header. */
#ifndef FC_SIM_RESULTS_SUMMARY_CSV_H
#define FC_SIM_RESULTS_SUMMARY_CSV_H

#include "sim/results/summary.h"
#include "store/util/hash_map.h"

/* The columns that depend on the runs, in the order in which they were added. All zero is empty. */
struct fc_summary_columns {
    struct fc_summary_column_list {
        struct fc_buf names;        /* concatenated, each with its NUL */
        struct fc_hash_map numbers; /* maps a name to its position, from 0 */
        uint32_t count;
    } keys, measures;
};

/* These add a column for a varied key, and columns for a run's module and class measures. Both skip
 * names that have a column already. If they run out of memory, fc_summary_write_csv_header later
 * marks its buffer as failed. */
void fc_summary_columns_add_key(struct fc_summary_columns *columns, struct fc_span key);
void fc_summary_columns_add_measures(struct fc_summary_columns *columns,
                                     const struct fc_summary *summary);
void fc_summary_columns_finish(struct fc_summary_columns *columns);

void fc_summary_write_csv_header(const struct fc_summary_columns *columns, struct fc_buf *out);

/* Appends the row of one run. */
void fc_summary_write_csv(const struct fc_summary_columns *columns,
                          const struct fc_summary *summary, struct fc_buf *out);

#endif
