/* Filters on an entry's description: licence, format, place, dates, price and the like. */
#ifndef FC_STORE_SEARCH_RUN_FILTERS_H
#define FC_STORE_SEARCH_RUN_FILTERS_H

#include "store/search/read/run.h"

/* Adds the documents that match a term of such a field, or of valid-from or valid-until. FC_E_ARG:
 * its value is not valid (fc_query_value). */
FC_MUST_USE enum fc_err fc_run_filter(struct fc_run *run, const struct fc_query_term *term,
                                      struct fc_docs *docs);
/* Iterates over the country codes that a code stands for: itself and, for "EU", the member states.
 * `index` counts from 0; NULL after the last. */
const char *fc_country_part(const char *code, size_t index);
/* Adds the documents with a whole value of a facet in FC_FACET_DESCRIPTION_TABLE. */
FC_MUST_USE enum fc_err fc_run_filter_value(struct fc_run *run, enum fc_facet facet,
                                            struct fc_span value, struct fc_docs *docs);

#endif
