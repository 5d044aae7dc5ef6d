#include "store/rdf/contexts/operator_folder.h"

#include <dirent.h>
#include <errno.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "store/rdf/contexts/contexts.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/text_encoding.h"

enum { PATH_BYTES = 1024 };

struct file {
    char *path; /* within the folder */
    struct fc_buf text;
};

struct snapshot {
    char *folder;
    struct file *files; /* sorted by path */
    size_t count, cap;
    size_t entries_seen, bytes; /* for the limits */
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards `current` */
static struct snapshot current;
static _Atomic uint32_t fingerprint;

static void finish_snapshot(struct snapshot *snapshot)
{
    for (size_t i = 0; i < snapshot->count; i++) {
        free(snapshot->files[i].path);
        fc_buf_finish(&snapshot->files[i].text);
    }
    free(snapshot->files);
    free(snapshot->folder);
    *snapshot = (struct snapshot){};
}

enum fc_err fc_contexts_read_file(const char *path, struct fc_buf *out)
{
    struct fc_buf bytes = {}, decoded = {};
    struct fc_span text;
    enum fc_err err = fc_file_read(path, FC_CONTEXT_BYTES_MAX, &bytes);
    if (err == FC_OK)
        err = fc_decode(fc_buf_span(&bytes), &decoded, &text);
    if (err == FC_OK) {
        fc_buf_append(out, text.data, text.len);
        err = fc_buf_check(out);
    }
    fc_buf_finish(&decoded);
    fc_buf_finish(&bytes);
    return err;
}

/* Copies a file into the snapshot. A file that cannot be read is skipped without an error. */
static enum fc_err add_file(struct snapshot *snapshot, const char *path)
{
    struct file file = {};
    enum fc_err err = fc_contexts_read_file(path, &file.text);
    if (err != FC_OK) {
        fc_buf_finish(&file.text);
        return err == FC_E_NOMEM ? err : FC_OK;
    }

    file.path = strdup(path + strlen(snapshot->folder) + 1);
    /* fc_list_room grows the array if it is full, and updates its pointer and capacity. */
    if (!file.path || !fc_list_room(snapshot->files, snapshot->count, snapshot->cap)) {
        free(file.path);
        fc_buf_finish(&file.text);
        return FC_E_NOMEM;
    }
    snapshot->files[snapshot->count++] = file;
    snapshot->bytes += file.text.len;
    return snapshot->bytes > FC_CONTEXT_FOLDER_BYTES_MAX ? FC_E_BOUND : FC_OK;
}

/* Adds a folder recursively. `path` is a buffer of PATH_BYTES, to which the entries' names are
 * appended. Symbolic links are followed; the limits end a cycle. */
static enum fc_err add_folder(struct snapshot *snapshot, char *path)
{
    const size_t len = strlen(path);
    DIR *folder = opendir(path);
    if (!folder)
        return errno == ENOMEM ? FC_E_NOMEM : FC_OK;

    enum fc_err err = FC_OK;
    for (const struct dirent *entry = readdir(folder); entry && err == FC_OK;
         entry = readdir(folder)) {
        struct stat status;
        const int added = snprintf(path + len, PATH_BYTES - len, "/%s", entry->d_name);
        if (entry->d_name[0] == '.' || added < 0 || (size_t)added >= PATH_BYTES - len ||
            stat(path, &status) != 0) {
            continue;
        }
        if (++snapshot->entries_seen > FC_CONTEXT_FILES_MAX)
            err = FC_E_BOUND;
        else if (S_ISDIR(status.st_mode))
            err = add_folder(snapshot, path);
        else if (S_ISREG(status.st_mode))
            err = add_file(snapshot, path);
    }
    closedir(folder);
    return err;
}

static int compare_paths(const void *a, const void *b)
{
    return strcmp(((const struct file *)a)->path, ((const struct file *)b)->path);
}

static uint32_t fingerprint_of(const struct snapshot *snapshot)
{
    /* A hash chain over the files: parts[0] is the hash so far, parts[1] is the hash of a file's
     * path, and parts[2] is that of its contents. */
    struct fc_hash parts[3] = {};
    for (size_t i = 0; i < snapshot->count; i++) {
        parts[1] = fc_sha256(fc_span_str(snapshot->files[i].path));
        parts[2] = fc_sha256(fc_buf_span(&snapshot->files[i].text));
        parts[0] = fc_sha256(fc_span(parts, sizeof parts));
    }
    return fc_get_be32(parts[0].b);
}

enum fc_err fc_contexts_snapshot_take(const char *folder)
{
    struct snapshot next = {};
    char path[PATH_BYTES];
    enum fc_err err = FC_OK;
    if (folder && folder[0] && strlen(folder) < sizeof path) {
        memcpy(path, folder, strlen(folder) + 1);
        next.folder = strdup(folder);
        err = next.folder ? add_folder(&next, path) : FC_E_NOMEM;
    }
    if (err != FC_OK)
        finish_snapshot(&next);
    if (next.count > 0)
        qsort(next.files, next.count, sizeof *next.files, compare_paths);

    pthread_mutex_lock(&mutex);
    finish_snapshot(&current);
    current = next;
    fingerprint = fingerprint_of(&current);
    pthread_mutex_unlock(&mutex);
    return err;
}

uint32_t fc_contexts_snapshot_fingerprint(void)
{
    return fingerprint;
}

bool fc_contexts_snapshot_is_of(const char *folder)
{
    pthread_mutex_lock(&mutex);
    const bool same = current.folder && strcmp(current.folder, folder) == 0;
    pthread_mutex_unlock(&mutex);
    return same;
}

enum fc_err fc_contexts_snapshot_read(const char *path, struct fc_buf *out)
{
    const struct file wanted = {.path = (char *)(uintptr_t)path};
    pthread_mutex_lock(&mutex);
    const struct file *file = nullptr;
    if (current.count > 0)
        file = bsearch(&wanted, current.files, current.count, sizeof wanted, compare_paths);
    if (file)
        fc_buf_append(out, file->text.data, file->text.len);
    pthread_mutex_unlock(&mutex);
    if (!file)
        return FC_E_MISSING;
    return fc_buf_check(out);
}
