/* What the IRI of a place says without a network: GeoNames, NUTS, the EU's tables of places and
 * administrative units, and some national registers. */
#ifndef FC_STORE_MODEL_CODES_GAZETTEER_H
#define FC_STORE_MODEL_CODES_GAZETTEER_H

#include "store/util/bytes.h"

struct fc_gazetteer_place { /* static strings; NULL: unknown */
    const char *country;    /* ISO 3166-1 alpha-2 */
    const char *name;       /* of a city, region or continent */
    bool is_country;        /* it is the whole of `country` */
};

struct fc_gazetteer_place fc_gazetteer_find(const char *iri);

#endif
