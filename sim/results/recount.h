/* Recomputes the headline figures of a run of full nodes from its raw events, as a researcher would
 * from events.jsonl. It shares no bookkeeping with the summary: it takes from the results only the
 * list of deltas, and which nodes are dishonest. It keeps every event but the messages, so it suits
 * the small runs of `fedcat-sim check`. */
#ifndef FC_SIM_RESULTS_RECOUNT_H
#define FC_SIM_RESULTS_RECOUNT_H

#include "sim/results/results.h"

struct fc_recount_event;

struct fc_recount { /* all zero at first */
    struct fc_recount_event *events;
    uint32_t count, cap;
    uint64_t measured_bytes; /* of the messages so far */
};

void fc_recount_add(struct fc_results *results, const struct fc_results_event *event);

/* Call after fc_results_finish. Returns FC_E_FORMAT, with the first figure that differs in `error`,
 * or FC_E_NOMEM. */
enum fc_err fc_recount_compare(const struct fc_results *results, const struct fc_summary *summary,
                               struct fc_error *error);

#endif
