/* Finds documents by identifiers other than their entry's key, such as the hash of their content or
 * their issuer (store/index/analyser/identifier_terms.h).
 *
 * `matches` is the open result of a query. All functions read the index through it, and remove from
 * their output every document that is not among those matches. They return the store's errors, or
 * FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_RUN_IDENTIFIERS_H
#define FC_STORE_SEARCH_RUN_IDENTIFIERS_H

#include "store/index/analyser/identifier_terms.h"
#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* For each i below `count`, adds to docs[i] the documents whose number in `column` is values[i].
 * The column is read only once. The values are 32-bit hashes and can collide, so the caller must
 * verify the documents. */
enum fc_err fc_identifiers_find(const struct fc_query_matches *matches, enum fc_column column,
                                const uint32_t *values, size_t count, struct fc_docs *const *docs);

/* Narrows the matches themselves to the documents whose number in `column` is one of `values`,
 * which are sorted. Unlike fc_identifiers_find, it suits many values. */
enum fc_err fc_identifiers_keep(struct fc_query_matches *matches, enum fc_column column,
                                const uint32_t *values, size_t count);
/* Adds the documents that name this issuer. */
enum fc_err fc_identifiers_issued(const struct fc_query_matches *matches, struct fc_span issuer,
                                  struct fc_docs *docs);

/* Adds the documents of a feed. */
enum fc_err fc_identifiers_published(const struct fc_query_matches *matches,
                                     const struct fc_feed *feed, struct fc_docs *docs);

/* Narrows the matches themselves: to the Gaia-X documents if `gaia_x` is true, and otherwise to all
 * other documents. */
enum fc_err fc_identifiers_keep_gaia_x(struct fc_query_matches *matches, bool gaia_x);

/* A copy of the open matches without the entries whose content is missing or withheld. The caller
 * destroys it, also on error. */
enum fc_err fc_identifiers_with_content(const struct fc_query_matches *matches,
                                        struct fc_docs **docs);

#endif
