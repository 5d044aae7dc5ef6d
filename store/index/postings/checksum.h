/* Checksums that verify the search index. The same sums are computed once from the index and once
 * from the entries. If they differ, the index is wrong. */
#ifndef FC_STORE_INDEX_POSTINGS_CHECKSUM_H
#define FC_STORE_INDEX_POSTINGS_CHECKSUM_H

#include "store/core/replica/replica.h"

/* Each fact that the index records, such as "this entry has this word in this field", is hashed,
 * and the hashes are added up. Equal catalogues therefore have equal sums, however their documents
 * are numbered. */
struct fc_index_sums {
    uint64_t terms, facets, places; /* sums of hashes */
    uint64_t term_count, facet_count, documents;
};

/* Computes the sums from all rows of the index, which must be ready. Returns FC_E_CORRUPT if the
 * rows are inconsistent: a document is missing, or the dictionary has the wrong tiers, chunks or
 * row count for a word. */
enum fc_err fc_index_sum_actual(struct fc_replica *replica, struct fc_index_sums *sums);

/* Computes the sums that the index should have, by reading all entries. */
enum fc_err fc_index_sum_expected(struct fc_replica *replica, struct fc_index_sums *sums);

#endif
