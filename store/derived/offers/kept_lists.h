/* The replica's own copies of status lists. A status list is a credential in which a trusted issuer
 * marks the labels that it has revoked or suspended. It arrives as an entry of any feed.
 *
 * The replica keeps a copy of each list that marks something. Deleting the entry therefore undoes
 * no revocation, and the node can publish the list again. The copies are in table LOCAL, which
 * survives a rebuild of the search index. A row's key is 'S', the list's name and its digest. Its
 * value is the list's date and the credential. */
#ifndef FC_STORE_DERIVED_OFFERS_KEPT_LISTS_H
#define FC_STORE_DERIVED_OFFERS_KEPT_LISTS_H

#include "store/derived/offers/run.h"

struct fc_kept_list {
    struct fc_offer_name name; /* a hash of its issuer and URL, the same for all versions */
    struct fc_hash digest;     /* of this version's credential */
    uint64_t from_ms;          /* its date: the start of its validity */
    struct fc_span credential;
};

/* Encodes a list and appends it to `lists`, the buffer in which a job collects them. */
void fc_kept_list_append(struct fc_buf *lists, const struct fc_kept_list *list);

/* Stores the lists in such a buffer, and deletes their older versions. Needs the write
 * transaction. */
enum fc_err fc_kept_lists_write(struct fc_replica *replica, struct fc_span lists);

/* Appends a struct fc_kept_list for each version of the named list, or of all lists if `name` is
 * NULL. Their credentials are borrowed from the store. */
enum fc_err fc_kept_lists_find(struct fc_txn *txn, const struct fc_offer_name *name,
                               struct fc_buf *out);

/* Appends the credential of one of all the kept lists. Returns FC_E_MISSING past the last. */
enum fc_err fc_kept_list_at(struct fc_replica *replica, size_t index, struct fc_buf *out);

#endif
