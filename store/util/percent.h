/* Percent-encoding of URLs (RFC 3986, section 2.1). */
#ifndef FC_STORE_UTIL_PERCENT_H
#define FC_STORE_UTIL_PERCENT_H

#include "store/util/bytes.h"

/* Appends `text` with %XX decoded; with `plus`, '+' is a space. FC_E_FORMAT for an invalid escape
 * or a NUL; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_percent_decode(struct fc_span text, bool plus, struct fc_buf *out);
/* Appends `text` with all but unreserved characters (RFC 3986, 2.3) escaped. */
void fc_percent_encode(struct fc_span text, struct fc_buf *out);

#endif
