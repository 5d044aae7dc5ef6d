/* Founding draft: a federation's first charter and its first operator's certificate, in one file
 * for governors to sign. It is kept in the node's home as founding.fcr. */
#ifndef FC_NODE_CMD_NODE_SETUP_DRAFT_H
#define FC_NODE_CMD_NODE_SETUP_DRAFT_H

#include "node/cmd/review/quorum/tally.h"
#include "node/control/cli/cli.h"

struct fc_draft {
    struct fc_record_file file;
    const struct fc_record *charter, *certificate; /* point into the file */
    struct fc_charter *terms;
    struct fc_certificate *operator;
    struct fc_tally charter_tally, certificate_tally;
};
/* Prints an error if the file is not a valid draft. */
enum fc_exit fc_draft_read(struct fc_cli *cli, const char *path, struct fc_draft *out);
void fc_draft_finish(struct fc_draft *draft);
/* Writes both records, signed with the governor's key (a file or a name in keys/). */
enum fc_exit fc_draft_write(struct fc_cli *cli, const char *path, struct fc_span charter_body,
                            struct fc_span application, const char *key);
/* Merges the signatures of a circulated copy into the file at `path`. */
enum fc_exit fc_draft_gather(struct fc_cli *cli, const char *path, const char *copy);
bool fc_draft_complete(const struct fc_draft *draft);

#endif
