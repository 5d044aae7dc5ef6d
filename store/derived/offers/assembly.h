/* Assembles an offer from several entries. An offer may refer by IRI to things that other entries
 * of its feed describe, such as its provider or an address. Assembly finds those entries, and adds
 * their statements to the offer's description.
 *
 * A job is the work on one document, and a run holds the caches and replicas that a batch of jobs
 * shares (run.h). */
#ifndef FC_STORE_DERIVED_OFFERS_ASSEMBLY_H
#define FC_STORE_DERIVED_OFFERS_ASSEMBLY_H

#include "store/derived/offers/run.h"
#include "store/derived/offers/signed_credentials.h"

/* Parses the entry `stored` into `out`, together with the statements of the entries that it links.
 * Those statements are also saved in `job->supplement`, for the search index. Every key and subject
 * that was looked up is added to `job->watched`, so that the job runs again when such an entry
 * changes.
 *
 * On success the caller frees `out` with fc_document_finish. Returns FC_E_JSON if the content is
 * not a document, FC_E_NOMEM, or a store error. */
enum fc_err fc_assembly_describe(struct fc_offer_run *run, struct fc_offer_job *job,
                                 const struct fc_stored_entry *stored, struct fc_document *out);

/* Reads the credentials of the entry that an IRI resolves to in a feed. There are none if it does
 * not resolve. They live as long as the run. The lookup is recorded in `job`, unless that is
 * NULL. */
enum fc_err fc_assembly_linked_credentials(struct fc_offer_run *run, struct fc_offer_job *job,
                                           const struct fc_hash *participant, const char *iri,
                                           struct fc_signed_credentials *out);

/* Returns what the entry's state means for its sizes, if it is a service. */
enum fc_service_status fc_assembly_status_of(const struct fc_entry *entry);

/* Reads the entry from which the sizes of the service `iri` inherit. FC_E_MISSING if there is none.
 */
enum fc_err fc_assembly_read_service(struct fc_offer_run *run, const struct fc_hash *participant,
                                     const char *iri, struct fc_arena *arena,
                                     struct fc_stored_entry *out);

#endif
