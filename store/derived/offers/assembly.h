/* Assembly: finds the entries that a document links, and describes it with their statements. */
#ifndef FC_STORE_DERIVED_OFFERS_ASSEMBLY_H
#define FC_STORE_DERIVED_OFFERS_ASSEMBLY_H

#include "store/derived/offers/run.h"
#include "store/derived/offers/signed_credentials.h"

/* Describes `stored` together with the entries that it links. Sets the job's supplement, and adds
 * the names that were looked up to its watch list. On success the caller finishes `out`. Returns
 * FC_E_JSON if the content is not a document, FC_E_NOMEM, or a store error. */
FC_MUST_USE enum fc_err fc_assembly_describe(struct fc_offer_run *run, struct fc_offer_job *job,
                                             const struct fc_stored_entry *stored,
                                             struct fc_document *out);

/* Reads the credentials of the entry that an IRI resolves to in a feed. There are none if it does
 * not resolve. They live as long as the run. The lookup is recorded in `job`, unless that is
 * NULL. */
FC_MUST_USE enum fc_err fc_assembly_linked_credentials(struct fc_offer_run *run,
                                                       struct fc_offer_job *job,
                                                       const struct fc_hash *participant,
                                                       const char *iri,
                                                       struct fc_signed_credentials *out);

#endif
