#include "node/state/home/keyfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/counter.h"
#include "store/core/record/record.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"
#include "store/util/text.h"

enum { FILE_BYTES_MAX = 4096, SECRET_BYTES = 32 };

const char *fc_key_kind_name(enum fc_key_kind kind)
{
    switch (kind) {
    case FC_KEY_NODE:
        return "node";
    case FC_KEY_FEED:
        return "feed";
    case FC_KEY_RECOVERY:
        return "recovery";
    case FC_KEY_GOVERNOR:
        return "governor";
    case FC_KEY_READING:
        return "reading";
    }
    return NULL;
}

static void derive(struct fc_keyfile *key, const uint8_t seed[SECRET_BYTES], struct fc_key *pub)
{
    if (key->kind == FC_KEY_NODE || key->kind == FC_KEY_READING) {
        fc_box_key_from_seed(seed, &key->box, pub);
    } else {
        fc_sign_key_from_seed(seed, &key->sign, pub);
    }
}

static void append_hex(struct fc_buf *out, const char *word, struct fc_span bytes)
{
    fc_buf_append(out, word, strlen(word));
    char pair[3];
    for (size_t i = 0; i < bytes.len; i++) {
        fc_hex(bytes.data + i, 1, pair);
        fc_buf_append(out, pair, 2);
    }
    fc_buf_append(out, "\n", 1);
}

static void write_heading(enum fc_key_kind kind, const struct fc_key *pub, struct fc_buf *out)
{
    fc_buf_format(out, "fedcat-key 1\nkind %s\n", fc_key_kind_name(kind));
    append_hex(out, "public ", fc_span(pub->b, sizeof pub->b));
}

static enum fc_err write_text(enum fc_key_kind kind, const struct fc_key *pub,
                              const uint8_t seed[SECRET_BYTES], struct fc_span passphrase,
                              struct fc_buf *out)
{
    write_heading(kind, pub, out);
    if (passphrase.len == 0) {
        append_hex(out, "secret ", fc_span(seed, SECRET_BYTES));
        return fc_buf_check(out);
    }
    uint8_t fresh[40]; /* salt and nonce */
    enum fc_err err = fc_entropy_fill(fresh, sizeof fresh);
    struct fc_buf sealed = {0};
    if (err == FC_OK) {
        err = fc_seal(passphrase, fresh, fresh + 16, fc_span(seed, SECRET_BYTES), &sealed);
    }
    if (err == FC_OK) {
        append_hex(out, "sealed ", fc_buf_span(&sealed));
        err = fc_buf_check(out);
    }
    fc_buf_finish(&sealed);
    return err;
}

void fc_keyfile_wipe_buf(struct fc_buf *buf)
{
    if (buf->data) {
        fc_wipe(buf->data, buf->cap);
    }
    fc_buf_finish(buf);
}

/* Removes what an interrupted creation has left. A counter goes only if it is the draft's own: any
 * other belongs to a key that was moved away, and may have signed. */
static enum fc_err discard_draft(const char *key_path, const char *draft_path)
{
    struct fc_keyfile draft;
    struct fc_key owner;
    enum fc_err err = fc_keyfile_read(draft_path, &draft);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    if (fc_counter_peek_key(key_path, &owner) && fc_key_eq(&owner, &draft.public_key))
        fc_keyfile_discard(key_path);
    return fc_file_remove(draft_path);
}

/* The key's file appears last, so that no interruption leaves a key that cannot sign. */
static enum fc_err write_with_counter(const char *key_path, const struct fc_key *key,
                                      struct fc_span key_text)
{
    char *draft_path = NULL;
    if (asprintf(&draft_path, "%s.new", key_path) < 0)
        return FC_E_NOMEM;
    const int directory = fc_counter_lock_directory(key_path);
    enum fc_err err = FC_OK;
    if (directory < 0)
        err = errno == EWOULDBLOCK ? FC_E_LOCKED : fc_file_error(errno);
    else if (access(key_path, F_OK) == 0)
        err = FC_E_KNOWN;
    if (err == FC_OK)
        err = discard_draft(key_path, draft_path);
    if (err == FC_OK)
        err = fc_file_write(draft_path, key_text, 0600, true);
    if (err == FC_OK) {
        err = fc_counter_create(key_path, key);
        if (err == FC_OK && rename(draft_path, key_path) != 0)
            err = fc_file_error(errno);
        if (err == FC_OK)
            err = fc_file_sync_directory(key_path);
        else if (discard_draft(key_path, draft_path) != FC_OK)
            err = FC_E_IO;
    }
    if (directory >= 0)
        close(directory);
    free(draft_path);
    return err;
}

