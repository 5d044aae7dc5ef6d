/* Signing through another program, for a governor's key that lives on a token or in a key service.
 * The program gets a 32-byte hash, and returns its 64-byte Ed25519 signature. */
#ifndef FC_NODE_STATE_HOME_SIGN_COMMAND_H
#define FC_NODE_STATE_HOME_SIGN_COMMAND_H

#include "store/util/crypto.h"

enum {
    FC_SIGN_COMMAND_BYTES_MAX = 3072,
    FC_SIGN_COMMAND_SECONDS = 60, /* the default timeout */
    FC_SIGN_COMMAND_SECONDS_MAX = 3600,
};

struct fc_sign_command {
    /* the command line, in the syntax of node/os/run_program.h */
    char line[FC_SIGN_COMMAND_BYTES_MAX + 1];
    uint64_t timeout_seconds;
};

/* Runs the command, and verifies that its output is `key`'s signature of `hash`. Returns
 * FC_E_SIGNATURE if it is not, or an error of fc_program_run_interactive. The text in `error` is
 * worded to follow "The command". */
enum fc_err fc_sign_command_run(const struct fc_sign_command *command, const struct fc_key *key,
                                const struct fc_hash *hash, struct fc_sig *out,
                                struct fc_error *error);

/* Checks that the command works, by having it sign a hash that no record or message can have. */
enum fc_err fc_sign_command_test(const struct fc_sign_command *command, const struct fc_key *key,
                                 struct fc_error *error);

#endif
