/* Finds documents by their secondary identifiers (store/index/analyser/identifier_terms.h). All
 * functions read the index through `matches`, and leave only documents that are among those
 * matches. They return the store's errors, or FC_E_NOMEM. */
#ifndef FC_STORE_SEARCH_RUN_IDENTIFIERS_H
#define FC_STORE_SEARCH_RUN_IDENTIFIERS_H

#include "store/index/analyser/identifier_terms.h"
#include "store/index/postings/docs.h"
#include "store/search/read/matches.h"

/* Adds to docs[i] the documents that have values[i] in a column, in one pass over it. The values
 * are short hashes, so the caller must verify the documents. */
FC_MUST_USE enum fc_err fc_identifiers_find(const struct fc_query_matches *matches,
                                            enum fc_column column, const uint32_t *values,
                                            size_t count, struct fc_docs *const *docs);

/* Adds the documents that name this issuer. */
FC_MUST_USE enum fc_err fc_identifiers_issued(const struct fc_query_matches *matches,
                                              struct fc_span issuer, struct fc_docs *docs);

/* Adds the documents of a feed. */
FC_MUST_USE enum fc_err fc_identifiers_published(const struct fc_query_matches *matches,
                                                 const struct fc_feed *feed, struct fc_docs *docs);

/* Narrows the matches themselves to the Gaia-X documents, or else to all others. */
FC_MUST_USE enum fc_err fc_identifiers_keep_gaia_x(struct fc_query_matches *matches, bool gaia_x);

/* A copy of the open matches without the entries whose content is missing or withheld. The caller
 * destroys it, also on error. */
FC_MUST_USE enum fc_err fc_identifiers_with_content(const struct fc_query_matches *matches,
                                                    struct fc_docs **docs);

#endif
