/* What may be published: JSON without ambiguity. What is held is read by
 * store/util/json/view_load.h, which takes more. */
#ifndef FC_STORE_UTIL_JSON_STRICT_H
#define FC_STORE_UTIL_JSON_STRICT_H

#include "store/util/bytes.h"

/* UTF-8, no name twice in an object, no U+0000, an object or array at the top. FC_E_JSON with the
 * error, unless it is NULL; FC_E_NOMEM. */
enum fc_err fc_strict_check(struct fc_span text, struct fc_error *error);

#endif
