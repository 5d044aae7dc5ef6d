#include "store/kv/lmdb/files.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum fc_err fc_lmdb_errno(int number)
{
    switch (number) {
    case 0:
        return FC_OK;
    case ENOSPC:
    case EDQUOT:
    case EFBIG:
        return FC_E_FULL;
    case ENOMEM:
        return FC_E_NOMEM;
    case ENOENT:
        return FC_E_MISSING;
    default:
        return FC_E_IO;
    }
}

enum fc_err fc_lmdb_sync(const char *path)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return fc_lmdb_errno(errno);
    enum fc_err err = fsync(fd) ? fc_lmdb_errno(errno) : FC_OK;
    close(fd);
    return err;
}

enum fc_err fc_lmdb_make_dir(const char *path)
{
    if (mkdir(path, 0700))
        return errno == EEXIST ? FC_E_KNOWN : fc_lmdb_errno(errno);
    char *parent = fc_path_join(path, "..");
    if (!parent)
        return FC_E_NOMEM;
    enum fc_err err = fc_lmdb_sync(parent);
    free(parent);
    return err;
}

enum fc_err fc_lmdb_lock(const char *dir, int *fd)
{
    char *path = fc_path_join(dir, FC_LMDB_OWNER);
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = FC_OK;
    *fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (*fd < 0) {
        err = fc_lmdb_errno(errno);
    } else if (flock(*fd, LOCK_EX | LOCK_NB)) {
        err = errno == EWOULDBLOCK ? FC_E_LOCKED : FC_E_IO;
        close(*fd);
        *fd = -1;
    }
    free(path);
    return err;
}

enum fc_err fc_lmdb_reserve_locks(const char *dir, size_t bytes)
{
    struct stat file;
    char *path = fc_path_join(dir, FC_LMDB_LOCKS);
    int fd = path ? open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600) : -1;
    free(path);
    if (fd < 0)
        return FC_OK; /* the library will say why */
    bool full = fallocate(fd, FALLOC_FL_KEEP_SIZE, 0, (off_t)bytes) != 0 &&
                (errno == ENOSPC || errno == EDQUOT);
    /* A file that has been used before has room for the first readers. */
    full = full && fstat(fd, &file) == 0 && file.st_blocks == 0;
    close(fd);
    return full ? FC_E_FULL : FC_OK;
}

/* Every user of the environment holds a lock on the first byte of the library's lock file. */
bool fc_lmdb_is_shared(const char *dir, int *pid)
{
    struct flock lock = {.l_type = F_WRLCK, .l_len = 1};
    char *path = fc_path_join(dir, FC_LMDB_LOCKS);
    int fd = path ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    bool shared = fd >= 0 && fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
    *pid = shared ? lock.l_pid : 0;
    if (fd >= 0)
        close(fd);
    free(path);
    return shared;
}

enum fc_err fc_lmdb_flag_set(const char *dir, const char *name, bool set)
{
    char *path = fc_path_join(dir, name);
    if (!path)
        return FC_E_NOMEM;
    int rc = set ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600) : unlink(path);
    enum fc_err err = rc < 0 ? fc_lmdb_errno(errno) : FC_OK;
    if (set && !err) {
        close(rc);
        err = fc_lmdb_sync(path);
    }
    free(path);
    return err ? err : fc_lmdb_sync(dir);
}

enum fc_err fc_lmdb_flag_get(const char *dir, const char *name, bool *set)
{
    char *path = fc_path_join(dir, name);
    if (!path)
        return FC_E_NOMEM;
    *set = access(path, F_OK) == 0;
    free(path);
    return FC_OK;
}

enum fc_err fc_lmdb_publish(const char *dir)
{
    char *draft = fc_path_join(dir, FC_LMDB_DRAFT);
    char *data = fc_path_join(dir, FC_LMDB_DATA);
    enum fc_err err = draft && data ? fc_lmdb_sync(draft) : FC_E_NOMEM;
    if (!err && rename(draft, data))
        err = fc_lmdb_errno(errno);
    if (!err)
        err = fc_lmdb_sync(dir);
    free(draft);
    free(data);
    return err;
}

enum fc_err fc_lmdb_draft_open(const char *path, int *fd)
{
    char *draft = fc_path_join(path, FC_LMDB_DRAFT);
    enum fc_err err = draft ? fc_lmdb_make_dir(path) : FC_E_NOMEM;
    if (!err && (*fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)) < 0) {
        err = fc_lmdb_errno(errno);
        rmdir(path);
    }
    free(draft);
    return err;
}

enum fc_err fc_lmdb_draft_close(const char *path, int fd, enum fc_err err)
{
    char *draft = fc_path_join(path, FC_LMDB_DRAFT);
    if (!draft && !err)
        err = FC_E_NOMEM;
    if (close(fd) && !err)
        err = fc_lmdb_errno(errno);
    if (!err)
        err = fc_lmdb_publish(path);
    if (err) {
        if (draft)
            unlink(draft);
        rmdir(path);
    }
    free(draft);
    return err;
}

enum fc_err fc_lmdb_cut_tail(int fd, uint64_t len, struct fc_buf *tail)
{
    off_t end = lseek(fd, 0, SEEK_END);
    if (end <= (off_t)len)
        return end < 0 ? FC_E_IO : FC_OK;
    size_t bytes = (size_t)((uint64_t)end - len);
    uint8_t *to = fc_buf_extend(tail, bytes);
    if (!to)
        return FC_E_NOMEM;
    bool cut = pread(fd, to, bytes, (off_t)len) == (ssize_t)bytes && !ftruncate(fd, (off_t)len);
    return cut ? FC_OK : FC_E_IO;
}

/* Whether the data file has come within a page of the largest file this process may write. */
static bool is_at_limit(const char *dir)
{
    struct rlimit limit;
    struct stat stat_buf;
    char *path = fc_path_join(dir, FC_LMDB_DATA);
    bool at_limit = path && !getrlimit(RLIMIT_FSIZE, &limit) && limit.rlim_cur != RLIM_INFINITY &&
                    !stat(path, &stat_buf) &&
                    (uint64_t)stat_buf.st_size + (64u << 10) > limit.rlim_cur;
    free(path);
    return at_limit;
}

static bool write_is_refused(int fd, uint64_t len)
{
    static const uint8_t bytes[4096];
    for (uint64_t done = 0; done < len; done += sizeof bytes) {
        ssize_t wrote = write(fd, bytes, sizeof bytes);
        if (wrote < 0)
            return fc_lmdb_errno(errno) == FC_E_FULL;
        if ((size_t)wrote < sizeof bytes)
            return true;
    }
    return false;
}

/* The only question that disks, quotas and file systems all answer is a write. */
static bool probe_is_refused(const char *dir, uint64_t len)
{
    char *path = fc_path_join(dir, "room.probe");
    if (!path)
        return false;
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    bool refused = fd < 0 ? fc_lmdb_errno(errno) == FC_E_FULL : write_is_refused(fd, len);
    if (fd >= 0)
        close(fd);
    unlink(path);
    free(path);
    return refused;
}

bool fc_lmdb_is_full(const char *dir)
{
    return is_at_limit(dir) || probe_is_refused(dir, 64u << 10);
}

/* Some file systems report no free space at all, and root may use more than is reported. */
bool fc_lmdb_has_space(const char *dir, uint64_t bytes)
{
    return fc_file_free_bytes(dir) >= bytes || !probe_is_refused(dir, bytes);
}
