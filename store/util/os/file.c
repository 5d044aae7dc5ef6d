#include "store/util/os/file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "store/util/os/address_space.h"

enum fc_err fc_file_error(int error)
{
    if (error == ENOSPC || error == EDQUOT)
        return FC_E_FULL;
    if (error == EEXIST)
        return FC_E_KNOWN;
    return error == ENOENT ? FC_E_MISSING : FC_E_IO;
}

static _Thread_local size_t exceeded; /* as errno: the limit of the last read, if it hit it */

const char *fc_file_err_text(enum fc_err err)
{
    static _Thread_local char text[80];
    if (err != FC_E_BOUND || exceeded == 0)
        return fc_address_space_err_text(err);
    snprintf(text, sizeof text, "larger than the limit of %zu bytes for such a file", exceeded);
    return text;
}

static enum fc_err read_all(int fd, size_t bytes_max, struct fc_buf *out)
{
    size_t start = out->len;
    for (;;) {
        size_t room = bytes_max - (out->len - start);
        size_t want = room < 65536 ? room + 1 : 65536;
        uint8_t *at = fc_buf_extend(out, want);
        if (!at)
            return FC_E_NOMEM;
        ssize_t got = read(fd, at, want);
        out->len -= want;
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return FC_E_IO;
        if ((size_t)got > room) {
            exceeded = bytes_max;
            return FC_E_BOUND;
        }
        if (got == 0)
            return FC_OK;
        out->len += (size_t)got;
    }
}

enum fc_err fc_file_read(const char *path, size_t bytes_max, struct fc_buf *out)
{
    exceeded = 0;
    if (strcmp(path, "-") == 0)
        return read_all(STDIN_FILENO, bytes_max, out);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return fc_file_error(errno);
    enum fc_err err = read_all(fd, bytes_max, out);
    int saved = errno;
    close(fd);
    errno = saved;
    return err;
}

enum fc_err fc_file_write_all(int fd, struct fc_span bytes)
{
    while (bytes.len > 0) {
        ssize_t put = write(fd, bytes.data, bytes.len);
        if (put < 0 && errno == EINTR)
            continue;
        if (put < 0)
            return fc_file_error(errno);
        bytes = fc_span(bytes.data + put, bytes.len - (size_t)put);
    }
    return FC_OK;
}

enum fc_err fc_file_remove(const char *path)
{
    return unlink(path) == 0 ? fc_file_sync_directory(path) : fc_file_error(errno);
}

enum fc_err fc_file_sync_directory(const char *path)
{
    char *copy = strdup(path);
    if (!copy)
        return FC_E_NOMEM;
    int fd = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    free(copy);
    if (fd < 0)
        return fc_file_error(errno);
    enum fc_err err = fsync(fd) == 0 ? FC_OK : fc_file_error(errno);
    close(fd);
    return err;
}

/* -- new files --------------------------------------------------------------------------------- */

/* /dev/null and /dev/stdout are no names to give to a file. */
static bool is_written_into(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && !S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode);
}

static enum fc_err open_beside(const char *path, bool exclusive, struct fc_file_draft *draft)
{
    char *real = exclusive ? NULL : realpath(path, NULL); /* past links */
    char *beside = NULL;
    if (asprintf(&beside, "%s.XXXXXX", real ? real : path) < 0) {
        free(real);
        return FC_E_NOMEM;
    }
    draft->beside = beside;
    draft->path = real ? real : strdup(path);
    if (!draft->path)
        return FC_E_NOMEM;
    draft->fd = mkostemp(beside, O_CLOEXEC);
    return draft->fd < 0 ? fc_file_error(errno) : FC_OK;
}