enum fc_err fc_keyfile_create(const char *path, enum fc_key_kind kind, const uint8_t seed[32],
                              struct fc_span passphrase, struct fc_key *public_key)
{
    struct fc_keyfile key = {.kind = kind};
    struct fc_buf text = {0};
    derive(&key, seed, &key.public_key);
    enum fc_err err = write_text(kind, &key.public_key, seed, passphrase, &text);
    if (err == FC_OK && kind == FC_KEY_FEED) {
        err = write_with_counter(path, &key.public_key, fc_buf_span(&text));
    } else if (err == FC_OK) {
        err = fc_file_write(path, fc_buf_span(&text), 0600, true);
    }
    if (err == FC_OK) {
        *public_key = key.public_key;
    }
    fc_keyfile_wipe_buf(&text);
    fc_keyfile_wipe(&key);
    return err;
}

enum fc_err fc_keyfile_create_command(const char *path, const struct fc_key *public_key,
                                      const struct fc_sign_command *command)
{
    struct fc_buf text = {0};
    write_heading(FC_KEY_GOVERNOR, public_key, &text);
    fc_buf_format(&text, "command %s\ntimeout %u\n", command->line,
                  (unsigned)command->timeout_seconds);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK) {
        err = fc_file_write(path, fc_buf_span(&text), 0600, true);
    }
    fc_buf_finish(&text);
    return err;
}

/* The rest of the line after "word "; advances past it. */
static bool take_line(struct fc_span *text, const char *word, struct fc_span *rest)
{
    size_t len = strlen(word);
    const uint8_t *end = text->len ? memchr(text->data, '\n', text->len) : NULL;
    if (!end || (size_t)(end - text->data) <= len || memcmp(text->data, word, len) != 0 ||
        text->data[len] != ' ') {
        return false;
    }
    *rest = fc_span(text->data + len + 1, (size_t)(end - text->data) - len - 1);
    rest->len -= fc_span_ends(*rest, "\r");
    *text = fc_span(end + 1, text->len - (size_t)(end + 1 - text->data));
    return true;
}

static enum fc_err unhex_span(struct fc_span digits, uint8_t *out, size_t len)
{
    return fc_span_unhex(digits, out, len) ? FC_OK : FC_E_FORMAT;
}

static bool parse_kind(struct fc_span name, enum fc_key_kind *kind)
{
    for (int i = FC_KEY_NODE; i <= FC_KEY_READING; i++) {
        if (fc_span_eq(name, fc_span_str(fc_key_kind_name((enum fc_key_kind)i)))) {
            *kind = (enum fc_key_kind)i;
            return true;
        }
    }
    return false;
}

/* Seed from the last line, and a check that it belongs to the public key above it. */
/* `kept`, where it is not NULL, gets what the keys are derived from. */
static enum fc_err parse_secret(struct fc_span digits, struct fc_span passphrase,
                                struct fc_keyfile *out, uint8_t *kept)
{
    uint8_t raw[FILE_BYTES_MAX / 2];
    size_t len = digits.len / 2;
    struct fc_buf seed = {0};
    enum fc_err err = unhex_span(digits, raw, len);
    if (err == FC_OK && out->sealed) {
        err = passphrase.len ? fc_unseal(passphrase, fc_span(raw, len), &seed) : FC_E_PASSPHRASE;
    } else if (err == FC_OK) {
        fc_buf_append(&seed, raw, len);
        err = fc_buf_check(&seed);
    }
    if (err == FC_OK && seed.len != SECRET_BYTES) {
        err = FC_E_FORMAT;
    }
    if (err == FC_OK) {
        struct fc_key pub;
        derive(out, seed.data, &pub);
        out->open = fc_key_eq(&pub, &out->public_key);
        err = out->open ? FC_OK : FC_E_FORMAT;
    }
    if (err == FC_OK && kept) {
        memcpy(kept, seed.data, SECRET_BYTES);
    }
    fc_wipe(raw, sizeof raw);
    fc_keyfile_wipe_buf(&seed);
    return err;
}

