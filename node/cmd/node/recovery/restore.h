/* The work and the options of `restore`, which `repair` shares. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_RESTORE_H
#define FC_NODE_CMD_NODE_RECOVERY_RESTORE_H

#include "node/cmd/node/recovery/takeover.h"
#include "node/cmd/node/setup/join_addresses.h"

enum { FC_RESTORE_VIA_OPTIONS = 16 };

struct fc_restore {
    const char *path, *federation, *charter, *address, *listen, *replaces, *token_file;
    const char *recovery[FC_OWNERS_OPTIONS], *via[FC_RESTORE_VIA_OPTIONS + 1];
    uint32_t recovery_count, via_count;
    uint64_t wait_ms;
    bool force, caught_up, stolen;
    bool caller_continues; /* it lets the node catch up, so the operator need not be told to */
};

/* For a `struct input` that has the member `struct fc_restore restore`. */
/* clang-format off */
#define FC_RESTORE_OPTIONS \
    {"via", 0, "URL", \
     "Announce the new node through the member's node at this URL (may be repeated)", \
     FC_TEXTS(restore.via, restore.via_count)}, \
    {"token-file", 0, "FILE", "In a private federation: a reader's token for the node of --via", \
     FC_TEXT(restore.token_file)}, \
    {"federation", 0, "ID", "Without a backup: the expected federation id", FC_TEXT(restore.federation)}, \
    FC_JOIN_CHARTER_OPTION(restore.charter), \
    {"address", 0, "HOST[:PORT]", "The node's new public address, or none (default: as before)", \
     FC_TEXT(restore.address)}, \
    {"listen", 0, "ENDPOINT", "Listen here (default with --address: its port on all interfaces)", \
     FC_TEXT(restore.listen)}, \
    {"replaces", 0, "NODE-KEY", \
     "The key of the dead node, or the word none; needed only if the command cannot tell", \
     FC_TEXT(restore.replaces)}, \
    FC_TAKEOVER_OPTIONS(restore), \
    {"force", 'f', nullptr, "Move an existing store aside", FC_FLAG(restore.force)}, \
    FC_ARGUMENT(restore.path, nullptr)
/* clang-format on */

/* For a command's `check`: validates the options' values. A URL in place of the backup becomes a
 * --via. */
void fc_restore_check_values(struct argp_state *state, struct fc_restore *input);

/* Prints the outcome or the error. */
enum fc_exit fc_restore_run(struct fc_cli *cli, const struct fc_restore *input);

#endif
