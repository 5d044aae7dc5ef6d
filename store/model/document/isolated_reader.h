/* Reads a document's RDF statements using only the JSON-LD contexts that the caller supplies. This
 * is for results that must be the same on every node. The ordinary reader, fc_statements_read, also
 * uses the contexts that the node's operator has installed, and guesses some unknown ones. */
#ifndef FC_STORE_MODEL_DOCUMENT_ISOLATED_READER_H
#define FC_STORE_MODEL_DOCUMENT_ISOLATED_READER_H

#include "store/model/document/statements.h"

struct fc_ld;
struct fc_isolated_reader { /* for one thread at a time */
    /* Appends to `text` the JSON of the context at `url`. It must give the same text for a URL
     * every time. Fails with FC_E_MISSING or FC_E_NOMEM. */
    enum fc_err (*load)(void *ctx, struct fc_span url, struct fc_buf *text);
    void *ctx;
    struct fc_ld *cached; /* the JSON-LD processor, kept between reads; initially NULL */
};

void fc_isolated_reader_finish(struct fc_isolated_reader *reader);

/* Like fc_statements_read with default options. But if the document's contexts exceed the
 * processor's limits, this fails with FC_E_BOUND instead of ignoring them. */
enum fc_err fc_isolated_reader_read(struct fc_isolated_reader *reader, struct fc_span document,
                                    struct fc_arena *arena, struct fc_statements *out,
                                    struct fc_error *error);

#endif
