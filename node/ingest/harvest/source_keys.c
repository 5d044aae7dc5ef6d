/* Per-source key lists, so that a source deletes only the entries it published: sources/NAME/keys
 * holds the hashes of their keys. */
#include "node/ingest/harvest/internal.h"

#include <stdlib.h>
#include <string.h>

#include "node/state/sources/published.h"

enum fc_err fc_source_keys_load_file(const struct fc_home *home, const char *name, const char *file,
                                     struct fc_harvest_keys *keys)
{
    struct fc_buf bytes = {};
    enum fc_err err = fc_source_keys_read(home, name, file, &bytes);
    size_t more = bytes.len / sizeof *keys->list;
    if (err == FC_OK && more > 0) {
        struct fc_hash *list = realloc(keys->list, (keys->count + more) * sizeof *list);
        err = list ? FC_OK : FC_E_NOMEM;
        if (list) {
            memcpy(list + keys->count, bytes.data, more * sizeof *list);
            *keys = (struct fc_harvest_keys){list, keys->count + more, keys->count + more};
        }
    }
    fc_buf_finish(&bytes);
    return err;
}

enum fc_err fc_source_keys_load(const struct fc_home *home, const struct fc_source *source,
                                struct fc_harvest_keys *mine, struct fc_harvest_keys *others)
{
    struct fc_source *list;
    size_t count;
    *mine = *others = (struct fc_harvest_keys){.count = 0};
    enum fc_err err = fc_source_keys_load_file(home, source->name, FC_SOURCE_KEYS, mine);
    if (err == FC_OK)
        err = fc_source_list(home, &list, &count);
    if (err != FC_OK)
        return err;
    /* Sources that publish `as` the same participant share a feed. */
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (strcmp(list[i].name, source->name) != 0 && strcmp(list[i].as, source->as) == 0) {
            err = fc_source_keys_load_file(home, list[i].name, FC_SOURCE_KEYS, others);
            if (err == FC_OK)
                err =
                    fc_source_keys_load_file(home, list[i].name, FC_SOURCE_RESTRICTED_KEYS, others);
        }
    fc_harvest_keys_sort(mine);
    fc_harvest_keys_sort(others);
    free(list);
    return err;
}

enum fc_err fc_source_keys_save(const struct fc_home *home, const char *name, const char *file,
                                const struct fc_harvest_keys *keys)
{
    return fc_source_keys_write(home, name, file,
                                fc_span(keys->list, keys->count * sizeof *keys->list));
}

enum fc_err fc_source_keys_save_or_remove(const struct fc_home *home, const char *name,
                                          const char *file, const struct fc_harvest_keys *keys)
{
    if (keys->count > 0)
        return fc_source_keys_save(home, name, file, keys);
    return fc_source_keys_remove(home, name, file);
}
