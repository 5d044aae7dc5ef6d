/* What `recover` would undo on other nodes. The new key's first head stands on the entries that
 * this node holds, so changes that only other nodes hold are lost. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_RECOVERY_LOSSES_H
#define FC_NODE_CMD_NODE_RECOVERY_RECOVERY_LOSSES_H

#include "node/cmd/node/recovery/catch_up.h"

struct fc_recovery_losses {
    bool is_stopped; /* the node is not running, so nobody was asked */
    /* The nodes that were asked. One that has not answered, or whose copy of the feed could not be
     * compared, has the state FC_SURVEY_SILENT or FC_SURVEY_AHEAD. */
    struct fc_catch_up survey;
    struct fc_buf entries; /* the distinct differences, each packed as [enum fc_difference, key] */
    uint32_t count;
    bool has_more; /* than are listed */
};

/* Lets a running node catch up, and compares its copy of the feed with those of other nodes. Takes
 * at most 10 s. Prints its errors. Call fc_recovery_losses_finish in either case. */
enum fc_exit fc_recovery_losses_find(struct fc_cli *cli, const struct fc_hash *participant,
                                     struct fc_recovery_losses *out);
void fc_recovery_losses_finish(struct fc_recovery_losses *losses);

/* Prints the losses and the nodes that were not heard, as the result of a dry run. */
enum fc_exit fc_recovery_losses_print(struct fc_cli *cli, const struct fc_recovery_losses *losses);

/* Prints only the losses, as a part of the report of `repair`. */
void fc_recovery_losses_list(const struct fc_recovery_losses *losses);

/* Warns of the same. If entries would be lost, a user at a terminal must agree. */
enum fc_exit fc_recovery_losses_confirm(struct fc_cli *cli,
                                        const struct fc_recovery_losses *losses);

#endif
