#include "node/state/erasure/local_takedowns.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "store/util/os/file.h"

#define FOLDER "takedowns"

enum { HEX_BYTES = 64, PATH_BYTES = sizeof FOLDER "/-" + (2 * HEX_BYTES) };

static const char *path_of(const struct fc_entry_id *entry, char out[PATH_BYTES])
{
    (void)snprintf(out, PATH_BYTES, FOLDER "/%s-%s", fc_hex_of(&entry->participant),
                   fc_hex_of(&entry->key_hash));
    return out;
}

static bool parse_name(const char *name, struct fc_entry_id *entry)
{
    char participant[HEX_BYTES + 1];
    if (strlen(name) != (2 * HEX_BYTES) + 1)
        return false;
    (void)snprintf(participant, sizeof participant, "%.*s", HEX_BYTES, name);
    return fc_unhex(participant, entry->participant.b, sizeof entry->participant.b) == FC_OK &&
           fc_unhex(name + HEX_BYTES + 1, entry->key_hash.b, sizeof entry->key_hash.b) == FC_OK;
}

static enum fc_err write_file(const struct fc_home *home, const struct fc_entry_id *entry,
                              struct fc_span reason)
{
    char path[PATH_BYTES];
    char *folder = fc_home_path(home, FOLDER);
    enum fc_err err = folder ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && mkdir(folder, 0700) == 0)
        err = fc_file_sync_directory(folder);
    free(folder);
    return err == FC_OK ? fc_home_write(home, path_of(entry, path), reason, 0600) : err;
}

/* The file changes first. If the store's change is then lost, the entry stays down either way. */
enum fc_err fc_local_takedowns_set(const struct fc_home *home, struct fc_replica *replica,
                                   const struct fc_entry_id *entry, struct fc_span reason, bool on)
{
    char path[PATH_BYTES];
    const enum fc_err err =
        on ? write_file(home, entry, reason) : fc_home_remove(home, path_of(entry, path));
    if (err != FC_OK)
        return err;
    return fc_replica_takedown_local(replica, &entry->participant, &entry->key_hash, reason, on);
}

static enum fc_err write_if_missing(const void *home, const struct fc_entry_id *entry,
                                    struct fc_span reason)
{
    char path[PATH_BYTES];
    return fc_home_has(home, path_of(entry, path)) ? FC_OK : write_file(home, entry, reason);
}

enum fc_err fc_local_takedowns_save(const struct fc_home *home, struct fc_replica *replica)
{
    return fc_replica_local_takedowns_each(replica, write_if_missing, home);
}

enum fc_err fc_local_takedowns_restore(const struct fc_home *home, struct fc_replica *replica)
{
    struct fc_directory files;
    enum fc_err err = fc_home_list(home, FOLDER, "*", &files);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        struct fc_entry_id entry;
        struct fc_buf reason = {};
        if (!parse_name(files.entries[i].name, &entry) ||
            fc_replica_has_local_takedown(replica, &entry))
            continue;
        /* The name is enough, if the reason cannot be read. */
        if (fc_file_read(files.entries[i].path, FC_TEXT_BYTES_MAX, &reason) != FC_OK)
            fc_buf_clear(&reason);
        err = fc_replica_takedown_local(replica, &entry.participant, &entry.key_hash,
                                        fc_buf_span(&reason), true);
        fc_buf_finish(&reason);
    }
    fc_directory_finish(&files);
    return err;
}
