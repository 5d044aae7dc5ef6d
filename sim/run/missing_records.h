/* The signed records that a full node lacks when it starts, apart from those of deltas. */
#ifndef FC_SIM_RUN_MISSING_RECORDS_H
#define FC_SIM_RUN_MISSING_RECORDS_H

#include <stdint.h>

/* Returns the size of the ledger records and heads that the node lacks. A head that is part of a
 * delta in the results is left out, because it counts with that delta. `ctx` is the run. */
uint64_t fc_missing_records_bytes(void *ctx, uint32_t node);

#endif
