#include "node/state/home/marks.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"

const char *fc_mark_name(enum fc_mark mark, const uint8_t id[32], char out[FC_MARK_NAME_BYTES])
{
    /* The names are in the order of enum fc_mark. */
    static const char *const names[] = {"exported", "stolen",    "unlisted", "unconfirmed", "moved",
                                        "adopted",  "confirmed", "governs",  "copied"};
    char hex[65];
    fc_hex(id, 32, hex);
    (void)snprintf(out, FC_MARK_NAME_BYTES, "%s-%s", names[mark], hex);
    return out;
}

static char *mark_path(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32])
{
    char name[FC_MARK_NAME_BYTES], *path = nullptr;
    if (asprintf(&path, "%s/marks/%s", home->path, fc_mark_name(mark, id, name)) < 0)
        return nullptr;
    return path;
}

enum fc_err fc_mark_set(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32])
{
    char *folder = fc_home_path(home, "marks"), *path = mark_path(home, mark, id);
    enum fc_err err = folder && path ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && mkdir(folder, 0700) == 0) {
        /* If root made the folder, give it to the home's owner: a running node must read it. */
        fc_home_give_back(home);
        err = fc_file_sync_directory(folder);
    }
    if (err == FC_OK)
        err = fc_file_write(path, fc_span_str(""), 0600, false);
    free(folder);
    free(path);
    return err;
}

enum fc_err fc_mark_clear(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32])
{
    char *path = mark_path(home, mark, id);
    enum fc_err err = path ? fc_file_remove(path) : FC_E_NOMEM;
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_mark_find(const struct fc_home *home, enum fc_mark mark, const uint8_t id[32])
{
    char *path = mark_path(home, mark, id);
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = access(path, F_OK) == 0 ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}
