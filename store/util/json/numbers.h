/* Oversized JSON numbers, such as 18446744073709551615 and 1e400, which fit neither 64 bits nor a
 * double. They are valid JSON, but a value of json.h cannot hold one. */
#ifndef FC_STORE_UTIL_JSON_NUMBERS_H
#define FC_STORE_UTIL_JSON_NUMBERS_H

#include "store/util/bytes.h"

/* Whether `number` is oversized. In memory, it must be followed by a byte that ends a number. */
bool fc_numbers_is_oversized(struct fc_span number);

/* Appends the text with each oversized number replaced by the nearest double. Returns FC_E_MISSING
 * if it has no such number, or FC_E_NOMEM. */
enum fc_err fc_numbers_bring_in(struct fc_span text, struct fc_buf *out);

#endif
