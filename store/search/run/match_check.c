#include "store/search/run/match_check.h"

#include "store/search/run/phrases.h"

enum fc_err fc_query_matches_has(const struct fc_query_matches *matches,
                                 const struct fc_hash *participant, const struct fc_hash *key_hash,
                                 bool *has)
{
    struct fc_search_run *run = matches->run;
    struct fc_feed feed;
    uint32_t number = 0;
    enum fc_err err = fc_replica_feed(run->replica, participant, &feed);
    if (err == FC_OK)
        err = fc_index_doc_find(run->txn, feed.generation, key_hash, &number);
    *has = err == FC_OK && fc_docs_has(run->found, number);
    if (*has)
        return fc_phrases_check(run, number, has);
    return err == FC_E_MISSING ? FC_OK : err;
}

bool fc_query_matches_are_spent(const struct fc_query_matches *matches)
{
    return matches->at_most && !fc_phrases_may_read(matches->run);
}
