/* `fedcat key new governor --public KEY -- COMMAND`: creates the key file for a key that stays on a
 * hardware token, and signs by running COMMAND. */
#ifndef FC_NODE_CMD_NODE_TOKEN_KEY_H
#define FC_NODE_CMD_NODE_TOKEN_KEY_H

#include "node/control/cli/cli.h"

struct fc_token_key_options {
    const char *public_key; /* hexadecimal digits, or a file */
    char **words;           /* the command */
    int word_count;
    uint64_t timeout_ms; /* 0: the default */
};

/* Checks that the command can sign, and then writes the key file. Prints any error. */
enum fc_exit fc_token_key_create(struct fc_cli *cli, const struct fc_token_key_options *options,
                                 const char *path, struct fc_key *public_key);

#endif
