#include "node/state/erasure/set_aside.h"

#include <stdlib.h>
#include <string.h>

#include "node/os/directory.h"

const char fc_set_aside_warning[] =
    "It holds deleted text, so fedcat erase deletes it, and so does the running node after half "
    "of erase_within (12 hours by default). If it may be the only copy of something, move it out "
    "of the node's home to keep it.";

/* Exactly 13 digits: an operator's own "store.1" or "store.20260131" must not match. */
uint64_t fc_set_aside_time_ms(const char *name)
{
    enum { DIGITS = 13 };
    static const char prefix[] = "store.";
    if (strncmp(name, prefix, sizeof prefix - 1) != 0)
        return 0;
    const char *digits = name + sizeof prefix - 1;
    bool matches = strspn(digits, "0123456789") == DIGITS && digits[DIGITS] == 0;
    return matches ? strtoull(digits, NULL, 10) : 0;
}

enum fc_err fc_set_aside_list(const struct fc_home *home, char ***names, size_t *count)
{
    enum fc_err err = fc_directory_names(home->path, names, count);
    size_t kept = 0;
    for (size_t i = 0; i < *count; i++)
        if (fc_set_aside_time_ms((*names)[i]) > 0)
            (*names)[kept++] = (*names)[i];
        else
            free((*names)[i]);
    *count = kept;
    return err;
}
