/* The columns of the table of machines. A column has the index of its cell in struct fc_fact_rows.
 */
#ifndef FC_NODE_CONTROL_ROWS_MACHINE_COLUMNS_H
#define FC_NODE_CONTROL_ROWS_MACHINE_COLUMNS_H

#include "node/control/rows/fact_rows.h"

const char *fc_machine_column_name(unsigned column);
const char *fc_machine_column_label(unsigned column, const struct fc_words *words);
/* The order that a click on its heading asks for first, or "". */
const char *fc_machine_column_sort(unsigned column);
/* Whether it is shown only if the reader adds it. */
bool fc_machine_column_is_optional(unsigned column);
/* Whether it holds figures, which are aligned on the right. */
bool fc_machine_column_is_number(unsigned column);

/* Whether one of the first FC_MACHINE_COLUMNS has the attribute. Its own cell is then empty. */
bool fc_machine_has_column(enum fc_attribute attribute);

#endif
