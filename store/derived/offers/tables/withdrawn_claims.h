/* Stores, for each document of the search index, the certification schemes that it claims only with
 * certificates that their issuers have withdrawn. The filter `certified` leaves those out. */
#ifndef FC_STORE_DERIVED_OFFERS_TABLES_WITHDRAWN_CLAIMS_H
#define FC_STORE_DERIVED_OFFERS_TABLES_WITHDRAWN_CLAIMS_H

#include "store/derived/offers/tables/pages.h"
#include "store/model/description/description.h"

/* Appends a document's record, which is empty if none of its claims has been withdrawn. */
void fc_withdrawn_claims_pack(struct fc_desc_certificates claims,
                              struct fc_attestations attestations, struct fc_buf *out);

/* Queues a document's record in `writer`. An empty one deletes it. */
void fc_withdrawn_claims_write(struct fc_page_writer *writer, uint32_t doc, struct fc_span record);

/* Adds the documents whose claim of the scheme has been withdrawn: to `of_provider` if the issuer
 * has named only their provider, and otherwise to `of_offer`. Some may be gone or hidden. */
enum fc_err fc_withdrawn_claims_find(struct fc_txn *txn, const struct fc_code *scheme,
                                     struct fc_docs *of_offer, struct fc_docs *of_provider);

#endif
