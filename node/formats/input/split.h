/* Document splitter. Most inputs hold one document, but exports and scripts write an array of them
 * or concatenate them. Expanded JSON-LD is also an array, and may be a single document. */
#ifndef FC_NODE_FORMATS_INPUT_SPLIT_H
#define FC_NODE_FORMATS_INPUT_SPLIT_H

#include "store/util/bytes.h"

struct fc_split {
    void *ctx;
    /* Receives a document's exact bytes and start position; line 0 means the whole text. Any result
     * other than FC_OK stops the split and is returned. */
    enum fc_err (*each)(void *ctx, unsigned line, unsigned column, struct fc_span document);
    /* Receives a syntax problem between documents; the split continues. */
    void (*fault)(void *ctx, unsigned line, unsigned column, const char *text);
};

/* Passes each document in a UTF-8 text to `each`. Returns its error, or FC_E_NOMEM. */
enum fc_err fc_split_text(const struct fc_split *split, struct fc_span text);

#endif
