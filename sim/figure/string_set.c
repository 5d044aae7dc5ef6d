#include "sim/figure/string_set.h"

#include "store/util/list.h"

uint32_t fc_strings_find(const struct fc_strings *names, const char *name)
{
    for (uint32_t i = names->count; i-- > 0;) /* the latest is the likeliest */
        if (strcmp(names->list[i], name) == 0)
            return i;
    return names->count;
}

uint32_t fc_strings_add(struct fc_strings *names, const char *name)
{
    uint32_t at = fc_strings_find(names, name);
    if (at < names->count)
        return at;
    if (!fc_list_room_of(names->list, names->count))
        return UINT32_MAX;
    names->list[at] = strdup(name);
    if (!names->list[at])
        return UINT32_MAX;
    names->count++;
    return at;
}

void fc_strings_finish(struct fc_strings *names)
{
    for (uint32_t i = 0; i < names->count; i++)
        free(names->list[i]);
    free(names->list);
}
