/* Texts of facets' values by their numbers, kept from search to search of one commit: a count goes
 * through numbers, and each answer wants the texts of some hundred of them. */
#ifndef FC_STORE_SEARCH_READ_VALUES_H
#define FC_STORE_SEARCH_READ_VALUES_H

#include "store/search/read/search_run.h"

enum { FC_VALUES_NUMBERS_MAX = 65536 }; /* of one facet: greater ones are not kept */

void fc_values_destroy(struct fc_values *values); /* NULL is fine */

/* The text, as long as the run lasts; false: it is not kept. */
bool fc_run_value_text(const struct fc_search_run *run, unsigned facet, uint32_t number,
                       struct fc_span *text);
/* Copies it, if there is room and the commit is one that others will see as it is. */
void fc_run_keep_value(struct fc_search_run *run, unsigned facet, uint32_t number,
                       struct fc_span text);
/* The values of each document (store/search/read/facet_cache.h). NULL: out of memory. */
struct fc_facet_cache *fc_run_facet_cache(struct fc_search_run *run);

#endif
