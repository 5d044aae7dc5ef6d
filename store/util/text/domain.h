/* Domain matching for URLs and did:web identifiers. */
#ifndef FC_STORE_UTIL_TEXT_DOMAIN_H
#define FC_STORE_UTIL_TEXT_DOMAIN_H

#include "store/util/bytes.h"

/* Whether a URL or did:web is in the domain of another: https://data.city.example/1 is in that of
 * https://city.example/ and of did:web:city.example. False if either has no host. */
bool fc_domain_has(struct fc_span home, struct fc_span iri);

#endif
