/* Finds the text to show for a value of the label, theme or provider facet. The index folds the
 * case of labels and themes, so that "ISO/IEC 27001" and "Iso/iec 27001" are one value. Results
 * show the spelling that is most common in the documents. For a provider's IRI, they show its
 * name. */
#ifndef FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H
#define FC_STORE_SEARCH_READ_FACET_DISPLAY_NAMES_H

#include "store/search/read/search_run.h"

/* The parameters of the cache `spellings` in struct fc_query_memory. */
extern const struct fc_cache_kind fc_spelling_cache;

/* Sets `*name` to the display form of `value`, which is a label, a theme or a provider's IRI as the
 * index has it. The form is taken from a few documents that have the value, and is cached for the
 * next thousand commits. If those documents give the label or theme only as an IRI, the form is
 * that IRI. `*name` is owned by the search's result, or is `value` itself if no form was found. */
enum fc_err fc_run_spelled(struct fc_search_run *run, enum fc_facet facet, struct fc_span value,
                           struct fc_span *name);

#endif
