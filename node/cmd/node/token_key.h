/* `key new governor --public KEY -- COMMAND`: a key file for a key that stays on a token. */
#ifndef FC_NODE_CMD_NODE_TOKEN_KEY_H
#define FC_NODE_CMD_NODE_TOKEN_KEY_H

#include "node/control/cli/cli.h"

struct fc_token_key_options {
    const char *public_key; /* hexadecimal digits, or a file */
    char **words;           /* the command */
    int word_count;
    uint64_t timeout_ms; /* 0: the default */
};

/* Has the command make one test signature, and then writes the file. Prints a failure. */
enum fc_exit fc_token_key_create(struct fc_cli *cli, const struct fc_token_key_options *options,
                                 const char *path, struct fc_key *public_key);

#endif
