/* The replica's own copies of trusted status lists that revoke something. They count like carried
 * ones, so a carrier that deletes the newest list undoes no revocation, and the node can publish it
 * again. They are in table LOCAL, which outlives the index.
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

/* Appends one to those that a job wants kept. */
void fc_kept_list_append(struct fc_buf *lists, const struct fc_kept_list *list);
/* Stores them, and deletes older versions. Needs the write transaction. */
FC_MUST_USE enum fc_err fc_kept_lists_write(struct fc_replica *replica, struct fc_span lists);

/* Appends a struct fc_kept_list for each version of a list or, with NULL, of all lists. Their
 * credentials are borrowed from the store. */
FC_MUST_USE enum fc_err fc_kept_lists_find(struct fc_txn *txn, const struct fc_offer_name *name,
                                           struct fc_buf *out);

#endif
