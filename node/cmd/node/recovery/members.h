/* Members' pages during a restore: the way to the federation for a node that peers still refuse.
 * With no URL, every function does nothing. All print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_MEMBERS_H
#define FC_NODE_CMD_NODE_RECOVERY_MEMBERS_H

#include "node/cmd/node/setup/join_addresses.h"

struct fc_members {
    struct fc_join join;
    const char *token_file; /* for reading a private node; or NULL */
};

/* Checks that they belong to this home's federation, or else to `expected`. Close it either way. */
enum fc_exit fc_members_open(struct fc_members *members, struct fc_cli *cli,
                             const char *const *urls, uint32_t count, const char *expected);
/* Stores their peers to dial and their governance records. The home needs a node key. */
enum fc_exit fc_members_fetch(struct fc_members *members);
/* Submits the records to all of them. True if at least one has accepted them all. */
bool fc_members_submit(struct fc_members *members, struct fc_span records);
void fc_members_close(struct fc_members *members);

#endif
