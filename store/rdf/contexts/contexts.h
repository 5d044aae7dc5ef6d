/* JSON-LD context loader. Looks for a context among the built-in ones, then in the operator's
 * folder (store/rdf/contexts/operator_folder.h comes first), then among the entries of the
 * document's publisher. Built-in contexts cannot be overridden for reading, and nothing is fetched.
 */
#ifndef FC_STORE_RDF_CONTEXTS_CONTEXTS_H
#define FC_STORE_RDF_CONTEXTS_CONTEXTS_H

#include "store/util/crypto.h"

enum { FC_CONTEXT_BYTES_MAX = 4 * 1024 * 1024 };

struct fc_contexts {
    /* Files named by their URL without "https://", as wget -x saves them, with any extension:
     * contexts/data.example/terms/v1.jsonld is https://data.example/terms/v1. NULL or "": no
     * folder. */
    const char *folder;
    /* Appends the document that a participant published under a key. FC_E_MISSING or any other
     * error: there is none. NULL: no catalogue is available. */
    enum fc_err (*entry)(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                         struct fc_buf *content);
    void *ctx;
    struct fc_hash publisher; /* the publisher of the document being read */
};

/* Appends the context document for a URL. `contexts` NULL: built-in contexts only. FC_E_MISSING:
 * not found; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contexts_find(const struct fc_contexts *contexts, struct fc_span address,
                                         struct fc_buf *out);

/* Appends the context that a signature is checked with: an exact built-in copy, else the file in
 * the operator's folder, else a built-in approximation, which sets `*approximate`. Entries are not
 * used, because anyone can publish them. FC_E_MISSING: not found; FC_E_CORRUPT: the operator's file
 * is not a JSON-LD context; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contexts_find_for_proof(struct fc_span address, struct fc_buf *out,
                                                   bool *approximate);

#endif
