/* Deletes expired applications and pending records, and temporary files left by crashes. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/cmd/erase/pass.h"
#include "node/state/home/applications.h"

enum { WRITING_MS = 10 * 1000 }; /* a younger temporary file may still be in use */

static bool is_abandoned_draft(const struct fc_erase_pass *pass, const char *path, const char *name)
{
    struct stat status;
    size_t stem = fc_erase_draft_stem(name);
    if (stem < 4 || memcmp(name + stem - 4, ".fcr", 4) != 0)
        return false;
    char *full = fc_home_path(&pass->cli->home, path);
    bool abandoned = full && lstat(full, &status) == 0 && S_ISREG(status.st_mode) &&
                     (uint64_t)status.st_mtime * 1000 + WRITING_MS < pass->now_ms;
    free(full);
    return abandoned;
}

static void visit_application(struct fc_erase_pass *pass, const char *path, const char *name)
{
    if (is_abandoned_draft(pass, path, name))
        fc_erase_remove(pass, path, "deleted a temporary file");
}

/* Operators keep copies such as to-sign.fcr.backup here, so only a suffix that looks random counts:
 * one with both a small letter and, after its first character, a capital. */
static void visit_home(struct fc_erase_pass *pass, const char *path, const char *name)
{
    if (!is_abandoned_draft(pass, path, name))
        return;
    const char *suffix = name + fc_erase_draft_stem(name) + 1;
    if (strpbrk(suffix + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") &&
        strpbrk(suffix, "abcdefghijklmnopqrstuvwxyz"))
        fc_erase_remove(pass, path, "deleted a temporary file");
}

void fc_erase_leftovers(struct fc_erase_pass *pass)
{
    const uint64_t kept_ms = FC_APPLICATION_DAYS * 24ULL * 60 * 60 * 1000;
    unsigned dropped = 0;
    uint64_t before_ms = pass->now_ms > kept_ms ? pass->now_ms - kept_ms : 0;
    enum fc_err err = fc_applications_drop_before(&pass->cli->home, before_ms, &dropped);
    if (err != FC_OK)
        fc_erase_failed(pass, "applications", err);
    else if (dropped > 0)
        fc_erase_done(pass, "applications", "deleted expired applications and pending records");
    fc_erase_each(pass, "applications", visit_application);
    fc_erase_each(pass, "", visit_home);
}
