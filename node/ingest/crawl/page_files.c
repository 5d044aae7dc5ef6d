#include "node/ingest/crawl/page_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "store/util/sorted.h"

static char *path_of(const char *folder, unsigned file)
{
    char *path;
    return asprintf(&path, "%s/pages/%u", folder, file) < 0 ? nullptr : path;
}

enum fc_err fc_page_files_create(const char *folder)
{
    char *path;
    if (asprintf(&path, "%s/pages", folder) < 0)
        return FC_E_NOMEM;
    enum fc_err err = mkdir(path, 0700) != 0 && errno != EEXIST ? fc_file_error(errno) : FC_OK;
    free(path);
    return err;
}

enum fc_err fc_page_file_open(const char *folder, unsigned file, struct fc_file_draft *draft)
{
    char *path = path_of(folder, file);
    enum fc_err err = path ? fc_file_draft_open(path, draft) : FC_E_NOMEM;
    free(path);
    return err;
}

uint64_t fc_page_file_size_limit(const char *folder)
{
    struct statvfs disk;
    /* Some file systems report no size. */
    if (statvfs(folder, &disk) != 0 || disk.f_blocks == 0)
        return UINT64_MAX;
    /* Half of the free space, plus 1 so that it is never 0. */
    return (uint64_t)disk.f_bavail * disk.f_frsize / 2 + 1;
}

enum fc_err fc_page_file_read(const char *folder, unsigned file, struct fc_spill_text *body)
{
    char *path = path_of(folder, file);
    enum fc_err err = path ? fc_spill_text_map(body, path) : FC_E_NOMEM;
    free(path);
    return err;
}

void fc_page_file_remove(const char *folder, unsigned file)
{
    char *path = path_of(folder, file);
    if (path)
        (void)unlink(path);
    free(path);
}

bool fc_page_file_exists(const char *folder, unsigned file)
{
    char *path = file > 0 ? path_of(folder, file) : nullptr;
    bool exists = path && access(path, R_OK) == 0;
    free(path);
    return exists;
}

enum fc_err fc_page_files_keep_only(const char *folder, const struct fc_crawl_page *pages,
                                    size_t count)
{
    char *path;
    if (asprintf(&path, "%s/pages", folder) < 0)
        return FC_E_NOMEM;
    unsigned *kept = calloc(count + 1, sizeof *kept);
    if (!kept) {
        free(path);
        return FC_E_NOMEM;
    }
    for (size_t i = 0; i < count; i++)
        kept[i] = pages[i].file;
    qsort(kept, count, sizeof *kept, fc_compare_u32);

    DIR *dir = opendir(path);
    enum fc_err err = dir || errno == ENOENT ? FC_OK : FC_E_IO;
    if (dir && unlinkat(dirfd(dir), "got.ndjson", 0) != 0 && errno != ENOENT)
        err = fc_file_error(errno);
    while (dir && err == FC_OK) {
        const struct dirent *entry = readdir(dir);
        if (!entry)
            break;
        unsigned file = (unsigned)strtoul(entry->d_name, nullptr, 10);
        if (file > 0 && !bsearch(&file, kept, count, sizeof *kept, fc_compare_u32))
            (void)unlinkat(dirfd(dir), entry->d_name, 0);
    }
    if (dir)
        closedir(dir);
    free(kept);
    free(path);
    return err;
}
