/* A shortcut for the most common jobs: an offer whose links lead to no entry of its feed, or only
 * to the service that it was indexed with, and about which there is no evidence. Its only new
 * result is a watch list. The index has hashes of the links (identifier_terms.h), so the document
 * need not be read and parsed a second time. */
#ifndef FC_STORE_DERIVED_OFFERS_UNRESOLVED_LINKS_H
#define FC_STORE_DERIVED_OFFERS_UNRESOLVED_LINKS_H

#include "store/derived/offers/run.h"

/* If the shortcut applies, fills `job->watched` and sets `*is_done`; the stored supplement is then
 * right. In any doubt it leaves the job as it was. `located` is the result of fc_layer_locate for
 * the job's document. */
enum fc_err fc_unresolved_links_watch(struct fc_offer_run *run, struct fc_offer_job *job,
                                      const struct fc_stored_entry *located,
                                      struct fc_span supplement, bool *is_done);

#endif
