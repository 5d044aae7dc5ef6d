/* How many entries a search can find, in all and per feed. A head's own count also includes parts,
 * the carriers of the rules, restricted offers, groups and reading keys. */
#ifndef FC_STORE_SEARCH_READ_ENTRY_COUNTS_H
#define FC_STORE_SEARCH_READ_ENTRY_COUNTS_H

#include "store/core/replica/replica.h"

struct fc_search_counts;

/* Reads the index once for any number of feeds. The result holds a read of the replica: destroy it
 * before the next write. FC_E_MISSING: the index is being built. Store errors. */
FC_MUST_USE enum fc_err fc_search_counts_create(struct fc_replica *replica,
                                                struct fc_search_counts **out);
void fc_search_counts_destroy(struct fc_search_counts *counts);

uint64_t fc_search_counts_total(const struct fc_search_counts *counts);
/* 0 for a participant without a feed. Store errors. */
FC_MUST_USE enum fc_err fc_search_counts_of(const struct fc_search_counts *counts,
                                            const struct fc_hash *participant, uint64_t *out);

#endif
