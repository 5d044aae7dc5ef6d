#include "store/util/os/temporary_file.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

const char *fc_temporary_file_folder(void)
{
    const char *given = getenv("TMPDIR");
    return given && *given ? given : "/var/tmp";
}

int fc_temporary_file_open(void)
{
    const char *folder = fc_temporary_file_folder();
    int fd = open(folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
    char *path = nullptr;
    if (fd >= 0 || asprintf(&path, "%s/fedcat-XXXXXX", folder) < 0)
        return fd;
    fd = mkostemp(path, O_CLOEXEC); /* some file systems do not support unnamed files */
    if (fd >= 0)
        (void)unlink(path);
    free(path);
    return fd;
}
