/* Batched index updates for many changes to current generations. They bypass the pending rows:
 * entries are analysed on other cores while the caller writes its own tables, and each index row is
 * written once, at the end. */
#ifndef FC_STORE_INDEX_POSTINGS_CHANGES_H
#define FC_STORE_INDEX_POSTINGS_CHANGES_H

#include "store/index/postings/priv.h"

struct fc_changes;
FC_MUST_USE enum fc_err fc_changes_create(struct fc_index *index, struct fc_changes **changes);
void fc_changes_destroy(struct fc_changes *changes); /* NULL is fine; unwritten changes are lost */

/* All of these may write. An entry is added once, removed once, or removed and then added. */
FC_MUST_USE enum fc_err fc_changes_add(struct fc_changes *changes, uint32_t generation,
                                       const struct fc_entry *entry,
                                       const struct fc_observed_content *content);
/* `merged`: the document is in the postings. Its content is still in the store. */
FC_MUST_USE enum fc_err fc_changes_remove(struct fc_changes *changes, uint32_t generation,
                                          const struct fc_entry *old, uint32_t doc, bool merged);
FC_MUST_USE enum fc_err fc_changes_write(struct fc_changes *changes);

#endif
