/* A size of a machine shares the attestations of its service
 * (store/model/description/inheritance.h), as long as it is the same thing as far as an auditor is
 * concerned. */
#ifndef FC_STORE_DERIVED_OFFERS_VARIANTS_H
#define FC_STORE_DERIVED_OFFERS_VARIANTS_H

#include "store/derived/offers/run.h"

/* Sets `*out` to the packed attestations of the size's service, which live as long as the run. They
 * are empty if the size adds a provider, party, country, leftover or unrelated category to that
 * service. What they depend on is recorded in `job`. */
FC_MUST_USE enum fc_err fc_variant_service_attestations(struct fc_offer_run *run,
                                                        struct fc_offer_job *job,
                                                        const struct fc_hash *participant,
                                                        const struct fc_description *size,
                                                        struct fc_span *out);

#endif
