/* When fedcat replaces a store, it renames the old directory instead of deleting it: the store is
 * "set aside". This step deletes such stores. Copies that the operator made are only reported. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/erasure/internal.h"
#include "node/state/erasure/erasure.h"
#include "store/util/os/path.h"

static const char maybe_needed[] =
    "may be the only copy of versions that a key here has signed; let the node catch up, or move "
    "it out of the home";
static const char not_ours[] =
    "a copy of a store that fedcat does not manage; delete it or move it out of the home";

static bool has_file(const char *folder, const char *name)
{
    char *path = fc_path_join(folder, name);
    bool found = path && access(path, F_OK) == 0;
    free(path);
    return found;
}

/* Examines one file or directory in the home. A set-aside store is deleted after its grace period,
 * unless a feed here is behind its key. The remains of an interrupted restore are deleted too.
 * Other copies of a store, and links to set-aside stores, are only reported. */
static void erase_old_store(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    struct stat status;
    char *full = fc_home_path(&pass->cli->home, path);
    if (!full) {
        fc_erasure_report_error(pass, path, FC_E_NOMEM);
        return;
    }
    bool directory = lstat(full, &status) == 0 && S_ISDIR(status.st_mode);
    bool has_store = has_file(full, "data.mdb") || has_file(full, "store/data.mdb");
    /* The name of a store that fedcat set aside contains the time at which it did so. This is 0 for
     * any other name, and for a symbolic link. */
    uint64_t set_aside_ms = directory ? fc_erasure_old_store_time_ms(name) : 0;
    free(full);

    /* A store that is dated in the future does not wait for that date, unless it may be the clock
     * that is wrong now. */
    if (set_aside_ms > pass->keep_after_ms && (set_aside_ms <= pass->now_ms || pass->keeps_expired))
        return; /* still in its grace period */
    if (set_aside_ms > 0 && pass->feed_behind)
        fc_erasure_report_left(pass, path, maybe_needed);
    else if (set_aside_ms > 0)
        fc_erasure_remove(pass, path, "deleted a set-aside store");
    else if (directory && strcmp(name, "store.restore") == 0)
        fc_erasure_remove(pass, path, "deleted the copy left by an interrupted restore");
    else if (directory && has_store && strcmp(name, "store") != 0)
        fc_erasure_report_left(pass, path, not_ours);
    else if (has_store && fc_erasure_old_store_time_ms(name) > 0)
        fc_erasure_report_left(pass, path,
                               "a link to a previous store; delete the store and the link");
}

void fc_erasure_old_stores(struct fc_erasure_pass *pass)
{
    fc_erasure_each_file(pass, "", erase_old_store);
}
