/* Whether credentials that searches found were taken back, kept for the next search: to ask a
 * status list costs more than to find what it is about. For one commit, and no longer than a
 * minute, as lists end. */
#ifndef FC_NODE_CONTROL_RPC_STANDINGS_H
#define FC_NODE_CONTROL_RPC_STANDINGS_H

#include "node/formats/vc_jwt/credential.h"
#include "store/search/run/query.h"

struct fc_standings;
/* Those of what the replica shows now; NULL: it keeps none. They go with it. */
struct fc_standings *fc_standings_of(struct fc_replica *replica, uint64_t now_ms);
/* False: it is not known yet. `standings` may be NULL. */
bool fc_standings_find(const struct fc_standings *standings, const struct fc_query_hit *hit,
                       enum fc_standing_state *state);
void fc_standings_put(struct fc_standings *standings, const struct fc_query_hit *hit,
                      enum fc_standing_state state);

#endif
