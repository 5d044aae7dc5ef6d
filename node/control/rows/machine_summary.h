/* What the lines of one table of machines have in common: the columns that are not empty, and the
 * footnotes. The remarks of all lines are one footnote, and each other remark has a number. */
#ifndef FC_NODE_CONTROL_ROWS_MACHINE_SUMMARY_H
#define FC_NODE_CONTROL_ROWS_MACHINE_SUMMARY_H

#include "node/control/rows/fact_rows.h"

/* Zero it to start. */
struct fc_machine_summary {
    bool has_cells[FC_MACHINE_CELLS];
    uint32_t line_count;
    struct fc_buf remarks; /* `failed` if memory ran out */
};

/* Whether the entry states a size. Results are a table if most of them do. */
bool fc_rows_are_machine(const struct fc_fact_rows *rows);

/* Returns what a cell shows in its one line; "" if it is empty. */
const char *fc_machine_cell_text(const struct fc_row_item *cell);

/* Adds a line, from which the summary borrows. Add all of them before the calls below. */
void fc_machine_summary_add(struct fc_machine_summary *summary, const struct fc_fact_rows *rows);

/* Appends the numbers of a line's footnotes, as "1,3". */
void fc_machine_summary_numbers(const struct fc_machine_summary *summary,
                                const struct fc_fact_rows *rows, struct fc_buf *out);

/* Appends the footnote that applies to all lines, if there is one. */
void fc_machine_summary_shared(const struct fc_machine_summary *summary,
                               const struct fc_words *words, struct fc_buf *out);

/* Returns the footnote with this number, from 1, or NULL after the last. */
const char *fc_machine_summary_footnote(const struct fc_machine_summary *summary, unsigned number);

void fc_machine_summary_finish(struct fc_machine_summary *summary);

#endif
