#include "node/state/home/sign_command.h"

#include <string.h>

#include "node/os/run_program.h"

enum { OUTPUT_BYTES = 4096 };

static enum fc_err read_signature(struct fc_span output, const struct fc_key *key,
                                  const struct fc_hash *hash, struct fc_sig *out,
                                  struct fc_error *error)
{
    if (output.len != sizeof out->b)
        return fc_error_set(error, FC_E_SIGNATURE,
                            "printed %zu bytes; it must print only the 64 bytes of an Ed25519 "
                            "signature, not hexadecimal or Base64",
                            output.len);
    memcpy(out->b, output.data, sizeof out->b);
    if (fc_verify(key, hash, out))
        return FC_OK;
    return fc_error_set(error, FC_E_SIGNATURE,
                        "did not sign with the key %s: check which token and key it selects, and "
                        "that it uses plain Ed25519",
                        fc_hex_of(key));
}

/* Adds advice to the error of a failed command. Unless the command line has the placeholder
 * FC_PROGRAM_OUTPUT for an output file, fedcat captures the program's standard output. The user
 * then never sees a prompt for a PIN, and the program fails without saying why. */
static void explain_failure(const struct fc_sign_command *command, struct fc_span output,
                            struct fc_error *error)
{
    if (!strstr(command->line, FC_PROGRAM_OUTPUT) && fc_span_contains(output, "PIN"))
        (void)fc_error_set(
            error, FC_E_IO,
            "%s, and seems to ask for a PIN on standard output. Give it files for its "
            "input and output, such as -i '" FC_PROGRAM_INPUT "' -o '" FC_PROGRAM_OUTPUT "'",
            error->text);
    else
        (void)fc_error_set(error, FC_E_IO, "%s; check the PIN, and that the token is connected",
                           error->text);
}

enum fc_err fc_sign_command_run(const struct fc_sign_command *command, const struct fc_key *key,
                                const struct fc_hash *hash, struct fc_sig *out,
                                struct fc_error *error)
{
    struct fc_buf output = {};
    enum fc_err err =
        fc_program_run_interactive(command->line, fc_span(hash->b, sizeof hash->b),
                                   command->timeout_seconds * 1000, OUTPUT_BYTES, &output, error);
    if (err == FC_OK)
        err = read_signature(fc_buf_span(&output), key, hash, out, error);
    else if (err == FC_E_IO)
        explain_failure(command, fc_buf_span(&output), error);
    else if (err == FC_E_MISSING)
        (void)fc_error_set(error, err, "%s (%.200s)", error->text, command->line);
    else if (err == FC_E_NOMEM)
        (void)fc_error_set(error, err, "cannot be started: %s", fc_err_text(err));
    fc_buf_finish(&output);
    return err;
}

enum fc_err fc_sign_command_test(const struct fc_sign_command *command, const struct fc_key *key,
                                 struct fc_error *error)
{
    struct fc_sig signature;
    const struct fc_hash hash = fc_hash("fedcat.keytest.1", fc_span(key->b, sizeof key->b));
    return fc_sign_command_run(command, key, &hash, &signature, error);
}
