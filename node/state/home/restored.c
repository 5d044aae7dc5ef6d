#include "node/state/home/restored.h"

#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static const char restored_file[] = "restored", caught_up_file[] = "caught-up";

enum fc_err fc_restored_mark(const struct fc_home *home)
{
    enum fc_err err = fc_home_write(
        home, restored_file,
        fc_span_str("This node was " FC_RESTORED_TEXT ": " FC_RESTORED_REMEDY ".\n"), 0600);
    if (err != FC_OK)
        return err;
    return fc_home_remove(home, caught_up_file);
}

enum fc_err fc_restored_clear(const struct fc_home *home)
{
    enum fc_err err = fc_home_remove(home, caught_up_file);
    if (err != FC_OK)
        return err;
    return fc_home_remove(home, restored_file);
}

enum fc_err fc_restored_accept(const struct fc_home *home)
{
    enum fc_err err =
        fc_home_write(home, caught_up_file,
                      fc_span_str("The operator said that no peer has newer data.\n"), 0600);
    if (err != FC_OK)
        return err;
    return fc_home_remove(home, restored_file);
}

bool fc_restored_accepted(const struct fc_home *home)
{
    return fc_home_has(home, caught_up_file);
}

bool fc_restored_pending(const struct fc_home *home)
{
    char *path = fc_home_path(home, restored_file);
    bool is_pending = !path || access(path, F_OK) == 0; /* in doubt, serve nothing stale */
    free(path);
    return is_pending;
}

uint64_t fc_restored_time_ms(const struct fc_home *home)
{
    struct stat info;
    char *path = fc_home_path(home, restored_file);
    bool known = path && stat(path, &info) == 0 && info.st_mtim.tv_sec > 0;
    free(path);
    return known ? (uint64_t)info.st_mtim.tv_sec * 1000 + (uint64_t)info.st_mtim.tv_nsec / 1000000
                 : UINT64_MAX;
}

bool fc_restoring_keys(const struct fc_home *home)
{
    struct fc_buf line = {};
    bool found = fc_home_read(home, FC_RESTORING_FILE, 4096, &line) == FC_OK &&
                 fc_span_ends(fc_buf_span(&line), FC_RESTORING_KEYS "\n");
    fc_buf_finish(&line);
    return found;
}
