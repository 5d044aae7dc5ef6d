/* Which JSON-LD contexts the published documents name, so that it can be said of which nothing is
 * known: those documents go in all the same. */
#ifndef FC_NODE_INGEST_PUBLISH_NAMED_CONTEXTS_H
#define FC_NODE_INGEST_PUBLISH_NAMED_CONTEXTS_H

#include "node/control/cli/client.h"

enum { FC_NAMED_CONTEXTS_MAX = 32 }; /* different ones; more are not looked at */

struct fc_named_contexts { /* all zero is empty */
    struct {
        char *address;
        uint64_t documents;
    } named[FC_NAMED_CONTEXTS_MAX];
    size_t count;
};
/* Notes those of a document, if it is JSON. */
void fc_named_contexts_note(struct fc_named_contexts *contexts, struct fc_span document);
/* Says which of them a participant's documents are read without, a note each. */
void fc_named_contexts_tell(const struct fc_named_contexts *contexts, struct fc_cli *cli,
                            struct fc_client *client, const struct fc_hash *participant);
void fc_named_contexts_finish(struct fc_named_contexts *contexts);

#endif
