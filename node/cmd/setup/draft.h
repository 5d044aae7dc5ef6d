/* A federation on its way to be founded: its first charter and the certificate of its first
 * operator, in one file that governors sign. It stays in the node's home, as founding.fcr. */
#ifndef FC_NODE_CMD_SETUP_DRAFT_H
#define FC_NODE_CMD_SETUP_DRAFT_H

#include "node/cmd/quorum/tally.h"
#include "node/control/cli/cli.h"

struct fc_draft {
    struct fc_record_file file;
    const struct fc_record *charter, *certificate; /* in it */
    struct fc_charter *terms;
    struct fc_certificate *operator;
    struct fc_tally charter_tally, certificate_tally;
};
/* Prints why a file is none. */
enum fc_exit fc_draft_read(struct fc_cli *cli, const char *path, struct fc_draft *out);
void fc_draft_finish(struct fc_draft *draft);
/* Writes both records, signed with the governor's key (a file or a name in keys/). */
enum fc_exit fc_draft_write(struct fc_cli *cli, const char *path, struct fc_span charter_body,
                            struct fc_span application, const char *key);
/* Adds to the file at `path` the signatures of a copy that was passed around. */
enum fc_exit fc_draft_gather(struct fc_cli *cli, const char *path, const char *copy);
bool fc_draft_complete(const struct fc_draft *draft);

#endif
