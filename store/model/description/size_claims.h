/* What a size may state without losing its service's attestations: only the providers, parties,
 * countries and laws that the service has, and categories that are related to the service's. */
#ifndef FC_STORE_MODEL_DESCRIPTION_SIZE_CLAIMS_H
#define FC_STORE_MODEL_DESCRIPTION_SIZE_CLAIMS_H

#include "store/model/description/description.h"

/* Fills an empty buffer with what a service states, for fc_size_addition. */
void fc_service_claims(const struct fc_description *service, struct fc_buf *claims);

/* Sets `*addition` to what the size adds to its service, such as "a site's country", or to NULL.
 * `size` includes what it inherits. Fails with FC_E_NOMEM. */
enum fc_err fc_size_addition(struct fc_span claims, const struct fc_description *size,
                             const char **addition);

#endif
