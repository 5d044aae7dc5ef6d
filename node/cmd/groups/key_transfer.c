#include "node/cmd/groups/key_transfer.h"

#include <ctype.h>
#include <stdlib.h>

#include "node/cmd/groups/provider.h"
#include "node/state/reading/reading_keys.h"
#include "store/os/file.h"

#define HEADING "participant "
enum { ID_DIGITS = 64, LINE_BYTES = sizeof HEADING - 1 + ID_DIGITS + 1, EXPORT_BYTES = 4096 };

enum fc_exit fc_reading_key_export(struct fc_cli *cli, struct fc_client *client,
                                   const struct fc_hash *participant, const char *file)
{
    struct fc_key key;
    struct fc_buf text = {0};
    char id[ID_DIGITS + 1];
    enum fc_err err = fc_provider_reading_key(client, participant, &key);
    if (err == FC_E_MISSING) {
        fc_cli_warn(cli,
                    "the participant has no reading key: make one with fedcat reading-key new");
        return FC_EXIT_MISSING;
    }
    char *path = err == FC_OK ? fc_reading_key_path(&cli->home, participant, &key) : NULL;
    fc_hex(participant->b, sizeof participant->b, id);
    fc_buf_append(&text, HEADING, sizeof HEADING - 1);
    fc_buf_append(&text, id, ID_DIGITS);
    fc_buf_append(&text, "\n", 1);
    if (err == FC_OK) {
        err = path ? fc_file_read(path, EXPORT_BYTES, &text) : FC_E_NOMEM;
    }
    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "the participant's current reading key in %s/keys",
                             cli->home.path);
    } else if ((err = fc_file_write(file, fc_buf_span(&text), 0600, true)) != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", file);
    } else {
        fc_cli_note(cli,
                    "%s: whoever has this file can read all restricted offers for this "
                    "participant and see its groups, but cannot sign",
                    file);
    }
    fc_keyfile_wipe_buf(&text);
    free(path);
    return status;
}

/* The format is ASCII, so this undoes a byte order mark, UTF-16, CRLF and trailing blanks. */
static void normalise(struct fc_buf *text)
{
    size_t len = 0;
    for (size_t i = 0; i < text->len; i++) {
        uint8_t byte = text->data[i];
        while (byte == '\n' && len > 0 && isspace(text->data[len - 1])) {
            len--;
        }
        if (byte != 0 && byte < 0x80) {
            text->data[len++] = byte;
        }
    }
    while (len > 0 && isspace(text->data[len - 1])) {
        len--;
    }
    text->len = len;
    fc_buf_append(text, "\n", 1);
}

/* `*key_file` is the text of the key file. */
static bool parse(struct fc_span text, struct fc_hash *participant, struct fc_key *public_key,
                  struct fc_span *key_file)
{
    struct fc_keyfile key;
    char id[ID_DIGITS + 1] = "";
    if (text.len <= LINE_BYTES || !fc_span_begins(text, fc_span_str(HEADING)) ||
        text.data[LINE_BYTES - 1] != '\n') {
        return false;
    }
    memcpy(id, text.data + sizeof HEADING - 1, ID_DIGITS);
    *key_file = fc_span(text.data + LINE_BYTES, text.len - LINE_BYTES);
    bool is_valid = fc_keyfile_parse(*key_file, true, fc_span(NULL, 0), &key) == FC_OK &&
                    key.kind == FC_KEY_READING && fc_cli_hash(id, participant) == FC_OK;
    *public_key = key.public_key;
    fc_keyfile_wipe(&key);
    return is_valid;
}

static enum fc_exit save(struct fc_cli *cli, struct fc_client *client,
                         const struct fc_hash *participant, const struct fc_key *public_key,
                         struct fc_span key_file)
{
    struct fc_key published;
    char id[ID_DIGITS + 1];
    char *path = fc_reading_key_path(&cli->home, participant, public_key);
    enum fc_err err = path ? fc_file_write(path, key_file, 0600, false) : FC_E_NOMEM;
    free(path);
    if (err != FC_OK) {
        return fc_cli_fail(cli, err, "%s/keys", cli->home.path);
    }
    fc_hex(participant->b, sizeof participant->b, id);
    fc_cli_note(cli, "imported the reading key of participant %.12s", id);
    if (fc_provider_reading_key(client, participant, &published) != FC_OK ||
        !fc_key_eq(&published, public_key)) {
        fc_cli_warn(cli, "this is not the key that the participant has published, as far as this "
                         "node knows, so it may open nothing");
    }
    return FC_EXIT_OK;
}

enum fc_exit fc_reading_key_import(struct fc_cli *cli, struct fc_client *client, const char *file)
{
    struct fc_buf text = {0};
    struct fc_hash participant;
    struct fc_key public_key;
    struct fc_span key_file;
    enum fc_exit status = FC_EXIT_USAGE;
    enum fc_err err = fc_file_read(file, EXPORT_BYTES, &text);
    normalise(&text);
    if (err != FC_OK && err != FC_E_BOUND) {
        status = fc_cli_fail(cli, err, "%s", file);
    } else if (err == FC_OK && parse(fc_buf_span(&text), &participant, &public_key, &key_file)) {
        status = save(cli, client, &participant, &public_key, key_file);
    } else {
        fc_cli_warn(cli, "%s: expected a file that fedcat reading-key export has written", file);
    }
    fc_keyfile_wipe_buf(&text);
    return status;
}
