/* A service's certificates, categories and themes are repeated in each of its sizes. Once a phrase
 * has been found among them in one size, the others need not be parsed. */
#ifndef FC_STORE_SEARCH_RUN_INHERITED_PHRASES_H
#define FC_STORE_SEARCH_RUN_INHERITED_PHRASES_H

#include "store/search/read/search_run.h"

/* `run->phrase_text` holds `doc`, which has the phrase. If that is a size which inherits the
 * phrase, adds to `matching` those of `candidates` that inherit the same statements, as many as the
 * budget of `run->slice` allows. Only for a search without views. Returns the store's errors, or
 * FC_E_NOMEM. */
enum fc_err fc_inherited_phrase_spread(struct fc_search_run *run, const struct fc_phrase *phrase,
                                       uint32_t doc, const struct fc_docs *candidates,
                                       struct fc_docs *matching);

/* Whether the document is a size, and links to no entry but its service. */
bool fc_inherited_phrase_is_possible(const struct fc_run_text *text);

#endif
