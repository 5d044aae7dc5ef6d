#include "node/state/home/hash_folder.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/state/home/record_file.h"
#include "node/state/home/state_file.h"
#include "store/util/list.h"
#include "store/util/os/file.h"

const struct fc_hash_folder fc_folder_applications = {"applications", ".fcr"},
                            fc_folder_receipts = {"forwarding/receipts", ".json"},
                            fc_folder_dropped = {"forwarding/dropped", ""},
                            fc_folder_drafts = {"forwarding/drafts", ".fcr"},
                            fc_folder_outbox = {"forwarding/outbox", ""},
                            fc_folder_destinations = {"forwarding/destinations", ".json"},
                            fc_folder_declines = {"forwarding/declines", ".json"},
                            fc_folder_continuations = {"forwarding/continuations", ".fcr"},
                            fc_folder_hosting = {"hosting", ".json"},
                            fc_folder_contacts = {"forwarding/contacts", ".json"};

static bool parse_name(const char *text, const char *suffix, struct fc_hash *name)
{
    const size_t digits = 2 * sizeof name->b;
    return fc_span_unhex(fc_span_head(fc_span_str(text), digits), name->b, sizeof name->b) &&
           strcmp(text + digits, suffix) == 0;
}

enum fc_err fc_hash_folder_list(const struct fc_home *home, const struct fc_hash_folder *folder,
                                struct fc_hash_files *out)
{
    struct fc_directory files;
    *out = (struct fc_hash_files){};
    enum fc_err err = fc_home_list(home, folder->path, "*", &files);
    for (size_t i = 0; i < files.count && err == FC_OK; i++) {
        struct fc_hash_file file;
        struct stat status;
        if (!parse_name(files.entries[i].name, folder->suffix, &file.name) ||
            stat(files.entries[i].path, &status) != 0)
            continue;
        file.written_ms =
            (uint64_t)status.st_mtim.tv_sec * 1000 + (uint64_t)status.st_mtim.tv_nsec / 1000000;
        if (fc_list_room_of(out->files, out->count))
            out->files[out->count++] = file;
        else
            err = FC_E_NOMEM;
    }
    fc_directory_finish(&files);
    return err;
}

char *fc_hash_folder_path(const struct fc_home *home, const struct fc_hash_folder *folder,
                          const struct fc_hash *name)
{
    char *path = nullptr;
    int len =
        asprintf(&path, "%s/%s/%s%s", home->path, folder->path, fc_hex_of(name), folder->suffix);
    return len < 0 ? nullptr : path;
}

bool fc_hash_folder_has(const struct fc_home *home, const struct fc_hash_folder *folder,
                        const struct fc_hash *name)
{
    char *path = fc_hash_folder_path(home, folder, name);
    bool exists = path && access(path, F_OK) == 0;
    free(path);
    return exists;
}

enum fc_err fc_hash_folder_read(const struct fc_home *home, const struct fc_hash_folder *folder,
                                const struct fc_hash *name, struct fc_buf *out)
{
    char *path = fc_hash_folder_path(home, folder, name);
    enum fc_err err = path ? fc_file_read(path, FC_RECORD_FILE_BYTES_MAX, out) : FC_E_NOMEM;
    free(path);
    return err;
}

/* Writes a file inside the home, creating its parent folders, and frees `path`. A NULL path gives
 * FC_E_NOMEM. */
static enum fc_err write_path(const struct fc_home *home, char *path, struct fc_span bytes)
{
    if (!path)
        return FC_E_NOMEM;

    enum fc_err err = FC_OK;
    /* For each slash after the home's own path, cut the path there and create that folder. */
    char *slash = strchr(path + strlen(home->path) + 1, '/');
    while (slash && err == FC_OK) {
        *slash = 0;
        if (mkdir(path, 0700) != 0 && errno != EEXIST)
            err = fc_file_error(errno);
        *slash = '/';
        slash = strchr(slash + 1, '/');
    }
    if (err == FC_OK)
        err = fc_file_write(path, bytes, 0600, false);
    free(path);
    return err;
}

enum fc_err fc_hash_folder_write(const struct fc_home *home, const struct fc_hash_folder *folder,
                                 const struct fc_hash *name, struct fc_span bytes)
{
    return write_path(home, fc_hash_folder_path(home, folder, name), bytes);
}

struct fc_json_value *fc_hash_folder_read_json(const struct fc_home *home,
                                               const struct fc_hash_folder *folder,
                                               const struct fc_hash *name)
{
    struct fc_json_value *value;
    char *path = fc_hash_folder_path(home, folder, name);
    return fc_state_file_load(path, FC_RECORD_FILE_BYTES_MAX, &value) == FC_OK ? value : nullptr;
}

enum fc_err fc_hash_folder_write_json(const struct fc_home *home,
                                      const struct fc_hash_folder *folder,
                                      const struct fc_hash *name, struct fc_json *json)
{
    struct fc_buf bytes = {};
    enum fc_err err = fc_json_write(json, &bytes);
    if (err == FC_OK)
        err = fc_hash_folder_write(home, folder, name, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
    fc_json_destroy(json);
    return err;
}

enum fc_err fc_hash_folder_write_path(const struct fc_home *home, const char *name,
                                      struct fc_span bytes)
{
    return write_path(home, fc_home_path(home, name), bytes);
}

void fc_hash_folder_remove(const struct fc_home *home, const struct fc_hash_folder *folder,
                           const struct fc_hash *name)
{
    char *path = fc_hash_folder_path(home, folder, name);
    if (path)
        unlink(path);
    free(path);
}
