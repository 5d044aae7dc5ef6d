#include "node/state/home/restored.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static const char pending[] = "restored", accepted[] = "caught-up";

enum fc_err fc_restored_mark(const struct fc_home *home)
{
    enum fc_err err = fc_home_write(
        home, pending, fc_span_str("This node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY ".\n"),
        0600);
    return err == FC_OK ? fc_home_remove(home, accepted) : err;
}

enum fc_err fc_restored_clear(const struct fc_home *home)
{
    enum fc_err err = fc_home_remove(home, accepted);
    return err == FC_OK ? fc_home_remove(home, pending) : err;
}

enum fc_err fc_restored_accept(const struct fc_home *home)
{
    enum fc_err err = fc_home_write(
        home, accepted, fc_span_str("The operator said that no peer has newer data.\n"), 0600);
    return err == FC_OK ? fc_home_remove(home, pending) : err;
}

bool fc_restored_accepted(const struct fc_home *home)
{
    return fc_home_has(home, accepted);
}

bool fc_restored_pending(const struct fc_home *home)
{
    char *path = fc_home_path(home, pending);
    bool there = !path || access(path, F_OK) == 0; /* in doubt, serve nothing stale */
    free(path);
    return there;
}

uint64_t fc_restored_time_ms(const struct fc_home *home)
{
    struct stat about;
    char *path = fc_home_path(home, pending);
    bool known = path && stat(path, &about) == 0 && about.st_mtim.tv_sec > 0;
    free(path);
    return known ? (uint64_t)about.st_mtim.tv_sec * 1000 + (uint64_t)about.st_mtim.tv_nsec / 1000000
                 : UINT64_MAX;
}

bool fc_restoring_keys(const struct fc_home *home)
{
    struct fc_buf line = {0};
    bool found = fc_home_read(home, FC_RESTORING_FILE, 4096, &line) == FC_OK &&
                 fc_span_ends(fc_buf_span(&line), FC_RESTORING_KEYS "\n");
    fc_buf_finish(&line);
    return found;
}
