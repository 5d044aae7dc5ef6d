/* Reads the European Central Bank's XML files of reference rates. Each has a `Cube time` for each
 * day, which contains a `Cube currency rate` for each currency, in units per euro. */
#ifndef FC_NODE_FORMATS_LISTS_ECB_RATES_H
#define FC_NODE_FORMATS_LISTS_ECB_RATES_H

#include "node/formats/lists/price_list.h"

bool fc_ecb_rates_detect(struct fc_span bytes);

/* Sets the list's `rates` and `dated_ms` from the file's latest day, and marks it as rates. Returns
 * FC_E_FORMAT with a message if any rate or date is invalid, or FC_E_NOMEM. */
enum fc_err fc_ecb_rates_read(struct fc_span bytes, uint64_t now_ms, struct fc_price_list *list,
                              struct fc_error *error);

#endif
