/* Display forms of label and theme facet values. The index folds them, so that "ISO/IEC 27001" and
 * "Iso/iec 27001" are one value; results show the most common spelling. */
#ifndef FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H
#define FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H

#include "store/search/read/search_run.h"

extern const struct fc_cache_kind fc_spelling_cache;

/* The display form of a label, a theme or a provider's IRI, owned by the result. It is sampled
 * from a few documents and cached for the next thousand commits. It is an IRI if they give a label
 * or theme only as that. */
FC_MUST_USE enum fc_err fc_run_spelled(struct fc_search_run *run, enum fc_facet facet,
                                       struct fc_span value, struct fc_span *name);

#endif
