/* Governors' keys, each opened once however much it signs. */
#ifndef FC_NODE_CMD_QUORUM_SIGNING_H
#define FC_NODE_CMD_QUORUM_SIGNING_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"
#include "store/ledger/ledger.h"

struct fc_signing {
    struct fc_keyfile *keys;
    const char *const *names; /* borrowed: what they were opened by */
    uint32_t count;
};
/* Each a file or a name in keys/. Prints what fails, and then none is open. */
enum fc_exit fc_signing_open(struct fc_cli *cli, const char *const *names, uint32_t count,
                             struct fc_signing *out);
void fc_signing_close(struct fc_signing *signing); /* wipes them */
/* Appends the record with their signatures. */
enum fc_exit fc_signing_add(struct fc_cli *cli, const struct fc_signing *signing,
                            const struct fc_record *record, struct fc_buf *out);
/* Says so of keys that are no governor's in the charter in force nor in `record`, if that is one:
 * what they sign is written all the same, for what is known here may be old. */
void fc_signing_warn(const struct fc_cli *cli, const struct fc_signing *signing,
                     const struct fc_record *record, const struct fc_ledger *ledger);

#endif
