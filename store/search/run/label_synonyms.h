/* Query expansion with the operator's thesauri: finds the documents that have any label of the
 * concepts that store/search/thesaurus/label_match.h chose. */
#ifndef FC_STORE_SEARCH_RUN_LABEL_SYNONYMS_H
#define FC_STORE_SEARCH_RUN_LABEL_SYNONYMS_H

#include "store/search/run/priv.h"

/* Adds to the unit of word number `word` the synonyms of the label that covers it, if any. Call it
 * for each word in order, then finish `labels->found`. */
FC_MUST_USE enum fc_err fc_label_synonyms_add(struct fc_search_run *run,
                                              struct fc_run_labels *labels, size_t word,
                                              struct fc_unit *unit);

#endif
