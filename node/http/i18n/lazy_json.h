/* An embedded JSON file that is parsed when it is first used, so that a page reads only the files
 * of its own language. Thread-safe; the value is never freed. */
#ifndef FC_NODE_HTTP_I18N_LAZY_JSON_H
#define FC_NODE_HTTP_I18N_LAZY_JSON_H

#include "store/util/json/json.h"

struct fc_lazy_json {
    struct fc_span bytes;
    struct fc_json_value *_Atomic value; /* NULL: not parsed yet */
};
/* NULL: out of memory; the next call tries again. */
const struct fc_json_value *fc_lazy_json_get(struct fc_lazy_json *file);

#endif
