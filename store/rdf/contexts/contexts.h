/* Finds the JSON-LD context that a document refers to by URL. Nothing is fetched from the network.
 * These places are searched, in order:
 * 1. the built-in contexts, which therefore cannot be overridden when reading a document;
 * 2. the contexts that the node's operator had installed when the program started
 * (operator_folder.h);
 * 3. a folder that the caller names;
 * 4. the entries of the document's publisher, who may have published the context with its URL as
 * the key. */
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
enum fc_err fc_contexts_find(const struct fc_contexts *contexts, struct fc_span url,
                             struct fc_buf *out);

/* Appends the context to use when verifying a signature. The order of search is different here. An
 * exact built-in copy comes first, and then the operator's file. The last resort is a built-in
 * context that only approximates the published one; `*approximate` is set in that case. Entries are
 * not used, because anyone can publish them.
 *
 * Returns FC_E_MISSING if there is no context, FC_E_CORRUPT if the operator's file is not a JSON-LD
 * context, or FC_E_NOMEM. */
enum fc_err fc_contexts_find_for_proof(struct fc_span url, struct fc_buf *out, bool *approximate);

#endif
