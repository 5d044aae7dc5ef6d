/* The limits on the memory and the steps of one document. */
#ifndef FC_STORE_RDF_JSONLD_READER_H
#define FC_STORE_RDF_JSONLD_READER_H

#include "store/rdf/jsonld/internal.h"

void fc_ld_say_bound(struct fc_ld *ld); /* reports that it expands beyond the limit */

/* The error after a failed allocation. A macro, so that the static analyser sees at any depth of
 * calls that it is never FC_OK. */
#define fc_ld_no_memory(ld) ((ld)->into->full ? (fc_ld_say_bound(ld), FC_E_BOUND) : FC_E_NOMEM)

/* FC_E_BOUND, with the fault, once the steps are used up. */
FC_MUST_USE static inline enum fc_err fc_ld_spend(struct fc_ld *ld, uint64_t steps)
{
    if (steps > ld->steps) {
        fc_ld_say_bound(ld);
        return FC_E_BOUND;
    }
    ld->steps -= steps;
    return FC_OK;
}

#endif
