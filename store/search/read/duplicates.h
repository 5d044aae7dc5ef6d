/* Entries that hold one dataset: one that several catalogues have, and several participants offer.
 * They have one name, and the same key, or the same identifier and publisher, or one gives the
 * other's address as its source; what holds for two pairs holds for all of them.
 *
 * First goes whom the others' entries name, as publisher or source or by the domain of an address;
 * then whoever was admitted first. What an entry says of its own participant does not count, so
 * that nobody gets before another by what he writes. */
#ifndef FC_STORE_SEARCH_READ_DUPLICATES_H
#define FC_STORE_SEARCH_READ_DUPLICATES_H

#include "store/search/read/run.h"

/* Of a name that more entries have, none is taken for another. */
enum { FC_DUPLICATES_MAX = FC_QUERY_OTHERS_MAX + 1 };

struct fc_duplicate {
    uint32_t doc;
    struct fc_query_origin origin; /* kept with the result */
};
/* All that hold what `doc` holds, itself among them, in that order. */
FC_MUST_USE enum fc_err fc_run_duplicates(struct fc_run *run, uint32_t doc,
                                          struct fc_duplicate twins[FC_DUPLICATES_MAX],
                                          uint32_t *count);

#endif
