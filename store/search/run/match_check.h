/* Tests single entries against a query's matches, including its phrases. */
#ifndef FC_STORE_SEARCH_RUN_MATCH_CHECK_H
#define FC_STORE_SEARCH_RUN_MATCH_CHECK_H

#include "store/search/read/matches.h"

/* Tests whether an entry matches. Returns the store's errors. */
enum fc_err fc_query_matches_has(const struct fc_query_matches *matches,
                                 const struct fc_hash *participant, const struct fc_hash *key_hash,
                                 bool *has);

/* Whether those tests have read as many documents as one request should. */
bool fc_query_matches_are_spent(const struct fc_query_matches *matches);

#endif
