/* All entries that match a query, as a set to walk or to test against: no ranking and no hits.
 * fc_query_matches_open (store/search/run/query.h) makes one. */
#ifndef FC_STORE_SEARCH_READ_MATCHES_H
#define FC_STORE_SEARCH_READ_MATCHES_H

#include "store/core/replica/replica.h"

struct fc_search_run;

struct fc_query_matches {
    struct fc_search_run *run; /* the search; its set `found` holds the matches */
    uint64_t count;
    /* The query has a phrase that was not checked in all of them (store/search/run/phrases.h).
     * `count` is then an upper bound, and fc_query_matches_from lists candidates for
     * fc_query_matches_has. */
    bool at_most;
    /* Identifies this build of the index. Document numbers are valid only within one epoch. */
    uint64_t epoch;
};

/* Documents are numbered in order of arrival; a changed entry gets a new number. */
struct fc_query_document {
    uint32_t number;
    struct fc_hash participant, key_hash;
};

/* Finds the first match whose number is at least `from`. Returns FC_E_MISSING if there is none, or
 * the store's errors. */
enum fc_err fc_query_matches_from(const struct fc_query_matches *matches, uint32_t from,
                                  struct fc_query_document *document);

#endif
