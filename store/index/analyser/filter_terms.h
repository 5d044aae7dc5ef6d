/* Filter terms: the facet values, dates and numbers that an entry is counted and filtered by. */
#ifndef FC_STORE_INDEX_ANALYSER_FILTER_TERMS_H
#define FC_STORE_INDEX_ANALYSER_FILTER_TERMS_H

#include "store/index/analyser/analyser.h"

/* Appends them to analyser->terms, which records a failed allocation. They do not count towards
 * the limit on a document's words. */
void fc_filter_terms_add(struct fc_analyser *analyser, const struct fc_document *document);

#endif
