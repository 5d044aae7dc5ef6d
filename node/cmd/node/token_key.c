#include "node/cmd/node/token_key.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/formats/vc_jwt/public_keys.h"
#include "node/os/run_program.h"
#include "node/state/home/keyfile.h"
#include "store/util/json/base64.h"
#include "store/util/os/file.h"
#include "store/util/text.h"

enum { PUBLIC_FILE_BYTES = 64 * 1024, KEY_DIGITS = 64 };

/* The DER headers that precede the 32 bytes of an Ed25519 key. `point_prefix` is that of a PKCS #11
 * EC_POINT, as hexadecimal text. `der_prefix` is that of an X.509 public key (RFC 8410). */
static const char point_prefix[] = "0420";
static const uint8_t der_prefix[] = {0x30, 0x2a, 0x30, 0x05, 0x06, 0x03,
                                     0x2b, 0x65, 0x70, 0x03, 0x21, 0x00};

struct key_reader {
    struct fc_key *key;
    unsigned count;
    struct fc_error error;
};

static enum fc_err read_jwk(void *ctx, const struct fc_json_view *jwk)
{
    struct key_reader *reader = ctx;
    const struct fc_json_view *x = fc_json_view_get(jwk, "x");
    struct fc_buf bytes = {};
    const bool is_ed25519 = fc_json_view_is(fc_json_view_get(jwk, "crv"), "Ed25519") && x &&
                            fc_base64url_decode(x->text, &bytes) == FC_OK &&
                            bytes.len == sizeof reader->key->b;
    if (is_ed25519)
        memcpy(reader->key->b, bytes.data, bytes.len);
    fc_buf_finish(&bytes);
    if (!is_ed25519)
        return fc_error_set(&reader->error, FC_E_FORMAT,
                            "not an Ed25519 key; governors cannot use RSA or ECDSA keys");
    if (++reader->count > 1)
        return fc_error_set(&reader->error, FC_E_FORMAT, "the file has more than one key");
    return FC_OK;
}

/* Reads the key from a DER, PEM or JWK file. fc_public_keys_of_file handles the last two, and
 * passes each key to read_jwk as a JWK. */
static enum fc_err parse_public_file(struct fc_span file, struct key_reader *reader)
{
    struct fc_arena arena = {};
    if (file.len == sizeof der_prefix + sizeof reader->key->b &&
        memcmp(file.data, der_prefix, sizeof der_prefix) == 0) {
        memcpy(reader->key->b, file.data + sizeof der_prefix, sizeof reader->key->b);
        return FC_OK;
    }
    const struct fc_public_keys keys = {&arena, read_jwk, reader, &reader->error};
    enum fc_err err = fc_public_keys_of_file(&keys, file, "");
    fc_arena_finish(&arena);
    return err;
}

/* Reads the value of --public: the key in hexadecimal, with or without `point_prefix`, or else the
 * path of a file. */
static enum fc_exit read_public_key(struct fc_cli *cli, const char *given, struct fc_key *out)
{
    struct key_reader reader = {.key = out};
    struct fc_buf file = {};
    const size_t prefix_len = strlen(point_prefix);
    const bool is_point =
        strlen(given) == prefix_len + KEY_DIGITS && strncmp(given, point_prefix, prefix_len) == 0;
    if (fc_cli_key(is_point ? given + prefix_len : given, out) == FC_OK)
        return FC_EXIT_OK;

    enum fc_err err = fc_file_read(given, PUBLIC_FILE_BYTES, &file);
    if (err == FC_OK)
        err = parse_public_file(fc_buf_span(&file), &reader);
    fc_buf_finish(&file);
    if (err == FC_OK)
        return FC_EXIT_OK;
    fc_cli_warn(cli,
                "--public %s: %s. Give the token's Ed25519 public key as 64 hexadecimal digits, or "
                "as a PEM, DER or JWK file",
                given, reader.error.text[0] ? reader.error.text : fc_err_text(err));
    return FC_EXIT_USAGE;
}

/* Makes a relative program path absolute, so that it works from any directory. A bare name is left
 * for the PATH search. The caller frees the result, which is NULL on failure. */
static char *program_path(const char *word)
{
    char *path = nullptr;
    if (word[0] == '/' || !strchr(word, '/'))
        return strdup(word);
    char *directory = getcwd(nullptr, 0);
    if (!directory || asprintf(&path, "%s/%s", directory, word) < 0)
        path = nullptr;
    free(directory);
    return path;
}

static enum fc_exit make_command(struct fc_cli *cli, const struct fc_token_key_options *options,
                                 struct fc_sign_command *out)
{
    struct fc_buf line = {};
    char *program = program_path(options->words[0]);
    *out = (struct fc_sign_command){.timeout_seconds = (options->timeout_ms + 999) / 1000};
    if (out->timeout_seconds == 0)
        out->timeout_seconds = FC_SIGN_COMMAND_SECONDS;
    for (int i = 0; program && i < options->word_count; i++)
        fc_program_append_word(&line, i == 0 ? program : options->words[i]);

    enum fc_exit status = FC_EXIT_USAGE;
    if (!line.data || fc_buf_check(&line) != FC_OK) {
        status = fc_cli_fail(cli, FC_E_NOMEM, "the command");
    } else if (out->timeout_seconds > FC_SIGN_COMMAND_SECONDS_MAX) {
        fc_cli_warn(cli, "--timeout can be at most %d s", FC_SIGN_COMMAND_SECONDS_MAX);
    } else if (!fc_text_valid(fc_buf_span(&line), 1, FC_SIGN_COMMAND_BYTES_MAX)) {
        fc_cli_warn(cli, "the command must be one line of at most %d bytes: put it in a script",
                    FC_SIGN_COMMAND_BYTES_MAX);
    } else {
        memcpy(out->line, line.data, line.len);
        status = FC_EXIT_OK;
    }
    free(program);
    fc_buf_finish(&line);
    return status;
}

static void warn_of_stored_pin(const struct fc_cli *cli, const struct fc_token_key_options *options)
{
    for (int i = 0; i + 1 < options->word_count; i++)
        if (strcmp(options->words[i], "--pin") == 0 &&
            !fc_span_has_at(fc_span_str(options->words[i + 1]), 0, "env:"))
            fc_cli_warn(cli, "warning: the key file has the PIN, and other users can see it while "
                             "the command runs. Use --pin env:NAME instead");
}

enum fc_exit fc_token_key_create(struct fc_cli *cli, const struct fc_token_key_options *options,
                                 const char *path, struct fc_key *public_key)
{
    struct fc_sign_command command;
    struct fc_error error;
    enum fc_exit status = read_public_key(cli, options->public_key, public_key);
    if (status == FC_EXIT_OK)
        status = make_command(cli, options, &command);
    if (status != FC_EXIT_OK)
        return status;

    if (access(path, F_OK) == 0) {
        fc_cli_warn(cli, "%s: the key already exists and was not changed", path);
        return FC_EXIT_FAILED;
    }
    if (fc_sign_command_test(&command, public_key, &error) != FC_OK) {
        fc_cli_warn(cli, "%s was not written: the command %s", path, error.text);
        return FC_EXIT_FAILED;
    }
    warn_of_stored_pin(cli, options);
    enum fc_err err = fc_keyfile_create_command(path, public_key, &command);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s", path);
}
