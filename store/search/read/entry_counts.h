/* Counts the entries that a search can find, in total and for each feed. The count in a feed's head
 * can be higher, because it includes entries that searches do not list: the parts of large
 * datasets, the entries that carry the federation's rules, restricted offers, groups and reading
 * keys. */
#ifndef FC_STORE_SEARCH_READ_ENTRY_COUNTS_H
#define FC_STORE_SEARCH_READ_ENTRY_COUNTS_H

#include "store/core/replica/replica.h"

struct fc_search_counts;

/* Reads the index once for any number of feeds. The result keeps a read transaction open, so
 * destroy it before the next write. Returns FC_E_MISSING while the index is being built, or the
 * store's errors. */
enum fc_err fc_search_counts_create(struct fc_replica *replica, struct fc_search_counts **out);
void fc_search_counts_destroy(struct fc_search_counts *counts);

uint64_t fc_search_counts_total(const struct fc_search_counts *counts);

/* Counts one feed's entries, or gives 0 if the participant has no feed. Returns the store's
 * errors. */
enum fc_err fc_search_counts_of(const struct fc_search_counts *counts,
                                const struct fc_hash *participant, uint64_t *out);

#endif
