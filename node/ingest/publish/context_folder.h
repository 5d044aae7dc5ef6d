/* JSON-LD context look-up for commands that read documents: the configured folder, and published
 * entries. */
#ifndef FC_NODE_INGEST_PUBLISH_CONTEXT_FOLDER_H
#define FC_NODE_INGEST_PUBLISH_CONTEXT_FOLDER_H

#include "node/control/cli/client.h"

/* The folder is "" if none is configured. Free it. On error, prints a message and sets cli->status.
 */
FC_MUST_USE enum fc_err fc_context_folder(struct fc_cli *cli, char **folder);
/* Callback for store/rdf/contexts/contexts.h: reads a participant's entry through `client`, a
 * struct fc_client. */
FC_MUST_USE enum fc_err fc_context_entry(void *client, const struct fc_hash *publisher,
                                         struct fc_span key, struct fc_buf *content);

#endif
