/* JSON-LD context loader. It looks for a context in this order: among the built-in ones, in the
 * snapshot of the operator's folder (operator_folder.h), in the caller's folder, and among the
 * entries of the document's publisher. So built-in contexts cannot be overridden for reading.
 * Nothing is fetched. */
#ifndef FC_STORE_RDF_CONTEXTS_CONTEXTS_H
#define FC_STORE_RDF_CONTEXTS_CONTEXTS_H

#include "store/util/crypto.h"

enum { FC_CONTEXT_BYTES_MAX = 4 * 1024 * 1024 };

/* Where to look for contexts that are not built in. All pointers are borrowed. */
struct fc_contexts {
    /* A folder of files named by their URL without the scheme, as wget -x saves them, optionally
     * followed by .jsonld or .json: contexts/data.example/terms/v1.jsonld is
     * https://data.example/terms/v1. May be NULL or "". */
    const char *folder;
    /* Appends the document that a participant published under a key. Any error but FC_E_NOMEM is
     * taken to mean that there is none. NULL if no catalogue is available. */
    enum fc_err (*entry)(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                         struct fc_buf *content);
    void *ctx;
    struct fc_hash publisher; /* the publisher of the document being read */
};

/* Appends the context document for a URL. If `contexts` is NULL, only built-in contexts are found.
 * Returns FC_E_MISSING or FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_contexts_find(const struct fc_contexts *contexts, struct fc_span url,
                                         struct fc_buf *out);

/* Appends the context that a signature is checked with: an exact built-in copy, else the file in
 * the operator's folder, else a built-in approximation, which sets `*approximate`. Entries are not
 * used, because anyone can publish them. Returns FC_E_MISSING if there is none, FC_E_CORRUPT if the
 * operator's file is not a JSON-LD context, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_contexts_find_for_proof(struct fc_span url, struct fc_buf *out,
                                                   bool *approximate);

#endif
