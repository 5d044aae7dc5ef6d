#include "node/state/sources/harvest_lock.h"

#include <fcntl.h>
#include <unistd.h>

/* The harvest's flock() cannot be tested without taking it; an open file description lock can. */
void fc_source_reading_mark(int fd)
{
    struct flock mark = {.l_type = F_WRLCK, .l_whence = SEEK_SET};
    (void)fcntl(fd, F_OFD_SETLK, &mark); /* without it, the harvest shows as interrupted */
}

bool fc_source_reading_is_marked(const char *path)
{
    struct flock mark = {.l_type = F_RDLCK, .l_whence = SEEK_SET};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    bool marked = fcntl(fd, F_OFD_GETLK, &mark) == 0 && mark.l_type != F_UNLCK;
    close(fd);
    return marked;
}
