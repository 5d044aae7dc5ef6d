/* Compares archived results with those of a rerun. Each difference is appended to `out` as an
 * indented line. */
#ifndef FC_SIM_CLI_COMPARE_H
#define FC_SIM_CLI_COMPARE_H

#include "store/util/bytes.h"
#include "store/util/json/json.h"

/* Compares the trace hash and all results in two summaries. Ignores what depends on the machine
 * (wall-clock time, CPU time, memory), what describes the run (names, paths, warnings), and what
 * only the rerun has, since a later release may add measures. */
void fc_compare_summaries(const struct fc_json_value *archived, const struct fc_json_value *rerun,
                          struct fc_buf *out);

/* Compares two CSV files, and shows the first line that differs. Ignores added columns. */
void fc_compare_tables(const char *name, struct fc_span archived, struct fc_span rerun,
                       struct fc_buf *out);

#endif
