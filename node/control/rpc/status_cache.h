/* Revocation status cache for search hits, because checking a status list costs more than the
 * search. It is valid for one commit and at most a minute, since lists expire. */
#ifndef FC_NODE_CONTROL_RPC_STATUS_CACHE_H
#define FC_NODE_CONTROL_RPC_STATUS_CACHE_H

#include "node/formats/vc_jwt/credential.h"
#include "store/search/run/query.h"

struct fc_status_cache;
/* The cache for the replica's current state, owned by the replica; NULL if it has none. */
struct fc_status_cache *fc_status_cache_of(struct fc_replica *replica, uint64_t now_ms);
/* Returns false on a cache miss. `standings` may be NULL. */
bool fc_status_cache_find(const struct fc_status_cache *standings, const struct fc_query_hit *hit,
                          enum fc_standing_state *state);
void fc_status_cache_put(struct fc_status_cache *standings, const struct fc_query_hit *hit,
                         enum fc_standing_state state);

#endif
