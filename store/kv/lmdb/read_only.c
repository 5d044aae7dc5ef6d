#include "store/kv/lmdb/read_only.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/sendfile.h>
#include <unistd.h>

#include "store/kv/lmdb/files.h"
#include "store/util/os/path.h"
#include "store/util/os/temporary_file.h"

bool fc_lmdb_read_only_applies(const char *dir)
{
    static const char *const names[] = {".", FC_LMDB_DATA, FC_LMDB_LOCKS, FC_LMDB_OWNER};
    bool is_refused = false;
    for (size_t i = 0; i < sizeof names / sizeof names[0] && !is_refused; i++) {
        char *path = fc_path_join(dir, names[i]);
        is_refused = path && faccessat(AT_FDCWD, path, W_OK, AT_EACCESS) != 0 &&
                     (errno == EROFS || errno == EACCES || errno == EPERM);
        free(path);
    }
    return is_refused;
}

/* The lock is shared, because NFS grants an exclusive one only to a writer. */
enum fc_err fc_lmdb_read_only_lock(const char *dir, int *fd)
{
    char *path = fc_path_join(dir, FC_LMDB_OWNER);
    if (!path)
        return FC_E_NOMEM;
    *fd = open(path, O_RDONLY | O_CLOEXEC);
    const int error = *fd < 0 || flock(*fd, LOCK_SH | LOCK_NB) != 0 ? errno : 0;
    free(path);
    if (error == EWOULDBLOCK)
        return FC_E_LOCKED;
    return error == ENOENT ? FC_OK : fc_lmdb_errno(error);
}

static enum fc_err copy_file(const char *path, int to)
{
    enum { STEP_BYTES = 64 * 1024 * 1024 };
    const int from = open(path, O_RDONLY | O_CLOEXEC);
    if (from < 0)
        return FC_E_IO;
    ssize_t sent = 1;
    while (sent > 0 || (sent < 0 && errno == EINTR))
        sent = sendfile(to, from, nullptr, STEP_BYTES);
    const enum fc_err err = sent == 0 ? FC_OK : fc_lmdb_errno(errno);
    close(from);
    return err;
}

enum fc_err fc_lmdb_read_only_copy(char **path, int *fd)
{
    char *copy_path = nullptr;
    *fd = fc_temporary_file_open();
    const enum fc_err err = *fd < 0 ? FC_E_IO : copy_file(*path, *fd);
    if (err)
        return err;
    if (asprintf(&copy_path, "/proc/self/fd/%d", *fd) < 0)
        return FC_E_NOMEM;
    free(*path);
    *path = copy_path;
    return access(*path, W_OK) == 0 ? FC_OK : FC_E_IO;
}
