/* The explanations in an answer to SEARCH: why each hit matched, and the suggested filters. */
#ifndef FC_NODE_CONTROL_RPC_SEARCH_SEARCH_REASONS_H
#define FC_NODE_CONTROL_RPC_SEARCH_SEARCH_REASONS_H

#include "store/search/read/query_result.h"
#include "store/util/pack.h"

void fc_reasons_pack(struct fc_buf *out, const struct fc_query_reason *reasons, uint32_t count);
void fc_filters_pack(struct fc_buf *out, const struct fc_query_filter *filters, uint32_t count);

/* The two unpack functions return the count, or 0 after an error. The texts are borrowed from the
 * message. */
uint32_t fc_reasons_unpack(struct fc_unpack *in, struct fc_query_reason reasons[FC_QUERY_REASONS]);
uint32_t fc_filters_unpack(struct fc_unpack *in, struct fc_query_filter filters[FC_QUERY_FILTERS]);

#endif
