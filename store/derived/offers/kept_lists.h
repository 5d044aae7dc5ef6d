/* The replica's own copies of trusted status lists that revoke something. They count like lists
 * that a feed carries, so deleting the newest list from its feed undoes no revocation, and the node
 * can publish it again. They are in table LOCAL, which outlives the index.
 *
 * 'S' the list's name, its digest -> its date, the credential */
#ifndef FC_STORE_DERIVED_OFFERS_KEPT_LISTS_H
#define FC_STORE_DERIVED_OFFERS_KEPT_LISTS_H

#include "store/derived/offers/run.h"

struct fc_kept_list {
    struct fc_offer_name name;
    struct fc_hash digest;
    uint64_t from_ms;
    struct fc_span credential;
};

/* Encodes a list and appends it to `lists`, the buffer in which a job collects them. */
void fc_kept_list_append(struct fc_buf *lists, const struct fc_kept_list *list);

/* Stores the lists in such a buffer, and deletes their older versions. Needs the write
 * transaction. */
FC_MUST_USE enum fc_err fc_kept_lists_write(struct fc_replica *replica, struct fc_span lists);

/* Appends a struct fc_kept_list for each version of the named list, or of all lists if `name` is
 * NULL. Their credentials are borrowed from the store. */
FC_MUST_USE enum fc_err fc_kept_lists_find(struct fc_txn *txn, const struct fc_offer_name *name,
                                           struct fc_buf *out);

#endif
