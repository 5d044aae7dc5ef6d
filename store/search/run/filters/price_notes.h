/* The notes that say why a search may not have compared all its offers by their cost. */
#ifndef FC_STORE_SEARCH_RUN_FILTERS_PRICE_NOTES_H
#define FC_STORE_SEARCH_RUN_FILTERS_PRICE_NOTES_H

#include "store/search/read/search_run.h"

/* Says that a `price` range does not compare like with like. */
void fc_price_notes_add_unit(struct fc_search_run *run);

/* Says so if the query has a currency, and a match or an offer that was left out cannot be
 * converted to it. An earlier note stays. */
enum fc_err fc_price_notes_add_rates(struct fc_search_run *run);

#endif
