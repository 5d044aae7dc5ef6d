/* Lets `restore` and `takeover` bring the node up to date before they replace feed keys. They start
 * the node if necessary. The node then runs a "survey": it asks other nodes whether they hold
 * anything newer. The functions that return an exit status print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_CATCH_UP_H
#define FC_NODE_CMD_NODE_RECOVERY_CATCH_UP_H

#include <sys/types.h>

#include "net/core/survey.h"
#include "node/cmd/node/recovery/key_owners.h"
#include "node/control/cli/child_node.h"
#include "node/control/cli/client.h"

enum { FC_CATCH_UP_WAIT_MS = 2 * 60 * 1000 }; /* a peer redials after a minute at the latest */

struct fc_catch_up {
    pid_t child; /* the node, if this command started it; otherwise 0 */
    /* The operator's own silent nodes are named too. In a takeover they are not, because one of
     * them is the dead machine. */
    bool names_own_nodes;
    /* The result and the members below are set by fc_catch_up_wait. */
    enum fc_survey_result result;
    /* the nodes that were asked, and their answers */
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX];
    /* The name of each node's operator. */
    char operator_names[FC_SURVEY_NODES_MAX][FC_TEXT_BYTES_MAX + 1];
    uint32_t node_count;
    uint32_t current_peers; /* how many of the nodes are up to date */
    /* This node holds two charters with the same predecessor, and has not chosen ("pinned")
     * either. */
    bool disputed;
    /* The charter is disputed, and some other node seems to be behind. That node may in fact have
     * pinned one of the charters, and applied a revocation that does not count here. The operator
     * should then pin the same charter. */
    bool needs_pin;
};

/* Waits until all nodes have answered, or until `wait_ms` pass without progress. It does not wait
 * for nodes of `owners`, the participants being recovered, because one of them may be the dead
 * machine. A timeout is not an error: check `run->result`. */
enum fc_exit fc_catch_up_wait(struct fc_cli *cli, struct fc_catch_up *run,
                              const struct fc_owners *owners, uint64_t wait_ms);

/* Copies the survey's current state into `run`. With `restart`, the node begins a new survey. */
enum fc_err fc_catch_up_poll(struct fc_client *client, const struct fc_owners *owners, bool restart,
                             struct fc_catch_up *run);

/* Prints `heading` and the nodes that are silent, ahead or behind, one per line, if there are
 * any. */
void fc_catch_up_print_unconfirmed(const struct fc_cli *cli, const struct fc_catch_up *run,
                                   const char *heading);

/* Adds the same nodes to an open object as "unheard". */
void fc_catch_up_json(const struct fc_catch_up *run, struct fc_json *json);

#endif
