/* Decimal numbers, read the same way in every locale. */
#ifndef FC_STORE_UTIL_DECIMAL_H
#define FC_STORE_UTIL_DECIMAL_H

#include "store/util/bytes.h"

/* Parses a number such as "12", "-0.5" or "1.5E3". Returns false if the text is anything else. */
bool fc_decimal_read(struct fc_span text, double *out);

#endif
