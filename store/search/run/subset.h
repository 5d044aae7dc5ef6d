/* Searching with sets of document numbers, for callers that combine or order matches themselves. A
 * number stands for one content of one entry until the index is rebuilt. Only public entries are
 * searched. All functions return the errors of fc_query_run. */
#ifndef FC_STORE_SEARCH_RUN_SUBSET_H
#define FC_STORE_SEARCH_RUN_SUBSET_H

#include <pthread.h>

#include "store/search/read/postings_cache.h"
#include "store/search/run/query.h"

/* A cache for phrase searches. The index has no word positions, so a phrase is checked by reading
 * the documents. For each recent phrase, this records which documents were read, and which of them
 * have it. Searches of one replica share it across threads and commits. */
struct fc_phrase_checks {
    pthread_mutex_t mutex; /* guards `cache` */
    struct fc_cache cache; /* of the kind fc_phrase_cache */
};

/* A budget for checking phrases. With it, any number of documents can be checked over several
 * searches, each of which reads a limited amount. */
struct fc_phrase_slice {
    struct fc_phrase_checks *checks;
    int64_t bytes_left; /* how much may still be read, for all phrases together */
};

/* Like fc_query_run, but searches only the documents of `within`, or all if that is NULL. Unless
 * `found` is NULL, it gets the set of all matches, which the caller destroys. If `slice` is NULL,
 * phrases are checked as in fc_query_run. Otherwise FC_E_AGAIN means that its budget is used up;
 * repeat the search with a new budget to continue. */
enum fc_err fc_query_run_within(struct fc_replica *replica, const struct fc_query *query,
                                const struct fc_docs *within, struct fc_phrase_slice *slice,
                                struct fc_docs **found, struct fc_query_result **result);

/* Writes the matches among `within` from rank `start` on, in the query's order, without the limits
 * of a search. `*count` is the capacity of `page`, and becomes the number written. */
enum fc_err fc_query_page_within(struct fc_replica *replica, const struct fc_query *query,
                                 const struct fc_docs *within, uint32_t start,
                                 struct fc_query_document *page, size_t *count);

/* Below, `facet` is a facet with text values, or this constant for complete keywords as they are
 * written. */
enum { FC_SUBSET_KEYWORDS = FC_FACETS };

/* Narrows `docs` to those that have a value or, with `prefix`, one that starts with it. */
enum fc_err fc_subset_keep_value(struct fc_replica *replica, unsigned facet, struct fc_span value,
                                 bool prefix, struct fc_docs *docs);

/* Calls `each` for every value of the facet that occurs among `docs`, with its number of documents.
 * The values of FC_FACET_PARTICIPANT are binary participant ids. Spans are valid during the
 * callback. An error from the callback stops the iteration and is returned. */
typedef enum fc_err fc_subset_count_fn(void *ctx, struct fc_span value, uint64_t count);
enum fc_err fc_subset_count(struct fc_replica *replica, unsigned facet, const struct fc_docs *docs,
                            fc_subset_count_fn *each, void *ctx);

#endif
