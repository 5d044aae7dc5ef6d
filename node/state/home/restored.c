#include "node/state/home/restored.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "store/util/os/file.h"

static const char pending[] = "restored", accepted[] = "caught-up";

static enum fc_err create(const struct fc_home *home, const char *name, const char *text)
{
    char *path = fc_home_path(home, name);
    enum fc_err err = path ? fc_file_write(path, fc_span_str(text), 0600, false) : FC_E_NOMEM;
    free(path);
    return err;
}

static enum fc_err erase(const struct fc_home *home, const char *name)
{
    char *path = fc_home_path(home, name);
    if (!path)
        return FC_E_NOMEM;
    enum fc_err err = fc_file_remove(path);
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

static bool exists(const struct fc_home *home, const char *name, bool otherwise)
{
    char *path = fc_home_path(home, name);
    bool there = path ? access(path, F_OK) == 0 : otherwise;
    free(path);
    return there;
}

enum fc_err fc_restored_mark(const struct fc_home *home)
{
    enum fc_err err =
        create(home, pending, "This node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY ".\n");
    return err == FC_OK ? erase(home, accepted) : err;
}

enum fc_err fc_restored_clear(const struct fc_home *home)
{
    enum fc_err err = erase(home, accepted);
    return err == FC_OK ? erase(home, pending) : err;
}

enum fc_err fc_restored_accept(const struct fc_home *home)
{
    enum fc_err err = create(home, accepted, "The operator said that no peer has newer data.\n");
    return err == FC_OK ? erase(home, pending) : err;
}

bool fc_restored_accepted(const struct fc_home *home)
{
    return exists(home, accepted, false);
}

bool fc_restored_pending(const struct fc_home *home)
{
    return exists(home, pending, true);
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
