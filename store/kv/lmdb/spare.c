#include "store/kv/lmdb/spare.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/kv/lmdb/files.h"
#include "store/util/os/path.h"

#define SPARE_DATA FC_LMDB_SPARE "/" FC_LMDB_DATA

static int open_directory(const char *dir)
{
    return open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static int remove_at(int dir, const char *name, int flags)
{
    return unlinkat(dir, name, flags) == 0 || errno == ENOENT ? 0 : errno;
}

enum fc_err fc_lmdb_spare_remove(const char *dir)
{
    /* Every file that the spare store can have. files.c creates "room.probe" to test for free disk
     * space. */
    static const char *const names[] = {FC_LMDB_DATA, FC_LMDB_DRAFT, FC_LMDB_LOCKS, FC_LMDB_OWNER,
                                        "room.probe"};
    int parent = open_directory(dir);
    if (parent < 0)
        return fc_lmdb_errno(errno);

    int spare = openat(parent, FC_LMDB_SPARE, O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
    int rc = spare >= 0 || errno == ENOENT ? 0 : errno;
    if (spare >= 0) {
        for (size_t i = 0; i < sizeof names / sizeof names[0] && rc == 0; i++)
            rc = remove_at(spare, names[i], 0);
        close(spare);
        if (rc == 0)
            rc = remove_at(parent, FC_LMDB_SPARE, AT_REMOVEDIR);
    }
    close(parent);
    return fc_lmdb_errno(rc);
}

enum fc_err fc_lmdb_spare_open_replaced(const char *dir, int *fd)
{
    int parent = open_directory(dir);
    *fd = parent < 0 ? -1 : openat(parent, FC_LMDB_DATA, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
    int rc = *fd < 0 ? errno : 0;
    if (parent >= 0)
        close(parent);
    if (rc == ELOOP)
        return FC_E_ARG;
    return fc_lmdb_errno(rc);
}

/* Gives a file the owner and mode of `old` and syncs it, so that a command run by root leaves a
 * store that its owner can still open. Returns 0 or an errno value. */
static int copy_owner_and_mode(int dir, const char *name, int flags, const struct stat *old)
{
    struct stat current;
    int fd = openat(dir, name, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | flags, 0600);
    if (fd < 0)
        return errno;

    int rc = fstat(fd, &current) == 0 ? 0 : errno;
    /* A failed chown matters only if root would be left owning another user's file. */
    if (rc == 0 && fchown(fd, old->st_uid, old->st_gid) != 0 && geteuid() == 0 &&
        current.st_uid != old->st_uid)
        rc = errno;
    if (rc == 0)
        (void)!fchmod(fd, old->st_mode & 0777); /* on failure it stays private */
    if (rc == 0 && fsync(fd) != 0)
        rc = errno;
    close(fd);
    return rc;
}

static int rename_spare(const char *dir)
{
    char *from = fc_path_join(dir, SPARE_DATA), *to = fc_path_join(dir, FC_LMDB_DATA);
    int rc = from && to ? 0 : ENOMEM;
    if (rc == 0 && rename(from, to) != 0)
        rc = errno;
    free(from);
    free(to);
    return rc;
}

enum fc_err fc_lmdb_spare_move(const char *dir)
{
    struct stat old;
    int parent = open_directory(dir);
    if (parent < 0)
        return fc_lmdb_errno(errno);

    int rc = fstatat(parent, FC_LMDB_DATA, &old, 0) == 0 ? 0 : errno;
    if (rc == 0)
        rc = copy_owner_and_mode(parent, SPARE_DATA, 0, &old);
    /* Replace the lock file too: while another process has it open, it keeps the old file's commit
     * number. */
    if (rc == 0)
        rc = remove_at(parent, FC_LMDB_LOCKS, 0);
    if (rc == 0)
        rc = copy_owner_and_mode(parent, FC_LMDB_LOCKS, O_CREAT, &old);
    if (rc == 0)
        rc = rename_spare(dir);
    close(parent);
    return fc_lmdb_errno(rc);
}
