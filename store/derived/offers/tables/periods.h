/* Stores the periods in which each document of the search index is attested under a certification
 * scheme, for search filters and facets. A search compares the periods with its clock, so nothing
 * has to be written when an attestation expires.
 *
 * Schemes form a hierarchy. For example, "iso-27001:2022" is an edition of the broader scheme
 * "iso-27001". */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_PERIODS_H
#define FC_STORE_DERIVED_OFFERS_TABLES_PERIODS_H

#include "store/derived/offers/tables/pages.h"
#include "store/model/description/attestation.h"
#include "store/util/cache.h"

/* Queues the periods of a document's attestations in `writer`. Attestations that failed a check are
 * skipped. If `remove` is set, it queues the deletion of those periods instead. */
void fc_periods_write(struct fc_page_writer *writer, uint32_t doc,
                      struct fc_attestations attestations, bool remove);

/* The short form of an issuer's id, by which a period says whose register it is from. */
uint32_t fc_periods_issuer_tag(const struct fc_hash *participant);

/* Keeps the documents that are attested for each scheme, until one of their periods starts or ends.
 */
enum { FC_PERIODS_CACHE_BYTES_MAX = 4 * 1024 * 1024 };
extern const struct fc_cache_kind fc_periods_cache;

struct fc_periods_query {
    struct fc_txn *txn;     /* from fc_index_view */
    struct fc_cache *cache; /* of that kind, and entered with the commit that `txn` reads */
    bool of_provider;       /* selects attestations of the provider instead of the offer */
    /* `is_strict` leaves out attestations with a caveat. `doubtful` has the sorted tags of the
     * issuers that have one now (standing.h). */
    bool is_strict;
    struct fc_span doubtful;
    uint64_t now_ms; /* if 0, only attestations without an end count */
    /* Tells the caller how long the result stays true. A query lowers this time to the next start
     * or end among the periods that it reads. */
    uint64_t *next_change_ms;
};

/* Adds the documents that are attested for a scheme, or for one of its editions or levels. Some
 * may be gone or hidden. */
enum fc_err fc_periods_find_attested(const struct fc_periods_query *query,
                                     const struct fc_code *scheme, struct fc_docs *docs);

/* Calls `each` with the attested documents of every scheme that facets count, which is a scheme
 * without its edition. An error from `each` stops the iteration and is returned. */
enum fc_err fc_periods_each(const struct fc_periods_query *query,
                            enum fc_err (*each)(void *ctx, const struct fc_code *scheme,
                                                const struct fc_docs *docs),
                            void *ctx);

#endif
