/* The explanations that `fedcat search` prints for people. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_EXPLAIN_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_EXPLAIN_H

#include "store/search/read/result.h"

/* One line that says why a hit matched, or nothing. */
void fc_search_print_reasons(const struct fc_query_hit *hit);
/* The suggested filters in query syntax, and a note if some entries are not fully indexed. */
void fc_search_print_advice(const struct fc_query_filter *filters, uint32_t count,
                            uint64_t truncated);
/* Says how many loose matches were left out, if any, and how to get them. */
void fc_search_print_loose(uint64_t count);
/* Continues a hit's line of facts; nothing if no rule applies. */
void fc_search_print_verdict(enum fc_verdict verdict);
/* Of a search by verdict: says so if it is incomplete, or has no rules to go by. */
void fc_search_print_pending(bool has_rules, uint64_t pending);

#endif
