/* Renewal: running `join` again on a node whose operator has applied or is a member. */
#ifndef FC_NODE_CMD_NODE_SETUP_RENEWAL_H
#define FC_NODE_CMD_NODE_SETUP_RENEWAL_H

#include "node/cmd/node/setup/operator.h"
#include "store/core/ledger/ledger.h"

struct fc_renewal {
    struct fc_hash federation;
    struct fc_ledger *ledger;     /* NULL: the node has no records */
    struct fc_participant member; /* certificate NULL: the operator is not known as a member */
    bool key_away;                /* the node exists, and its recovery key is not in keys/ */
    bool name_given;
    char name[FC_TEXT_BYTES_MAX + 1], country[3], url[FC_TEXT_BYTES_MAX + 1];
};

/* Looks the operator up. For a member, fills in the details that `operator` lacks; they then point
 * into `renewal`. Refuses a member's additional node, whose own keys are not the member's. Prints
 * any error. Call fc_renewal_finish even after a failure. */
enum fc_exit fc_renewal_begin(struct fc_renewal *renewal, struct fc_cli *cli,
                              const struct fc_hash *federation, struct fc_operator *operator);
void fc_renewal_finish(struct fc_renewal *renewal);
/* Appends the earlier application at `path` if it can be submitted again, which needs no key. */
bool fc_renewal_reuse(const struct fc_renewal *renewal, const struct fc_operator *operator,
                      const char * path, struct fc_buf *out);
/* On a terminal, asks for the recovery key's file if it is needed. */
void fc_renewal_ask_key(const struct fc_renewal *renewal, struct fc_ask *ask,
                        struct fc_operator *operator);

#endif
