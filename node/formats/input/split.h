/* The documents in one text. Most hold one; exports and scripts write an array of them, or one
 * behind the other. Expanded JSON-LD is an array too, and may be a single document. */
#ifndef FC_NODE_FORMATS_INPUT_SPLIT_H
#define FC_NODE_FORMATS_INPUT_SPLIT_H

#include "store/base/bytes.h"

struct fc_split {
    void *ctx;
    /* A document with the bytes that it has in the text, and where it begins there; line 0: it is
     * the whole text. A return that is not FC_OK stops and is returned. */
    enum fc_err (*each)(void *ctx, unsigned line, unsigned column, struct fc_span document);
    void (*fault)(void *ctx, unsigned line, unsigned column, const char *text);
};
/* `text` is UTF-8. FC_E_NOMEM, and what `each` returned. */
FC_MUST_USE enum fc_err fc_split_text(const struct fc_split *split, struct fc_span text);

#endif
