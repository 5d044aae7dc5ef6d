/* Country name and code normalisation: "DE", "de ", "DEU", "DE-BY", "Germany", "Allemagne", "EL".
 */
#ifndef FC_STORE_MODEL_DOCUMENT_COUNTRY_H
#define FC_STORE_MODEL_DOCUMENT_COUNTRY_H

#include "store/util/bytes.h"

/* The ISO 3166-1 alpha-2 code ("EU" for the Union) for a code, a subdivision code, an IRI that ends
 * in one, or a name in a European language. NULL: not a country. */
const char *fc_country_find(struct fc_span text);
const char *fc_country_named(struct fc_span text); /* the same for names only, not codes */
/* The same for a text that may also be a provider's code for a site, such as "BHS" or "eu-west-2".
 * It also returns "EEA". Europe is neither a country nor the Union. */
const char *fc_country_of_site(struct fc_span text);
const char *fc_country_alpha3(const char *alpha2); /* NULL: unknown */
/* All names of a country, folded, each between two bars; `number` counts from 0, NULL after the
 * last. */
const char *fc_country_names(size_t number);

#endif
