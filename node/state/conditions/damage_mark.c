#include "node/state/conditions/damage_mark.h"

#include <stdlib.h>
#include <unistd.h>

#include "store/util/os/file.h"

static const char file_name[] = "damaged";

bool fc_damage_mark_is_set(const struct fc_home *home)
{
    char *path = fc_home_path(home, file_name);
    const bool is_set = path && access(path, F_OK) == 0;
    free(path);
    return is_set;
}

void fc_damage_mark_put(const struct fc_home *home, bool is_damaged)
{
    char *path = fc_home_path(home, file_name);
    if (path && is_damaged != fc_damage_mark_is_set(home))
        (void)!(is_damaged ? fc_file_write(path, fc_span("", 0), 0600, false)
                           : fc_file_remove(path));
    free(path);
}
