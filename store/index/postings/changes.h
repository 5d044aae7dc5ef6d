/* Many changes of one generation that is held, as a large delta brings them. They need no rows that
 * wait: what entries say is worked out on the other cores while the caller writes its own tables,
 * and each row of the index is written once, at the end. */
#ifndef FC_STORE_INDEX_POSTINGS_CHANGES_H
#define FC_STORE_INDEX_POSTINGS_CHANGES_H

#include "store/index/postings/priv.h"

struct fc_changes;
FC_MUST_USE enum fc_err fc_changes_create(struct fc_index *index, uint32_t generation,
                                          struct fc_changes **changes);
void fc_changes_destroy(struct fc_changes *changes); /* NULL is fine; what is not written is lost */

/* All of these may write. An entry comes once, goes once, or goes and then comes. */
FC_MUST_USE enum fc_err fc_changes_add(struct fc_changes *changes, const struct fc_entry *entry,
                                       const struct fc_index_content *content);
/* `merged`: postings have the document. Its content is still in the store. */
FC_MUST_USE enum fc_err fc_changes_remove(struct fc_changes *changes, const struct fc_entry *old,
                                          uint32_t doc, bool merged);
FC_MUST_USE enum fc_err fc_changes_write(struct fc_changes *changes);

#endif
