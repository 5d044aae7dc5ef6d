/* Index checksums: verify that the search index matches the entries. */
#ifndef FC_STORE_INDEX_POSTINGS_CHECKSUM_H
#define FC_STORE_INDEX_POSTINGS_CHECKSUM_H

#include "store/core/replica/replica.h"

/* Sums over facts such as (entry, field, term); equal catalogues have equal sums regardless of
 * document numbering. `actual` is computed from the index rows, `expected` from the entries. Reads
 * everything. The index must be ready. FC_E_CORRUPT for inconsistent rows: missing documents, or
 * words whose tiers, chunks or row count differ in the dictionary. */
struct fc_index_sums {
    uint64_t terms, facets, places; /* sums of hashes */
    uint64_t term_count, facet_count, documents;
};
FC_MUST_USE enum fc_err fc_index_sum_actual(struct fc_replica *replica, struct fc_index_sums *sums);
FC_MUST_USE enum fc_err fc_index_sum_expected(struct fc_replica *replica,
                                              struct fc_index_sums *sums);

#endif