/* People edit these lines, so they may have comments, blank lines and no last line break. */
static enum fc_err parse_command(struct fc_span text, struct fc_sign_command *out)
{
    *out = (struct fc_sign_command){.timeout_seconds = FC_SIGN_COMMAND_SECONDS};
    while (text.len > 0) {
        struct fc_span value = fc_span_take(&text, '\n');
        while (value.len > 0 && memchr(" \t\r", value.data[value.len - 1], 3)) {
            value.len--;
        }
        const struct fc_span word = fc_span_take(&value, ' ');
        bool valid = word.len == 0 ? value.len == 0 : word.data[0] == '#';
        if (fc_span_eq(word, fc_span_str("timeout"))) {
            valid = fc_span_uint(value, FC_SIGN_COMMAND_SECONDS_MAX, &out->timeout_seconds) &&
                    out->timeout_seconds > 0;
        } else if (fc_span_eq(word, fc_span_str("command")) && !out->line[0] &&
                   fc_text_valid(value, 1, FC_SIGN_COMMAND_BYTES_MAX)) {
            memcpy(out->line, value.data, value.len);
            valid = true;
        }
        if (!valid) {
            return FC_E_FORMAT;
        }
    }
    return out->line[0] ? FC_OK : FC_E_FORMAT;
}

/* What a caller wants besides the public part. */
struct wanted {
    bool secret;
    struct fc_span passphrase;
    uint8_t *seed;                   /* or NULL */
    struct fc_sign_command *command; /* or NULL */
};

static enum fc_err parse(struct fc_span text, struct wanted wanted, struct fc_keyfile *out)
{
    struct fc_span version, kind, public_key, secret;
    *out = (struct fc_keyfile){0};
    if (text.len > FILE_BYTES_MAX) {
        return FC_E_BOUND;
    }
    if (fc_span_has_at(text, 0, "\xef\xbb\xbf")) {
        text = fc_span_from(text, 3);
    }
    if (!take_line(&text, "fedcat-key", &version)) {
        return FC_E_FORMAT;
    }
    if (!fc_span_eq(version, fc_span_str("1"))) {
        return FC_E_VERSION;
    }
    if (!take_line(&text, "kind", &kind) || !parse_kind(kind, &out->kind) ||
        !take_line(&text, "public", &public_key) ||
        unhex_span(public_key, out->public_key.b, sizeof out->public_key.b) != FC_OK) {
        return FC_E_FORMAT;
    }
    struct fc_sign_command command;
    if (out->kind == FC_KEY_GOVERNOR && parse_command(text, &command) == FC_OK) {
        out->has_command = true;
        if (wanted.command) {
            *wanted.command = command;
        }
        return wanted.secret ? FC_E_ARG : FC_OK;
    }
    if (!take_line(&text, "secret", &secret)) {
        out->sealed = take_line(&text, "sealed", &secret);
        if (!out->sealed) {
            return FC_E_FORMAT;
        }
    }
    if (text.len != 0) {
        return FC_E_FORMAT;
    }
    enum fc_err err =
        wanted.secret ? parse_secret(secret, wanted.passphrase, out, wanted.seed) : FC_OK;
    if (err != FC_OK) {
        fc_keyfile_wipe(out);
    }
    return err;
}

enum fc_err fc_keyfile_parse(struct fc_span text, bool with_secret, struct fc_span passphrase,
                             struct fc_keyfile *out)
{
    return parse(text, (struct wanted){.secret = with_secret, .passphrase = passphrase}, out);
}

