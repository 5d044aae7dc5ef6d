/* Erases what harvests keep of other catalogues' text: downloaded pages, and the values quoted in
 * reports. Which page holds which entry is not recorded, so all pages of a source go if they may
 * hold removed text; its next harvest downloads those that it needs. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

#include "node/erasure/internal.h"
#include "node/ingest/harvest/removed_text.h"
#include "node/os/clock.h"
#include "node/state/sources/source.h"
#include "store/util/os/directory.h"
#include "store/util/os/file.h"

enum { HARVEST_WAIT_MS = 60 * 1000, LOCK_POLL_US = 50 * 1000 };

/* Takes the lock that a harvest holds. FC_E_LOCKED if one is still running after the wait. */
static enum fc_err lock_source(const struct fc_home *home, const char *name, int *fd)
{
    char *path = fc_source_path(home, name, "lock");
    if (!path)
        return FC_E_NOMEM;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    enum fc_err err = FC_OK;
    if (*fd < 0)
        err = errno == ENOTDIR ? FC_E_MISSING : fc_file_error(errno);
    free(path);
    uint64_t until_us = fc_clock_mono_us() + HARVEST_WAIT_MS * 1000ULL;
    while (err == FC_OK && flock(*fd, LOCK_EX | LOCK_NB) != 0) {
        if (errno != EWOULDBLOCK)
            return FC_E_IO;
        if (fc_clock_mono_us() > until_us)
            return FC_E_LOCKED;
        usleep(LOCK_POLL_US);
    }
    return err;
}

static bool is_empty(const struct fc_home *home, const char *folder)
{
    struct fc_directory files = {};
    char *path = fc_home_path(home, folder);
    bool empty = path && fc_directory_list_if_any(path, "*", &files) == FC_OK && files.count == 0;
    fc_directory_finish(&files);
    free(path);
    return empty;
}

/* Whether `name` is NAME.XXXXXX for one of the files that a harvest writes. */
static bool is_temporary_file(const char *name)
{
    static const char *const written[] = {"report.json", "state.json", "seen.ndjson", "offers",
                                          "keys",        "published",  "ledger",      nullptr};
    return fc_span_is_one_of(fc_span(name, fc_erasure_temporary_stem_len(name)), written);
}

static void visit_file(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    if (is_temporary_file(name))
        fc_erasure_remove(pass, path, "deleted a temporary file");
}

static void erase_pages(struct fc_erasure_pass *pass, const char *name)
{
    const struct fc_home *home = &pass->cli->home;
    char path[sizeof "sources//pages" + NAME_MAX];
    snprintf(path, sizeof path, "sources/%s/pages", name);
    if (!is_empty(home, path) && fc_removed_text_in_pages(home, pass->client, name))
        fc_erasure_remove(pass, path, "deleted the harvested pages");
}

static void visit_source(struct fc_erasure_pass *pass, const char *path, const char *name)
{
    int fd = -1;
    bool changed = false;
    enum fc_err err = lock_source(&pass->cli->home, name, &fd);
    if (err == FC_OK) {
        erase_pages(pass, name);
        fc_erasure_each_file(pass, path, visit_file);
        err = fc_source_erase_report(&pass->cli->home, name, &changed);
    }
    if (err == FC_E_LOCKED)
        fc_erasure_report_left(pass, path, "a harvest is running; erase again when it has ended");
    else if (err != FC_OK && err != FC_E_MISSING)
        fc_erasure_report_error(pass, path, err);
    else if (changed)
        fc_erasure_report_done(pass, path, "erased the details of the last report");
    if (fd >= 0)
        close(fd);
}

void fc_erasure_sources(struct fc_erasure_pass *pass)
{
    fc_erasure_each_file(pass, "sources", visit_source);
}
