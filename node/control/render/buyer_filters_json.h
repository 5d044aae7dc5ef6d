/* How an offer fares with the buyers' filters, as JSON. */
#ifndef FC_NODE_CONTROL_RENDER_BUYER_FILTERS_JSON_H
#define FC_NODE_CONTROL_RENDER_BUYER_FILTERS_JSON_H

#include "store/core/record/entry.h"
#include "store/model/description/description.h"
#include "store/util/json/json.h"

/* Writes the members "not_understood" and "passes" into an open object, unless they would be empty.
 * Returns FC_E_NOMEM. */
enum fc_err fc_buyer_filters_json(struct fc_json *json, const struct fc_description *about,
                                  enum fc_status status, uint64_t now_ms);

#endif