static enum fc_err draft_open(const char *path, bool exclusive, struct fc_file_draft *draft)
{
    enum fc_err err = FC_OK;
    *draft = (struct fc_file_draft){.fd = -1};
    if (strcmp(path, "-") == 0) {
        draft->fd = fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
        err = draft->fd < 0 ? fc_file_error(errno) : FC_OK;
    } else if (!exclusive && is_written_into(path)) {
        draft->fd = open(path, O_WRONLY | O_CLOEXEC);
        err = draft->fd < 0 ? fc_file_error(errno) : FC_OK;
    } else {
        err = open_beside(path, exclusive, draft);
    }
    if (err != FC_OK) {
        free(draft->path);
        free(draft->beside);
    }
    return err;
}

/* `err` is what became of it so far; when it is FC_OK the file takes its place. */
static enum fc_err draft_close(struct fc_file_draft *draft, unsigned mode, bool exclusive,
                               enum fc_err err)
{
    const char *path = draft->path, *beside = draft->beside;
    int saved = errno;
    if (err == FC_OK && beside && (fchmod(draft->fd, mode) != 0 || fsync(draft->fd) != 0)) {
        err = fc_file_error(errno);
        saved = errno;
    }
    if ((draft->stream ? fclose(draft->stream) : close(draft->fd)) != 0 && err == FC_OK) {
        err = fc_file_error(errno);
        saved = errno;
    }
    /* link(2) refuses to replace; rename(2) replaces at once. */
    if (err == FC_OK && beside && (exclusive ? link(beside, path) : rename(beside, path)) != 0) {
        err = fc_file_error(errno);
        saved = errno;
    }
    if (beside && (err != FC_OK || exclusive))
        unlink(beside);
    errno = saved;
    if (err == FC_OK && beside)
        err = fc_file_sync_directory(path);
    free(draft->path);
    free(draft->beside);
    return err;
}

enum fc_err fc_file_write(const char *path, struct fc_span bytes, unsigned mode, bool exclusive)
{
    struct fc_file_draft draft;
    enum fc_err err = draft_open(path, exclusive, &draft);
    return err == FC_OK ? draft_close(&draft, mode, exclusive, fc_file_write_all(draft.fd, bytes))
                        : err;
}

enum fc_err fc_file_draft_open(const char *path, struct fc_file_draft *draft)
{
    enum fc_err err = draft_open(path, false, draft);
    if (err == FC_OK) {
        draft->stream = fdopen(draft->fd, "w");
        err = draft->stream ? FC_OK : draft_close(draft, 0, false, FC_E_NOMEM);
    }
    return err;
}

enum fc_err fc_file_draft_close(struct fc_file_draft *draft, unsigned mode, bool whole)
{
    enum fc_err err = fflush(draft->stream) == 0 ? FC_OK : fc_file_error(errno);
    if (err == FC_OK && ferror(draft->stream))
        err = FC_E_IO;
    enum fc_err closed = draft_close(draft, mode, false, whole ? err : FC_E_CLOSED);
    return whole ? closed : FC_OK;
}

enum fc_err fc_file_trickle(int fd, uint64_t *sent)
{
    enum { PIECE_BYTES = 4 * 1024 * 1024 };
    off_t end = lseek(fd, 0, SEEK_CUR);
    if (end < (off_t)*sent + PIECE_BYTES)
        return FC_OK;
    *sent = (uint64_t)end;
    /* The piece before is there when this one leaves. */
    if (sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE) == 0)
        return FC_OK;
    return errno == EIO || errno == ENOSPC || errno == EDQUOT ? fc_file_error(errno) : FC_OK;
}

bool fc_file_disk_space(const char *path, uint64_t *free_bytes, uint64_t *total_bytes)
{
    struct statvfs about;
    if (statvfs(path, &about) != 0 || about.f_blocks == 0)
        return false;
    *free_bytes = (uint64_t)(geteuid() == 0 ? about.f_bfree : about.f_bavail) * about.f_frsize;
    *total_bytes = (uint64_t)about.f_blocks * about.f_frsize;
    return true;
}

uint64_t fc_file_free_bytes(const char *path)
{
    struct statvfs about;
    return statvfs(path, &about) == 0 ? (uint64_t)about.f_bavail * about.f_frsize : 0;
}
