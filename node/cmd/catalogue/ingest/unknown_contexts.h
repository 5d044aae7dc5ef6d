/* Warnings about unknown JSON-LD contexts: collects the contexts that published documents
 * reference. The documents are published regardless. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_UNKNOWN_CONTEXTS_H
#define FC_NODE_CMD_CATALOGUE_INGEST_UNKNOWN_CONTEXTS_H

#include "node/control/cli/client.h"

enum { FC_NAMED_CONTEXTS_MAX = 32 }; /* distinct contexts; further ones are ignored */

/* The context URLs seen so far (owned), and how many documents use each. Zero-initialise it. */
struct fc_named_contexts {
    struct {
        char *address;
        uint64_t documents;
    } named[FC_NAMED_CONTEXTS_MAX];
    size_t count;
};

/* Records the contexts of a document, if it is JSON. */
void fc_named_contexts_note(struct fc_named_contexts *contexts, struct fc_span document);

/* Prints a note for each context that is unavailable for a participant's documents. */
void fc_named_contexts_tell(const struct fc_named_contexts *contexts, struct fc_cli *cli,
                            struct fc_client *client, const struct fc_hash *participant);
void fc_named_contexts_finish(struct fc_named_contexts *contexts);

/* Callback for store/rdf/contexts/contexts.h: reads a participant's entry through `client`, a
 * struct fc_client. */
FC_MUST_USE enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher,
                                         struct fc_span key, struct fc_buf *content);

#endif
