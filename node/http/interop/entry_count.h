/* How many entries there are, from the search index: to go through a million takes a second. */
#ifndef FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H
#define FC_NODE_HTTP_INTEROP_ENTRY_COUNT_H

#include "store/replica/replica.h"

/* Those that are seen and have one of these statuses, 1 << enum fc_status each; 0: any of them.
 * FC_E_MISSING: there is no whole index. */
FC_MUST_USE enum fc_err fc_entry_count(struct fc_replica *replica, unsigned statuses,
                                       uint64_t *count);

/* The same of those whose contents are here. FC_E_MISSING: or it takes a look at each. */
FC_MUST_USE enum fc_err fc_entry_count_whole(struct fc_replica *replica, unsigned statuses,
                                             uint64_t *count);

#endif
