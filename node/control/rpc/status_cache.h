/* Whether credentials that searches found were taken back, kept for the next search: to ask a
 * status list costs more than to find what it is about. For one commit, and no longer than a
 * minute, as lists end. */
#ifndef FC_NODE_CONTROL_RPC_STATUS_CACHE_H
#define FC_NODE_CONTROL_RPC_STATUS_CACHE_H

#include "node/formats/vc_jwt/credential.h"
#include "store/search/run/query.h"

struct fc_status_cache;
/* Those of what the replica shows now; NULL: it keeps none. They go with it. */
struct fc_status_cache *fc_status_cache_of(struct fc_replica *replica, uint64_t now_ms);
/* False: it is not known yet. `standings` may be NULL. */
bool fc_status_cache_find(const struct fc_status_cache *standings, const struct fc_query_hit *hit,
                          enum fc_standing_state *state);
void fc_status_cache_put(struct fc_status_cache *standings, const struct fc_query_hit *hit,
                         enum fc_standing_state state);

#endif
