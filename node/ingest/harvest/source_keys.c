#include "node/ingest/harvest/source_keys.h"

#include <stdlib.h>
#include <string.h>

#include "store/os/file.h"

enum { ENTRIES_MAX = 10 * 1000 * 1000 };

enum fc_err fc_harvested_add(const struct fc_home *home, const char *name,
                             struct fc_harvest_keys *keys)
{
    struct fc_buf bytes = {0};
    char *path = fc_source_path(home, name, "keys");
    enum fc_err err = path
                          ? fc_file_read(path, (size_t)ENTRIES_MAX * sizeof(struct fc_hash), &bytes)
                          : FC_E_NOMEM;
    size_t more = bytes.len / sizeof *keys->list;
    if (err == FC_OK && bytes.len % sizeof *keys->list != 0)
        err = FC_E_FORMAT;
    if (err == FC_OK && more > 0) {
        struct fc_hash *list = realloc(keys->list, (keys->count + more) * sizeof *list);
        err = list ? FC_OK : FC_E_NOMEM;
        if (list) {
            memcpy(list + keys->count, bytes.data, more * sizeof *list);
            *keys = (struct fc_harvest_keys){list, keys->count + more, keys->count + more};
        }
    }
    fc_buf_finish(&bytes);
    free(path);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_harvested_read(const struct fc_home *home, const struct fc_source *source,
                              struct fc_harvest_keys *mine, struct fc_harvest_keys *others)
{
    struct fc_source *list;
    size_t count;
    *mine = *others = (struct fc_harvest_keys){.count = 0};
    enum fc_err err = fc_harvested_add(home, source->name, mine);
    if (err == FC_OK)
        err = fc_source_list(home, &list, &count);
    if (err != FC_OK)
        return err;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (strcmp(list[i].name, source->name) != 0 && strcmp(list[i].as, source->as) == 0)
            err = fc_harvested_add(home, list[i].name, others);
    fc_harvest_keys_sort(mine);
    fc_harvest_keys_sort(others);
    free(list);
    return err;
}

enum fc_err fc_harvested_write(const struct fc_home *home, const char *name,
                               const struct fc_harvest_keys *keys)
{
    char *path = fc_source_path(home, name, "keys");
    enum fc_err err =
        path ? fc_file_write(path, fc_span(keys->list, keys->count * sizeof *keys->list), 0600,
                             false)
             : FC_E_NOMEM;
    free(path);
    return err;
}
