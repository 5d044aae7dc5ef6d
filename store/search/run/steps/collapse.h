/* Collapsing: of the matches of one service or provider, only one is listed. It is the one that
 * `sort:monthly` would put first, or else the newest. FC_COLLAPSE_AUTO prefers those that the query
 * names. A group lies within one participant's feed, but spans the public catalogue and the
 * reader's private views. With `fill_to`, a few groups each list their best matches. */
#ifndef FC_STORE_SEARCH_RUN_STEPS_COLLAPSE_H
#define FC_STORE_SEARCH_RUN_STEPS_COLLAPSE_H

#include "store/search/read/search_run.h"

struct fc_collapsed; /* the groups of one search */

/* Takes the others out of `run->found`, unless the query does not collapse. End it even after an
 * error. */
enum fc_err fc_collapse_begin(struct fc_search_run *run, struct fc_collapsed **out);

/* Puts them back, sets `more` in the hits, and frees the groups. */
void fc_collapse_end(struct fc_search_run *run, struct fc_collapsed *collapsed);

#endif
