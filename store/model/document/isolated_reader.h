/* Reads statements with the caller's contexts alone, for results that must be the same on every
 * node. The operator's folder is not consulted, and unknown contexts are not guessed. */
#ifndef FC_STORE_MODEL_DOCUMENT_ISOLATED_READER_H
#define FC_STORE_MODEL_DOCUMENT_ISOLATED_READER_H

#include "store/model/document/statements.h"

struct fc_ld;
struct fc_isolated_reader { /* for one thread at a time */
    /* Appends the context for a URL, which must always be the same. Fails with FC_E_MISSING or
     * FC_E_NOMEM. */
    enum fc_err (*load)(void *ctx, struct fc_span url, struct fc_buf *text);
    void *ctx;
    struct fc_ld *cached; /* initially NULL; keeps the compiled contexts */
};

void fc_isolated_reader_finish(struct fc_isolated_reader *reader);

/* Like fc_statements_read for a stored entry, but fails with FC_E_BOUND if the document's contexts
 * exceed the limits. */
FC_MUST_USE enum fc_err fc_isolated_reader_read(struct fc_isolated_reader *reader,
                                                struct fc_span document, struct fc_arena *arena,
                                                struct fc_statements *out, struct fc_error *error);

#endif
