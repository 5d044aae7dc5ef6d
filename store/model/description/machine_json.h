/* Writes a service's attributes, sites and the like, as descriptions and search hits have them. */
#ifndef FC_STORE_MODEL_DESCRIPTION_MACHINE_JSON_H
#define FC_STORE_MODEL_DESCRIPTION_MACHINE_JSON_H

#include "store/model/description/description.h"
#include "store/util/json/json.h"

enum { FC_HIT_SITES_MAX = 20, FC_HIT_FLAVOURS_MAX = 10 };

bool fc_machine_is_described(const struct fc_description *about);

/* Adds the members "attributes", "flavours", "sites" and "variant_of" to the open object, where the
 * description has them. Every hit carries them, so `is_for_hit` cuts the lists. */
void fc_machine_json(struct fc_json *json, const struct fc_description *about, bool is_for_hit);

#endif
