/* Display forms of label and theme facet values. The index folds them, so that "ISO/IEC 27001" and
 * "Iso/iec 27001" are one value; results show the most common spelling. */
#ifndef FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H
#define FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H

#include "store/search/read/search_run.h"

/* The parameters of the cache `spellings` in struct fc_query_memory. */
extern const struct fc_cache_kind fc_spelling_cache;

/* Finds the display form of a label, a theme or a provider's IRI. `*name` is owned by the result,
 * or is `value` itself. It is sampled from a few documents and cached for the next thousand
 * commits. It is an IRI if those documents give the label or theme only as an IRI. */
FC_MUST_USE enum fc_err fc_run_spelled(struct fc_search_run *run, enum fc_facet facet,
                                       struct fc_span value, struct fc_span *name);

#endif
