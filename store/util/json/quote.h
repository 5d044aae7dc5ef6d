/* JSON string literals. */
#ifndef FC_STORE_UTIL_JSON_QUOTE_H
#define FC_STORE_UTIL_JSON_QUOTE_H

#include "store/util/bytes.h"

/* Appends UTF-8 text as a JSON string. It escapes only what it must, in the shortest form, as RFC
 * 8785, section 3.2.2.2 requires. */
void fc_json_quote(struct fc_span text, struct fc_buf *out);

#endif
