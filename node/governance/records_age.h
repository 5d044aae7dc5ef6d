/* Staleness warnings for the records file that a governor without a node relies on. */
#ifndef FC_NODE_GOVERNANCE_RECORDS_AGE_H
#define FC_NODE_GOVERNANCE_RECORDS_AGE_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"

/* Warns if the file at `path`, which `ledger` was read from, is more than a week old. */
void fc_records_warn_age(const struct fc_cli *cli, const char *path,
                         const struct fc_ledger *ledger);

/* Warns if a record refers to a charter, certificate or participant that `ledger` lacks. Returns
 * whether it did. */
bool fc_records_warn_behind(const struct fc_cli *cli, const char *path,
                            const struct fc_ledger *ledger, const struct fc_record *record);

/* Returns the ledger's newest checkpoint, or NULL if it has none. The checkpoint's time shows how
 * old the records are, even if copying their file has reset its modification time. */
const struct fc_held *fc_records_newest_checkpoint(const struct fc_ledger *ledger);

#endif
