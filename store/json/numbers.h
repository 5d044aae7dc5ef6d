/* Numbers of JSON that neither 64 bits nor a double hold, as 18446744073709551615 and 1e400: they
 * are allowed, and the library that reads JSON refuses the whole text for one. */
#ifndef FC_STORE_JSON_NUMBERS_H
#define FC_STORE_JSON_NUMBERS_H

#include "store/base/bytes.h"

/* The next one in JSON from `*at` on, which goes behind it; false: there is none. `*at` begins with
 * 0. */
bool fc_numbers_beyond(struct fc_span text, size_t *at, struct fc_span *number);
/* Appends the text with the nearest double in the place of each. FC_E_MISSING: there is none;
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_numbers_bring_in(struct fc_span text, struct fc_buf *out);

#endif
