/* One hit of a search as JSON, by the schema "Hit" of openapi.json. */
#ifndef FC_NODE_CONTROL_SEARCH_HIT_JSON_H
#define FC_NODE_CONTROL_SEARCH_HIT_JSON_H

#include "node/control/rpc/signature.h"
#include "store/search/read/query_result.h"
#include "store/util/json/json.h"

/* Leaves the object open, for the caller to add to and close. `root` is the path that the server's
 * links start with, or NULL for no links. */
void fc_search_hit_json(struct fc_json *json, const struct fc_query_hit *hit, const char *root,
                        const struct fc_hit_check *check);

#endif
