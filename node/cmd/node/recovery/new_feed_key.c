/* The files of a recovery's new feed key. The key is created as keys/feed-NAME-next-N.key, where N
 * is its incarnation, and is later renamed to keys/feed-NAME.key.
 *
 * A long NAME is shortened to make room for that suffix. It is then saved in a "name file" beside
 * the key, so that an interrupted recovery can finish the rename. */
#include "node/cmd/node/recovery/internal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/cmd/node/setup/new_node.h"
#include "node/state/home/counter.h"
#include "node/state/home/key_traces.h"
#include "store/util/os/file.h"

/* A name of at least LONG_NAME_BYTES is cut to that length, and gets part of its hash. */
enum { LONG_NAME_BYTES = 40, HASH_BYTES = 6 };
static_assert(LONG_NAME_BYTES + 2 * HASH_BYTES + sizeof "--next-65535" - 1 <=
                  FC_HOME_NAME_BYTES_MAX,
              "a temporary name must be a valid key name");

/* A feed key consists of the key file and the two files of its signing counter. */
static const char *const key_file_suffixes[] = {"", ".count0", ".count1"};

static bool is_long(const char *name)
{
    return strlen(name) >= LONG_NAME_BYTES;
}

/* Hosted participants' names may differ only at the end. Without the hash, one participant would
 * take the key that another's interrupted recovery left. */
static void temporary_key_name(const char *name, uint16_t incarnation,
                               char out[FC_HOME_NAME_BYTES_MAX + 1])
{
    char hash_suffix[2 * HASH_BYTES + 2] = "";
    if (is_long(name)) {
        const struct fc_hash hash = fc_key_hash(fc_span_str(name));
        hash_suffix[0] = '-';
        fc_hex(hash.b, HASH_BYTES, hash_suffix + 1);
    }
    (void)snprintf(out, FC_HOME_NAME_BYTES_MAX + 1, "%.*s%s-next-%u", LONG_NAME_BYTES, name,
                   hash_suffix, incarnation);
}

/* The caller frees the path. Returns NULL if memory runs out. */
static char *name_file_path(const struct fc_home *home, const char *temporary_name)
{
    char relative[sizeof "keys/feed-.name" + FC_HOME_NAME_BYTES_MAX];
    (void)snprintf(relative, sizeof relative, "keys/feed-%s.name", temporary_name);
    return fc_home_path(home, relative);
}

static enum fc_err write_name_file(const struct fc_home *home, const char *temporary_name,
                                   const char *name)
{
    char *path = name_file_path(home, temporary_name);
    if (!path)
        return FC_E_NOMEM;
    const enum fc_err err = fc_file_write(path, fc_span_str(name), 0600, false);
    free(path);
    return err;
}

static enum fc_err read_name_file(const struct fc_home *home, const char *temporary_name,
                                  char name[FC_HOME_NAME_BYTES_MAX + 1])
{
    char *path = name_file_path(home, temporary_name);
    if (!path)
        return FC_E_NOMEM;
    struct fc_buf text = {};
    const enum fc_err err = fc_file_read(path, FC_HOME_NAME_BYTES_MAX, &text);
    name[0] = 0;
    if (err == FC_OK && text.len > 0)
        (void)snprintf(name, FC_HOME_NAME_BYTES_MAX + 1, "%.*s", (int)text.len,
                       (const char *)text.data);
    fc_buf_finish(&text);
    free(path);
    return err;
}

/* Errors are ignored, because a name file without its key is never read. */
static void remove_name_file(const struct fc_home *home, const char *temporary_name)
{
    char *path = name_file_path(home, temporary_name);
    if (path)
        (void)unlink(path);
    free(path);
}

/* Deletes a key file without its signing counter, or a counter without its key, as an interruption
 * may leave them. Neither can ever sign. */
static enum fc_err discard_incomplete(const char *path)
{
    struct fc_keyfile key;
    struct fc_counter *counter = nullptr;
    enum fc_err err = fc_keyfile_read(path, &key);
    if (err == FC_OK)
        err = fc_counter_open(path, &key.public_key, &counter);
    fc_counter_close(counter);
    if (err != FC_E_MISSING && err != FC_E_COUNTER)
        return err;

