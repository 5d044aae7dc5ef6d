#include "node/state/restricted/reading_keys.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "node/state/home/keyfile.h"
#include "store/util/os/entropy.h"
#include "store/util/os/file.h"

#define PREFIX "reading-"
#define SUFFIX ".key"
enum { ID_DIGITS = 64, KEY_DIGITS = 16 };

static void make_name(const struct fc_hash *participant, const struct fc_key *public_key,
                      char name[FC_READING_KEY_NAME_BYTES])
{
    fc_hex(participant->b, sizeof participant->b, name);
    name[ID_DIGITS] = '-';
    fc_hex(public_key->b, KEY_DIGITS / 2, name + ID_DIGITS + 1);
}

static char *key_file_path(const struct fc_home *home, const char *name)
{
    char *path = nullptr;
    return asprintf(&path, "%s/keys/" PREFIX "%s" SUFFIX, home->path, name) < 0 ? nullptr : path;
}

char *fc_reading_key_path(const struct fc_home *home, const struct fc_hash *participant,
                          const struct fc_key *public_key)
{
    char name[FC_READING_KEY_NAME_BYTES];
    make_name(participant, public_key, name);
    return key_file_path(home, name);
}

/* Fills in the rest of a key whose participant and name are set. */
static enum fc_err open_named(const struct fc_home *home, struct fc_reading_key *key)
{
    struct fc_keyfile file = {};
    char name[FC_READING_KEY_NAME_BYTES];
    char *path = key_file_path(home, key->name);
    enum fc_err err = path ? fc_keyfile_open(path, fc_span(nullptr, 0), &file) : FC_E_NOMEM;
    if (err == FC_OK) {
        make_name(&key->participant, &file.public_key, name);
        err = file.kind == FC_KEY_READING && strcmp(name, key->name) == 0 ? FC_OK : FC_E_FORMAT;
    }
    if (err == FC_OK) {
        key->public_key = file.public_key;
        key->secret = file.box;
    }
    fc_keyfile_wipe(&file);
    free(path);
    return err;
}

enum fc_err fc_reading_key_load(const struct fc_home *home, const struct fc_hash *participant,
                                const struct fc_key *public_key, struct fc_reading_key *out)
{
    *out = (struct fc_reading_key){.participant = *participant};
    make_name(participant, public_key, out->name);
    enum fc_err err = open_named(home, out);
    if (err == FC_OK && !fc_key_eq(&out->public_key, public_key)) {
        fc_wipe(out, sizeof *out);
        err = FC_E_MISSING;
    }
    return err;
}

static bool parse_file_name(const char *file, struct fc_reading_key *key)
{
    enum { NAME_START = sizeof PREFIX - 1, NAME_END = NAME_START + FC_READING_KEY_NAME_BYTES - 1 };
    if (strlen(file) != NAME_END + sizeof SUFFIX - 1 || strncmp(file, PREFIX, NAME_START) != 0 ||
        strcmp(file + NAME_END, SUFFIX) != 0) {
        return false;
    }
    *key = (struct fc_reading_key){};
    memcpy(key->name, file + NAME_START, NAME_END - NAME_START);
    return fc_span_unhex(fc_span(file + NAME_START, ID_DIGITS), key->participant.b,
                         sizeof key->participant.b);
}

/* Lists the keys without their secrets, so that growing the list leaves no copies of them. */
static enum fc_err list_names(const struct fc_home *home, const struct fc_hash *participant,
                              struct fc_buf *names)
{
    char pattern[sizeof PREFIX + ID_DIGITS + sizeof SUFFIX];
    struct fc_directory files;
    (void)snprintf(pattern, sizeof pattern, PREFIX "%s*" SUFFIX,
                   participant ? fc_hex_of(participant) : "");
    enum fc_err err = fc_home_list(home, "keys", pattern, &files);
    for (size_t i = 0; i < files.count; i++) {
        struct fc_reading_key key;
        if (parse_file_name(files.entries[i].name, &key))
            fc_buf_append(names, &key, sizeof key);
    }
    fc_directory_finish(&files);
    if (err != FC_OK)
        return err;
    return fc_buf_check(names);
}

enum fc_err fc_reading_keys_load(const struct fc_home *home, const struct fc_hash *participant,
                                 struct fc_reading_keys *out)
{
    struct fc_buf names = {};
    enum fc_err err = list_names(home, participant, &names);
    size_t count = names.len / sizeof *out->list;

    /* `out` takes over the buffer. The keys that can be opened are moved to its front. */
    *out = (struct fc_reading_keys){.list = (void *)names.data};
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        out->list[out->count] = out->list[i];
        enum fc_err open_err = open_named(home, &out->list[out->count]);
        if (open_err == FC_OK)
            out->count++;
        else if (open_err != FC_E_MISSING)
            out->unusable++;
        if (open_err == FC_E_NOMEM || open_err == FC_E_IO)
            err = open_err;
    }
    if (err != FC_OK)
        fc_reading_keys_finish(out);
    return err;
}

void fc_reading_keys_finish(struct fc_reading_keys *keys)
{
    if (keys->list)
        fc_wipe(keys->list, keys->count * sizeof *keys->list);
    free(keys->list);
    *keys = (struct fc_reading_keys){};
}

uint64_t fc_reading_keys_stamp(const struct fc_home *home)
{
    struct stat info;
    char *path = fc_home_path(home, "keys");
    bool known = path && stat(path, &info) == 0;
    free(path);
    return known ? (uint64_t)info.st_mtim.tv_sec * 1000000000 + (uint64_t)info.st_mtim.tv_nsec : 0;
}

enum fc_err fc_reading_key_remove(const struct fc_home *home, const struct fc_hash *participant,
                                  const struct fc_key *public_key)
{
    char *path = fc_reading_key_path(home, participant, public_key);
    enum fc_err err = path ? fc_file_remove(path) : FC_E_NOMEM;
    free(path);
    return err;
}

enum fc_err fc_reading_key_create(const struct fc_home *home, const struct fc_hash *participant,
                                  struct fc_key *public_key)
{
    uint8_t seed[32];
    struct fc_box_key secret;
    char *path = nullptr;
    enum fc_err err = fc_entropy_fill(seed, sizeof seed);
    if (err == FC_OK) {
        fc_box_key_from_seed(seed, &secret, public_key);
        path = fc_reading_key_path(home, participant, public_key);
        if (path)
            err = fc_keyfile_create(path, FC_KEY_READING, seed, fc_span(nullptr, 0), public_key);
        else
            err = FC_E_NOMEM;
    }
    fc_wipe(seed, sizeof seed);
    fc_wipe(&secret, sizeof secret);
    free(path);
    return err;
}
