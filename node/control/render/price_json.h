/* Writes an offer's prices as members of its description: "price", "prices" and "monthly". */
#ifndef FC_NODE_CONTROL_RENDER_PRICE_JSON_H
#define FC_NODE_CONTROL_RENDER_PRICE_JSON_H

#include "store/model/description/description.h"
#include "store/util/json/json.h"

void fc_prices_json(struct fc_json *json, const struct fc_description *about, uint64_t now_ms);

#endif
