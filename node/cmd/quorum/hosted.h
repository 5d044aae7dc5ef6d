/* Participants that a node is to host, from a table: one a row, with keys of their own there. */
#ifndef FC_NODE_CMD_QUORUM_HOSTED_H
#define FC_NODE_CMD_QUORUM_HOSTED_H

#include "node/control/cli/cli.h"
#include "node/formats/input/table.h"
#include "store/ledger/ledger.h"

struct fc_hosted {
    size_t row;                           /* as the spreadsheet counts it */
    const char *name, *country, *url;     /* borrowed from the table */
    char key[FC_HOME_NAME_BYTES_MAX + 1]; /* name of its keys under keys/: from the URL */
    bool member;                          /* admitted already */
    bool feed_made, recovery_made;        /* now */
    struct fc_hash participant;
};
struct fc_hosted_list {
    struct fc_hosted *items;
    size_t count;
};
/* Looks at all rows and prints every fault with its row and column. `*list` is to be freed by
 * fc_hosted_finish in any case. */
enum fc_exit fc_hosted_read(struct fc_cli *cli, const char *path, const struct fc_table *table,
                            const struct fc_ledger *ledger, struct fc_hosted_list *list);
void fc_hosted_finish(struct fc_hosted_list *list);

/* The name of keys for a URL or DID: "alpha.example" for https://alpha.example/. */
void fc_hosted_key(const char *url, char out[FC_HOME_NAME_BYTES_MAX + 1]);

#endif
