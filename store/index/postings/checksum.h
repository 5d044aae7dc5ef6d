/* Index checksums: verify that the search index matches the entries. */
#ifndef FC_STORE_INDEX_POSTINGS_CHECKSUM_H
#define FC_STORE_INDEX_POSTINGS_CHECKSUM_H

#include "store/core/replica/replica.h"

/* Sums over facts such as (entry, field, term). Equal catalogues have equal sums, regardless of
 * document numbering. */
struct fc_index_sums {
    uint64_t terms, facets, places; /* sums of hashes */
    uint64_t term_count, facet_count, documents;
};

/* Computes the sums from all rows of the index, which must be ready. Returns FC_E_CORRUPT if the
 * rows are inconsistent: a document is missing, or the dictionary has the wrong tiers, chunks or
 * row count for a word. */
FC_MUST_USE enum fc_err fc_index_sum_actual(struct fc_replica *replica, struct fc_index_sums *sums);

/* Computes the sums that the index should have, by reading all entries. */
FC_MUST_USE enum fc_err fc_index_sum_expected(struct fc_replica *replica,
                                              struct fc_index_sums *sums);

#endif
