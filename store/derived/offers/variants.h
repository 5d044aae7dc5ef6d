/* A size of a machine shares the attestations of its service
 * (store/model/description/inheritance.h), as long as it is the same thing as far as an auditor is
 * concerned. */
#ifndef FC_STORE_DERIVED_OFFERS_VARIANTS_H
#define FC_STORE_DERIVED_OFFERS_VARIANTS_H

#include "store/derived/offers/attest.h"

/* If the attester's offer is a size, sets `inherited` to the packed attestations of its service,
 * which live as long as the run. Sets `differs_from_service` if the size adds a provider, party,
 * country, leftover or unrelated category. What they depend on is recorded in the attester's job.
 */
enum fc_err fc_variant_inherit(struct fc_attester *attester);

#endif
