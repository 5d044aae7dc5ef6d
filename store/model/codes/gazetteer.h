/* An offline gazetteer: finds the name, country and regions of a place from its IRI. It knows
 * GeoNames, NUTS (the EU's statistical regions), the EU's tables of places and administrative
 * units, and some national registers. */
#ifndef FC_STORE_MODEL_CODES_GAZETTEER_H
#define FC_STORE_MODEL_CODES_GAZETTEER_H

#include "store/util/bytes.h"

struct fc_gazetteer_region {
    const char *code, *name;
};

enum { FC_GAZETTEER_REGIONS = 4 }; /* two levels, in two editions of NUTS */

/* The strings are static, and NULL if unknown. */
struct fc_gazetteer_place {
    const char *country;                                      /* ISO 3166-1 alpha-2 */
    const char *name;                                         /* of a city, region or continent */
    bool is_country;                                          /* it is the whole of `country` */
    struct fc_gazetteer_region regions[FC_GAZETTEER_REGIONS]; /* those that contain it */
    size_t region_count;
};

/* Returns all zeros if nothing is known about the IRI. */
struct fc_gazetteer_place fc_gazetteer_find(const char *iri);

/* Calls `each` for the place that a text is the IRI or the NUTS code of, or for all cities and
 * regions with that name. */
void fc_gazetteer_each_match(struct fc_span text,
                             void (*each)(void *ctx, const struct fc_gazetteer_place *place),
                             void *ctx);

/* Iterates over the alternatives in a name such as "Attiki / Αττική", advancing `*names`, which may
 * be NULL. Returns false after the last one. */
bool fc_gazetteer_next_name(const char **names, struct fc_span *name);

#endif
