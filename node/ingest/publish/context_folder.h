/* The folder of JSON-LD contexts that the configuration names, for commands that read documents. */
#ifndef FC_NODE_INGEST_PUBLISH_CONTEXT_FOLDER_H
#define FC_NODE_INGEST_PUBLISH_CONTEXT_FOLDER_H

#include "node/control/cli/client.h"

/* "": there is none, or no configuration. Free it. Prints what is wrong and sets cli->status. */
FC_MUST_USE enum fc_err fc_context_folder(struct fc_cli *cli, char **folder);
/* What a participant published under a key, for store/rdf/contexts/contexts.h; `client` is one. */
FC_MUST_USE enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher,
                                         struct fc_span key, struct fc_buf *content);

#endif
