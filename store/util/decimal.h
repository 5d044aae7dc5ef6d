/* Decimal numbers, read the same way in every locale. */
#ifndef FC_STORE_UTIL_DECIMAL_H
#define FC_STORE_UTIL_DECIMAL_H

#include "store/util/bytes.h"

/* "12", "-0.5", "1.5E3". False: the text is anything else. */
bool fc_decimal_read(struct fc_span text, double *out);

#endif
