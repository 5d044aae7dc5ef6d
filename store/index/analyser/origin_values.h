/* What the index holds of who speaks in an offer, as three kinds of filter item:
 *
 * - FC_FILTER_ORIGIN: each of an offer's marks (origin.h), and no value if it names a provider.
 * - FC_FILTER_LIST: the list entry that an offer names, and no value if it names any.
 * - FC_FILTER_LIST_CHECK: of a list entry, when it was checked and how long that lasts. */
#ifndef FC_STORE_INDEX_ANALYSER_ORIGIN_VALUES_H
#define FC_STORE_INDEX_ANALYSER_ORIGIN_VALUES_H

#include "store/core/record/record.h"
#include "store/index/analyser/filter_values.h"
#include "store/model/description/origin.h"

struct fc_filter_item fc_origin_item(uint64_t mark);
struct fc_filter_item fc_list_member_item(const struct fc_hash *list_key_hash);
bool fc_list_check_read(struct fc_span value, struct fc_list_check *out);

void fc_origin_terms_add(struct fc_buf *terms, const struct fc_entry *entry, struct fc_span content,
                         const struct fc_document *document);

#endif
