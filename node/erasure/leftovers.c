/* Deletes expired applications and pending records, and temporary files left by crashes. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/erasure/internal.h"
#include "node/state/home/applications.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/contacts.h"

enum { WRITING_MS = 10 * 1000 }; /* a younger temporary file may still be in use */

static bool is_older(const struct fc_erasure_pass *pass, const char *path, uint64_t age_ms)
{
    struct stat status;
    char *full = fc_home_path(&pass->cli->home, path);
    bool older = full && lstat(full, &status) == 0 && S_ISREG(status.st_mode) &&
                 (uint64_t)status.st_mtime * 1000 + age_ms < pass->now_ms;
    free(full);
    return older;
}

/* Deletes a file of a folder whose files are named by hashes, if it has expired or is an abandoned
 * temporary file. */
static void visit_pending(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    enum { HASH_DIGITS = 64 };
    if (strspn(name, "0123456789abcdef") != HASH_DIGITS)
        return;
    if (fc_erasure_temporary_stem_len(name) > 0 && is_older(pass, path, WRITING_MS))
        fc_erasure_remove(pass, path, "deleted a temporary file");
    else if (!pass->keeps_expired &&
             is_older(pass, path, FC_APPLICATION_DAYS * 24ULL * 60 * 60 * 1000))
        fc_erasure_remove(pass, path, "deleted an expired application or pending record");
}

/* Deletes the temporary files NAME.fcr.XXXXXX in the home itself. Operators keep copies such as
 * to-sign.fcr.backup here, so only a suffix that looks random counts: one with both a small letter
 * and, after its first character, a capital. */
static void visit_home(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    size_t stem = fc_erasure_temporary_stem_len(name);
    if (stem < 4 || memcmp(name + stem - 4, ".fcr", 4) != 0 || !is_older(pass, path, WRITING_MS))
        return;
    const char *suffix = name + stem + 1;
    if (strpbrk(suffix + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") &&
        strpbrk(suffix, "abcdefghijklmnopqrstuvwxyz"))
        fc_erasure_remove(pass, path, "deleted a temporary file");
}

void fc_erasure_leftovers(struct fc_erasure_pass *pass)
{
    fc_erasure_each_file(pass, fc_folder_applications.path, visit_pending);
    fc_erasure_each_file(pass, fc_folder_drafts.path, visit_pending);
    fc_erasure_each_file(pass, fc_folder_receipts.path, visit_pending);
    fc_erasure_each_file(pass, fc_folder_contacts.path, visit_pending);
    fc_contacts_prune(&pass->cli->home, nullptr);
    fc_erasure_each_file(pass, "", visit_home);
}
