#include "node/state/home/key_set.h"

#include <stdlib.h>

#include "node/state/home/keyfile.h"

static int compare_public_keys(const void *a, const void *b)
{
    return fc_key_cmp(&((const struct fc_keyfile *)a)->public_key,
                      &((const struct fc_keyfile *)b)->public_key);
}

enum fc_err fc_key_set_load(const struct fc_home *home, enum fc_key_kind kind,
                            struct fc_key_set *out)
{
    char **names = NULL;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, fc_key_kind_name(kind), &names, &count);
    *out = (struct fc_key_set){.list = calloc(count + 1, sizeof *out->list)};
    if (!out->list)
        err = FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char *path = NULL;
        err = fc_home_key_path(home, fc_key_kind_name(kind), names[i], &path);
        if (err == FC_OK && fc_keyfile_read(path, &out->list[out->count]) == FC_OK)
            out->count++;
        free(path);
    }
    if (out->count > 1)
        qsort(out->list, out->count, sizeof *out->list, compare_public_keys);
    fc_home_names_free(names, count);
    return err;
}

const struct fc_keyfile *fc_key_set_find(const struct fc_key_set *set, const struct fc_key *key)
{
    const struct fc_keyfile wanted = {.public_key = *key};
    if (!set->count)
        return NULL;
    return bsearch(&wanted, set->list, set->count, sizeof wanted, compare_public_keys);
}
