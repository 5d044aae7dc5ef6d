#include "node/state/home/key_set.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "node/os/clock.h"
#include "node/state/home/keyfile.h"

static int compare_public_keys(const void *a, const void *b)
{
    return fc_key_cmp(&((const struct fc_keyfile *)a)->public_key,
                      &((const struct fc_keyfile *)b)->public_key);
}

enum fc_err fc_key_set_load(const struct fc_home *home, enum fc_key_kind kind,
                            struct fc_key_set *out)
{
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, fc_key_kind_name(kind), &names, &count);
    *out = (struct fc_key_set){.list = calloc(count + 1, sizeof *out->list)};
    if (!out->list)
        err = FC_E_NOMEM;
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        char *path = nullptr;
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

/* -- the cache of feed keys -------------------------------------------------------------------- */

enum {
    /* A file that is overwritten in place does not change its folder, so the cache also expires. */
    CACHE_US = 60 * 1000 * 1000,
    /* File times are coarse. A folder that changed this recently may change again unnoticed. */
    FINE_TIME_MS = 20,
    COARSE_TIME_MS = 2000,
};

static pthread_mutex_t cache_mutex = PTHREAD_MUTEX_INITIALIZER; /* guards `cache` */
static struct {
    struct fc_key_set keys;
    struct stat folder; /* as it was before the keys were read */
    uint64_t until_us;  /* 0 if the cache is empty */
} cache;

static bool is_unchanged(const struct stat *before, const struct stat *now)
{
    return before->st_dev == now->st_dev && before->st_ino == now->st_ino &&
           before->st_ctim.tv_sec == now->st_ctim.tv_sec &&
           before->st_ctim.tv_nsec == now->st_ctim.tv_nsec;
}

static bool has_just_changed(const struct stat *folder)
{
    const struct timespec changed = folder->st_ctim;
    const uint64_t changed_ms = ((uint64_t)changed.tv_sec * 1000) + (changed.tv_nsec / 1000000);
    const uint64_t margin_ms = changed.tv_nsec > 0 ? FINE_TIME_MS : COARSE_TIME_MS;
    return fc_clock_wall_ms() < changed_ms + margin_ms;
}

/* The caller holds the mutex. */
static enum fc_err refresh_cache(const struct fc_home *home, const struct stat *folder)
{
    const uint64_t now_us = fc_clock_mono_us();
    if (now_us < cache.until_us && is_unchanged(&cache.folder, folder))
        return FC_OK;
    const bool may_keep = !has_just_changed(folder);
    free(cache.keys.list);
    const enum fc_err err = fc_key_set_load(home, FC_KEY_FEED, &cache.keys);
    cache.folder = *folder;
    cache.until_us = err == FC_OK && may_keep ? now_us + CACHE_US : 0;
    return err;
}

enum fc_err fc_key_set_load_feed_keys_cached(const struct fc_home *home, struct fc_key_set *out)
{
    struct stat folder;
    char *path = fc_home_path(home, "keys");
    const bool has_folder = path && stat(path, &folder) == 0;
    free(path);
    if (!has_folder)
        return fc_key_set_load(home, FC_KEY_FEED, out);

    pthread_mutex_lock(&cache_mutex);
    enum fc_err err = refresh_cache(home, &folder);
    *out = (struct fc_key_set){.list = calloc(cache.keys.count + 1, sizeof *out->list)};
    if (!out->list) {
        err = FC_E_NOMEM;
    } else if (cache.keys.count > 0) {
        out->count = cache.keys.count;
        memcpy(out->list, cache.keys.list, out->count * sizeof *out->list);
    }
    pthread_mutex_unlock(&cache_mutex);
    return err;
}

const struct fc_keyfile *fc_key_set_find(const struct fc_key_set *set, const struct fc_key *key)
{
    const struct fc_keyfile wanted = {.public_key = *key};
    if (!set->count)
        return nullptr;
    return bsearch(&wanted, set->list, set->count, sizeof wanted, compare_public_keys);
}