    for (size_t i = 0; i < sizeof key_file_suffixes / sizeof key_file_suffixes[0]; i++) {
        char *part = nullptr;
        if (asprintf(&part, "%s%s", path, key_file_suffixes[i]) < 0)
            return FC_E_NOMEM;
        bool removed = unlink(part) == 0 || errno == ENOENT;
        free(part);
        if (!removed)
            return FC_E_IO;
    }
    return FC_OK;
}

enum fc_exit fc_recovery_key_create(struct fc_cli *cli, const char *name, uint16_t incarnation,
                                    bool sealed, struct fc_key *key)
{
    char temporary_name[FC_HOME_NAME_BYTES_MAX + 1];
    temporary_key_name(name, incarnation, temporary_name);
    char *path = nullptr;
    enum fc_err err = fc_home_create(&cli->home);
    if (err == FC_OK)
        err = fc_home_key_path(&cli->home, "feed", temporary_name, &path);
    if (err == FC_OK)
        err = discard_incomplete(path);
    if (err == FC_OK && is_long(name))
        err = write_name_file(&cli->home, temporary_name, name);
    free(path);
    return err == FC_OK ? fc_new_node_ensure_key(cli, FC_KEY_FEED, temporary_name, sealed, key)
                        : fc_cli_fail(cli, err, "feed key %s", temporary_name);
}

/* The old key is renamed together with its counter, because it must never sign for this feed
 * again. */
enum fc_exit fc_recovery_key_install(struct fc_cli *cli, const char *name, uint16_t incarnation)
{
    char temporary_name[FC_HOME_NAME_BYTES_MAX + 1];
    char *new_path = nullptr, *path = nullptr, *retired = nullptr;
    temporary_key_name(name, incarnation, temporary_name);
    enum fc_err err = fc_home_key_path(&cli->home, "feed", temporary_name, &new_path);
    if (err == FC_OK && access(new_path, F_OK) != 0) {
        free(new_path);
        return FC_EXIT_OK;
    }

    if (err == FC_OK)
        err = fc_home_key_path(&cli->home, "feed", name, &path);
    if (err == FC_OK && asprintf(&retired, "%s.retired-%u", path, incarnation - 1u) < 0) {
        retired = nullptr;
        err = FC_E_NOMEM;
    }
    if (err == FC_OK)
        err = fc_counter_rename_key(path, retired);
    if (err == FC_OK)
        err = fc_counter_rename_key(new_path, path);
    if (err == FC_OK && is_long(name))
        remove_name_file(&cli->home, temporary_name);
    if (err == FC_OK)
        err = fc_key_traces_add(&cli->home, name);

    enum fc_exit status = FC_EXIT_OK;
    if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", path ? path : name);
    else if (access(retired, F_OK) == 0)
        fc_cli_note(cli, "new feed key in %s, the old one in %s", path, retired);
    else
        fc_cli_note(cli, "new feed key in %s", path);
    free(new_path);
    free(path);
    free(retired);
    return status;
}

enum fc_exit fc_recovery_key_resume(struct fc_cli *cli, const char *current_name,
                                    uint16_t incarnation)
{
    char suffix[FC_HOME_NAME_BYTES_MAX + 1], name[FC_HOME_NAME_BYTES_MAX + 1];
    temporary_key_name("", incarnation, suffix);
    const int stem_len = (int)strlen(current_name) - (int)strlen(suffix);
    if (stem_len <= 0 || strcmp(current_name + stem_len, suffix) != 0)
        return FC_EXIT_OK;

    (void)snprintf(name, sizeof name, "%.*s", stem_len, current_name);
    if (is_long(name)) {
        const enum fc_err err = read_name_file(&cli->home, current_name, name);
        /* Releases before 0.5 wrote no name file. Their key keeps its temporary name. */
        if (err == FC_E_MISSING)
            return FC_EXIT_OK;
        if (err != FC_OK)
            return fc_cli_fail(cli, err, "%s/keys/feed-%s.name", cli->home.path, current_name);
    }
    return fc_recovery_key_install(cli, name, incarnation);
}
