/* The rows of faults.csv: when each fault began and ended, and when its decisions had spread. */
#include <stdio.h>

#include "sim/results/csv.h"
#include "sim/results/priv.h"

enum { CHUNK_BYTES = 1 << 16 };

uint32_t fc_results_fault(struct fc_results *results, uint64_t at_us, const char *what,
                          uint32_t nodes)
{
    fc_results_clock(results, at_us);
    if (results->fault_count >= FC_RESULTS_FAULTS_MAX) {
        results->overflows.faults++;
        return FC_RESULTS_NONE;
    }
    if (!fc_results_room(results, &results->faults, &results->fault_cap, results->fault_count,
                         sizeof *results->faults))
        return FC_RESULTS_NONE;

    struct fc_result_fault *fault = &results->faults[results->fault_count];
    *fault = (struct fc_result_fault){.nodes = nodes,
                                      .at_us = at_us,
                                      .end_us = UINT64_MAX,
                                      .lifted_us = UINT64_MAX,
                                      .recovery = FC_RESULTS_NONE};
    snprintf(fault->what, sizeof fault->what, "%s", what);
    return results->fault_count++;
}

void fc_results_fault_nodes(struct fc_results *results, uint32_t index, uint32_t nodes)
{
    if (index < results->fault_count)
        results->faults[index].nodes = nodes;
}

void fc_results_fault_lifted(struct fc_results *results, uint64_t at_us, uint32_t index)
{
    if (index >= results->fault_count || results->faults[index].lifted_us != UINT64_MAX)
        return;
    results->faults[index].lifted_us = at_us;
    if (at_us > results->faults[index].at_us)
        results->periods.last_lifted_us = at_us;
}

void fc_results_fault_end(struct fc_results *results, uint64_t at_us, uint32_t index)
{
    fc_results_clock(results, at_us);
    if (index >= results->fault_count || results->faults[index].end_us != UINT64_MAX)
        return;
    fc_results_fault_lifted(results, at_us, index);
    results->faults[index].end_us = at_us;
    results->faults[index].recovery = fc_recovery_begin(results, at_us);
}

void fc_results_decision(struct fc_results *results, uint32_t index)
{
    if (index < results->fault_count)
        results->faults[index].decisions++;
}

void fc_results_decision_spread(struct fc_results *results, uint64_t at_us, uint32_t index)
{
    if (index >= results->fault_count)
        return;
    struct fc_result_fault *fault = &results->faults[index];
    fault->decisions_spread++;
    if (at_us > fault->decided_us)
        fault->decided_us = at_us;
}

void fc_results_fault_rows(const struct fc_results *results, uint32_t *next, struct fc_buf *out)
{
    for (; *next < results->fault_count && out->len < CHUNK_BYTES; ++*next) {
        const struct fc_result_fault *fault = &results->faults[*next];
        const bool has_ended = fault->recovery != FC_RESULTS_NONE;
        const bool has_spread = fault->decisions > 0 && fault->decisions_spread == fault->decisions;
        struct fc_recovery recovery = {};
        if (has_ended)
            recovery = results->recoveries.list[fault->recovery];

        fc_csv_uint(out, fault->at_us);
        fc_csv_text(out, fault->what);
        fc_csv_uint(out, fault->nodes);
        fc_csv_uint_if(out, has_ended, fault->end_us);
        fc_csv_uint_if(out, has_ended && recovery.pending == 0, recovery.done_us - fault->end_us);
        fc_csv_uint(out, recovery.missing_bytes);
        fc_csv_uint(out, recovery.bytes);
        fc_csv_uint_if(out, has_spread, fault->decided_us - fault->at_us);
        fc_csv_end(out);
    }
}
