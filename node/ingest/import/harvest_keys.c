#include "node/ingest/import/harvest_keys.h"

#include <stdlib.h>

#include "store/util/list.h"
#include "store/util/sorted.h"

void fc_harvest_keys_sort(struct fc_harvest_keys *keys)
{
    keys->count = fc_sort_unique(keys->list, keys->count, sizeof *keys->list, fc_compare_hashes);
}

enum fc_err fc_harvest_keys_merge(struct fc_harvest_keys *keys, const struct fc_harvest_keys *from)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < from->count && err == FC_OK; i++)
        err = fc_harvest_keys_add(keys, &from->list[i]);
    fc_harvest_keys_sort(keys);
    return err;
}

bool fc_harvest_keys_have(const struct fc_harvest_keys *keys, const struct fc_hash *key_hash)
{
    return keys && keys->count > 0 &&
           bsearch(key_hash, keys->list, keys->count, sizeof *keys->list, fc_compare_hashes);
}

enum fc_err fc_harvest_keys_add(struct fc_harvest_keys *keys, const struct fc_hash *key_hash)
{
    if (!fc_list_room(keys->list, keys->count, keys->cap))
        return FC_E_NOMEM;
    keys->list[keys->count++] = *key_hash;
    return FC_OK;
}

void fc_harvest_keys_remove(struct fc_harvest_keys *keys, const struct fc_hash *key_hash)
{
    if (!fc_harvest_keys_have(keys, key_hash))
        return;
    const size_t at = fc_lower_bound(i, keys->count, fc_hash_cmp(&keys->list[i], key_hash) < 0);
    keys->count--;
    memmove(keys->list + at, keys->list + at + 1, (keys->count - at) * sizeof *keys->list);
}

enum fc_err fc_harvest_names_add(struct fc_harvest_names *names, struct fc_span key)
{
    if (!fc_list_room(names->list, names->count, names->cap))
        return FC_E_NOMEM;
    char *copy = (char *)fc_span_dup(key);
    if (!copy)
        return FC_E_NOMEM;
    names->list[names->count++] = copy;
    return FC_OK;
}

void fc_harvest_names_sort(struct fc_harvest_names *names)
{
    if (names->count > 1)
        qsort(names->list, names->count, sizeof *names->list, fc_compare_strings);
}

void fc_harvest_names_finish(struct fc_harvest_names *names)
{
    for (size_t i = 0; i < names->count; i++)
        free(names->list[i]);
    free(names->list);
}