static enum fc_err load(const char *path, struct wanted wanted, struct fc_keyfile *out)
{
    *out = (struct fc_keyfile){0};
    struct stat stat;
    if (lstat(path, &stat) != 0) {
        return fc_file_error(errno);
    }
    if (!S_ISREG(stat.st_mode)) {
        return FC_E_FORMAT;
    }
    if ((stat.st_mode & 077) != 0 || (stat.st_uid != geteuid() && geteuid() != 0)) {
        return FC_E_PERMISSION;
    }
    struct fc_buf text = {0};
    enum fc_err err = fc_file_read(path, FILE_BYTES_MAX, &text);
    if (err == FC_OK) {
        err = parse(fc_buf_span(&text), wanted, out);
    }
    fc_keyfile_wipe_buf(&text);
    return err;
}

enum fc_err fc_keyfile_read(const char *path, struct fc_keyfile *out)
{
    return load(path, (struct wanted){0}, out);
}

enum fc_err fc_keyfile_read_command(const char *path, struct fc_keyfile *out,
                                    struct fc_sign_command *command)
{
    return load(path, (struct wanted){.command = command}, out);
}

enum fc_err fc_keyfile_open(const char *path, struct fc_span passphrase, struct fc_keyfile *out)
{
    return load(path, (struct wanted){.secret = true, .passphrase = passphrase}, out);
}

void fc_keyfile_wipe(struct fc_keyfile *key)
{
    fc_wipe(&key->sign, sizeof key->sign);
    key->open = false;
}

enum fc_err fc_keyfile_seal(const char *path, struct fc_span passphrase, struct fc_span next)
{
    struct fc_keyfile key;
    struct fc_buf text = {0};
    uint8_t seed[SECRET_BYTES];
    enum fc_err err =
        load(path, (struct wanted){.secret = true, .passphrase = passphrase, .seed = seed}, &key);
    if (err == FC_OK) {
        err = write_text(key.kind, &key.public_key, seed, next, &text);
    }
    if (err == FC_OK) {
        err = fc_file_write(path, fc_buf_span(&text), 0600, false);
    }
    fc_wipe(seed, sizeof seed);
    fc_keyfile_wipe_buf(&text);
    fc_keyfile_wipe(&key);
    return err;
}

void fc_keyfile_discard(const char *path)
{
    static const char *const suffixes[] = {"", ".count0", ".count1"};
    for (size_t i = 0; i < sizeof suffixes / sizeof suffixes[0]; i++) {
        char *file = NULL;
        if (asprintf(&file, "%s%s", path, suffixes[i]) > 0) {
            unlink(file);
            free(file);
        }
    }
}

/* -- key name ---------------------------------------------------------------------------------- */

enum { HASH_DIGITS = 12 };

void fc_hosted_key(const char *url, char out[FC_HOME_NAME_BYTES_MAX + 1])
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyz0123456789.";
    const char *scheme = strstr(url, "://");
    const char *from = scheme ? scheme + 3 : url;
    size_t len = 0;
    from += strspn(from, "."); /* a key name cannot begin with a dot */
    for (; *from && len < FC_HOME_NAME_BYTES_MAX; from++) {
        char letter = (char)(*from >= 'A' && *from <= 'Z' ? *from - 'A' + 'a' : *from);
        if (strchr(plain, letter))
            out[len++] = letter;
        else if (len > 0 && out[len - 1] != '-')
            out[len++] = '-';
    }
    if (*from) { /* truncated: add a hash, as long URLs may differ only at the end */
        char hex[65];
        fc_hex(fc_key_hash(fc_span_str(url)).b, 32, hex);
        len -= HASH_DIGITS + 1;
        out[len++] = '-';
        memcpy(out + len, hex, HASH_DIGITS);
        len += HASH_DIGITS;
    }
    while (len > 0 && (out[len - 1] == '-' || out[len - 1] == '.'))
        len--;
    out[len] = 0;
}
