/* Selects documents by their access marks. Both functions return the store's errors, or
 * FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_RUN_MARKED_H
#define FC_STORE_SEARCH_RUN_MARKED_H

#include "store/index/analyser/access_marks.h"
#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* Sets `*docs` to a new set of the matches that have the mark. The caller destroys it, also on
 * error. */
enum fc_err fc_marked_find(const struct fc_query_matches *matches, enum fc_access_mark mark,
                           struct fc_docs **docs);

/* The same, but also removes them from the matches. */
enum fc_err fc_marked_take(struct fc_query_matches *matches, enum fc_access_mark mark,
                           struct fc_docs **docs);

#endif
