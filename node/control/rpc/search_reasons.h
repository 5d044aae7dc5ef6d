/* The explanations in an answer to ASK: why each hit matched, and the suggested filters. */
#ifndef FC_NODE_CONTROL_RPC_SEARCH_REASONS_H
#define FC_NODE_CONTROL_RPC_SEARCH_REASONS_H

#include "store/search/read/result.h"
#include "store/util/pack.h"

/* How much a command asks for. An older node refuses a level that it does not know. */
enum fc_ask_level {
    FC_ASK_PLAIN,
    FC_ASK_EXPLAINED,
    FC_ASK_CHECKED, /* such a node also has the facets from number 19 on, and prices with units */
};

void fc_reasons_pack(struct fc_buf *out, const struct fc_query_reason *reasons, uint32_t count);
void fc_filters_pack(struct fc_buf *out, const struct fc_query_filter *filters, uint32_t count);

/* The two unpack functions return the count, or 0 after an error. The texts are borrowed from the
 * message. */
uint32_t fc_reasons_unpack(struct fc_unpack *in, struct fc_query_reason reasons[FC_QUERY_REASONS]);
uint32_t fc_filters_unpack(struct fc_unpack *in, struct fc_query_filter filters[FC_QUERY_FILTERS]);

#endif
