/* Query expansion with the thesauri that the operator has loaded. A label is a name of a concept in
 * one language. store/search/thesaurus/label_match.h finds the labels among the query's words. This
 * module then finds the documents that have any other label of the same concepts. */
#ifndef FC_STORE_SEARCH_RUN_LABEL_SYNONYMS_H
#define FC_STORE_SEARCH_RUN_LABEL_SYNONYMS_H

#include "store/search/run/priv.h"

/* If query word number `word` is part of a label, adds the documents with that label's synonyms to
 * `unit`, which collects the word's documents. Call this for each word in order, and then free
 * `labels->found` with fc_unit_finish. */
enum fc_err fc_label_synonyms_add(struct fc_search_run *run, struct fc_run_labels *labels,
                                  size_t word, struct fc_unit *unit);

#endif
