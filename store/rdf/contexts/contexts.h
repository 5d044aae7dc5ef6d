/* Where a reader of JSON-LD finds the contexts that a document names: in the program, then in a
 * folder of the operator's, then among what the document's own publisher has published. None takes
 * the place of one in the program, and nothing is fetched. */
#ifndef FC_STORE_RDF_CONTEXTS_CONTEXTS_H
#define FC_STORE_RDF_CONTEXTS_CONTEXTS_H

#include "store/base/crypto.h"

enum { FC_CONTEXT_BYTES_MAX = 4 * 1024 * 1024 };

struct fc_contexts {
    /* Files by their addresses without "https://", as wget -x saves them, whatever their ending:
     * contexts/data.example/terms/v1.jsonld is https://data.example/terms/v1. NULL, "": none. */
    const char *folder;
    /* Appends the document that a participant published under a key. FC_E_MISSING, or any other
     * error: there is none. NULL: no catalogue is at hand. */
    enum fc_err (*entry)(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                         struct fc_buf *content);
    void *ctx;
    struct fc_hash publisher; /* whose document is read */
};

/* Appends the document of a context by its address. `contexts` NULL: only those in the program.
 * FC_E_MISSING: it is nowhere; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contexts_find(const struct fc_contexts *contexts, struct fc_span address,
                                         struct fc_buf *out);

#endif
