/* Hosted participants, read from a spreadsheet: one per row, each with its own keys on this node.
 */
#ifndef FC_NODE_GOVERNANCE_HOSTED_CSV_H
#define FC_NODE_GOVERNANCE_HOSTED_CSV_H

#include "node/control/cli/cli.h"
#include "node/formats/table/workbook.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/ledger.h"

struct fc_hosted {
    size_t row;                           /* numbered as in a spreadsheet */
    const char *name, *country, *url;     /* borrowed from the table */
    char key[FC_HOME_NAME_BYTES_MAX + 1]; /* name of its keys in keys/, derived from the URL */
    bool member;                          /* already admitted */
    bool feed_made, recovery_made;        /* set by the caller when it generates that key */
    struct fc_hash participant;           /* its id, if it is a member */
};

struct fc_hosted_list {
    struct fc_hosted *items;
    size_t count;
};

/* Reads the rows of `table` into `list`, and marks those that `ledger` already has as members.
 * Prints errors with their row and column; `path` is the file's name in these messages. Call
 * fc_hosted_finish on `*list` even after a failure. */
enum fc_exit fc_hosted_read(struct fc_cli *cli, const char *path, const struct fc_workbook *table,
                            const struct fc_ledger *ledger, struct fc_hosted_list *list);
void fc_hosted_finish(struct fc_hosted_list *list);

#endif
