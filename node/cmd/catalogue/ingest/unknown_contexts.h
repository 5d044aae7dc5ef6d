/* Warns of unknown JSON-LD contexts. A command collects the context URLs in the documents that it
 * publishes, and afterwards reports those that the node cannot resolve. The documents are published
 * regardless. */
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

/* Prints a note for each collected URL that cannot be resolved. The publisher of the documents is
 * `participant`, whose own entries can also supply contexts. */
void fc_named_contexts_tell(const struct fc_named_contexts *contexts, struct fc_cli *cli,
                            struct fc_client *client, const struct fc_hash *participant);
void fc_named_contexts_finish(struct fc_named_contexts *contexts);

/* Reads the document of the entry `key` in the feed of `publisher`. A struct fc_contexts uses this
 * callback to find contexts that were published as entries. `client` is a struct fc_client. */
enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher, struct fc_span key,
                             struct fc_buf *content);

#endif
