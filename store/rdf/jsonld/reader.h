/* Enforces the JSON-LD reader's limits on memory and work for one document, so that a small,
 * hostile document cannot use much of either. Work is counted in "steps", such as a lookup or a
 * term definition. jsonld.h has the numbers. */
#ifndef FC_STORE_RDF_JSONLD_READER_H
#define FC_STORE_RDF_JSONLD_READER_H

#include "store/rdf/jsonld/internal.h"

/* Records that the document exceeds the limit on memory or steps, unless an error is already set.
 */
void fc_ld_report_limit(struct fc_ld *ld);

/* Gives the error to return after a failed allocation. If the arena has reached its limit, this
 * records a message and gives FC_E_BOUND. Otherwise it gives FC_E_NOMEM. It is a macro so that the
 * static analyser sees, at any depth of calls, that the result is never FC_OK. */
#define fc_ld_no_memory(ld)                                                                        \
    ((ld)->current_arena->over_limit ? (fc_ld_report_limit(ld), FC_E_BOUND) : FC_E_NOMEM)

/* Takes steps from the work budget. If too few are left, records that and returns FC_E_BOUND. */
static inline enum fc_err fc_ld_spend(struct fc_ld *ld, uint64_t steps)
{
    if (steps > ld->steps_left) {
        fc_ld_report_limit(ld);
        return FC_E_BOUND;
    }
    ld->steps_left -= steps;
    return FC_OK;
}

/* Spends steps where no error can be returned. The budget stops at 0, and the next fc_ld_spend then
 * fails. */
static inline void fc_ld_spend_unchecked(struct fc_ld *ld, uint64_t steps)
{
    ld->steps_left -= steps < ld->steps_left ? steps : ld->steps_left;
}

#endif
