/* Assembly: finds the entries that a document links, and describes it with their statements. */
#ifndef FC_STORE_DERIVED_OFFERS_ASSEMBLY_H
#define FC_STORE_DERIVED_OFFERS_ASSEMBLY_H

#include "store/derived/offers/credentials.h"
#include "store/derived/offers/run.h"

/* Sets the job's supplement, and records what it looked up. Finish `out` unless it fails.
 * FC_E_JSON: the content is no document. Store errors, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_assemble(struct fc_offer_run *run, struct fc_offer_job *job,
                                    const struct fc_stored_entry *stored, struct fc_document *out);

/* The credentials of the entry that an IRI leads to in a feed; none if it leads nowhere. They live
 * as long as the run. `job` records the lookup, unless it is NULL. */
FC_MUST_USE enum fc_err fc_linked_credentials(struct fc_offer_run *run, struct fc_offer_job *job,
                                              const struct fc_hash *participant, const char *iri,
                                              struct fc_signed_credentials *out);

#endif
