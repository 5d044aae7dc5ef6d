/* Normalises the names and codes of countries: "DE", "de ", "DEU", "DE-BY", "Germany", "Allemagne",
 * "EL". All results are static strings. */
#ifndef FC_STORE_MODEL_DOCUMENT_COUNTRY_H
#define FC_STORE_MODEL_DOCUMENT_COUNTRY_H

#include "store/util/bytes.h"

/* Returns the ISO 3166-1 alpha-2 code ("EU" for the Union) for a code, a subdivision code, an IRI
 * that ends in one, or a name in a European language. Returns NULL if the text is not a country.
 * An overseas territory outside the EU gets its own code: "PF" for "FR-PF". */
const char *fc_country_find(struct fc_span text);

/* Like fc_country_find, but accepts only names. */
const char *fc_country_find_by_name(struct fc_span text);

/* Reads a numeric code, such as "276". Use it only where a country is expected. */
const char *fc_country_find_by_number(struct fc_span text);

/* Whether the text, or the end of an IRI, is "Europe". fc_country_find takes that for the EU. */
bool fc_country_is_continent(struct fc_span text);

/* Like fc_country_find, for a text that says where a provider's site, such as a data centre, is. It
 * does not mistake a site code, such as "BHS" or "eu-west-2", for a country. It also recognises
 * "EEA", and returns NULL for "Europe". */
const char *fc_country_of_site(struct fc_span text);

/* Converts a two-letter code to the three-letter one. Returns NULL for an unknown code. */
const char *fc_country_alpha3(const char *alpha2);

/* Returns all names of the country at index `number`, as "|name|name|". They are in lower case and
 * without accents. Returns NULL after the last country. */
const char *fc_country_names(size_t number);

#endif
