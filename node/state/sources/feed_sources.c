#include "node/state/sources/feed_sources.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/state/config/config.h"
#include "node/state/home/keyfile.h"
#include "node/state/sources/published.h"
#include "store/util/sorted.h"

static enum fc_err find_key_name(const struct fc_home *home, const struct fc_key *feed_key,
                                 char name[FC_HOME_NAME_BYTES_MAX + 1])
{
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK && !name[0]; i++) {
        struct fc_keyfile key;
        char *path = nullptr;
        err = fc_home_key_path(home, "feed", names[i], &path);
        if (err == FC_OK && fc_keyfile_read(path, &key) == FC_OK) {
            if (fc_key_eq(&key.public_key, feed_key))
                (void)snprintf(name, FC_HOME_NAME_BYTES_MAX + 1, "%s", names[i]);
            fc_keyfile_wipe(&key);
        }
        free(path);
    }
    fc_home_names_free(names, count);
    return err;
}

/* Drops the sources that publish with another feed key. A source's `as` is the name of its feed
 * key, and is empty for the operator's. */
static enum fc_err filter_by_key_name(const struct fc_home *home, struct fc_feed_sources *sources)
{
    struct fc_config *config = nullptr;
    size_t kept = 0;
    if (sources->count == 0)
        return FC_OK;
    enum fc_err err = fc_config_load(home, &config, nullptr);
    for (size_t i = 0; i < sources->count && err == FC_OK; i++) {
        const char *as = sources->list[i].as;
        if (strcmp(as[0] ? as : config->operator_name, sources->key_name) == 0)
            memmove(&sources->list[kept++], &sources->list[i], sizeof *sources->list);
    }
    sources->count = kept;
    fc_config_free(config);
    return err;
}

static enum fc_err read_entry_key_hashes(const struct fc_home *home,
                                         struct fc_feed_sources *sources)
{
    sources->keys = calloc(sources->count + 1, sizeof *sources->keys);
    enum fc_err err = sources->keys ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < sources->count && err == FC_OK; i++) {
        struct fc_buf *keys = &sources->keys[i];
        err = fc_source_keys_read(home, sources->list[i].name, FC_SOURCE_KEYS, keys);
        if (err == FC_OK)
            err = fc_source_keys_read(home, sources->list[i].name, FC_SOURCE_RESTRICTED_KEYS, keys);
        if (err == FC_OK && keys->len > 0)
            qsort(keys->data, keys->len / sizeof(struct fc_hash), sizeof(struct fc_hash),
                  fc_compare_hashes);
    }
    return err;
}

enum fc_err fc_feed_sources_read(const struct fc_home *home, const struct fc_key *feed_key,
                                 bool with_keys, struct fc_feed_sources *sources)
{
    *sources = (struct fc_feed_sources){.count = 0};
    enum fc_err err = find_key_name(home, feed_key, sources->key_name);
    if (err == FC_OK && sources->key_name[0])
        err = fc_source_list(home, &sources->list, &sources->count);
    if (err == FC_OK)
        err = filter_by_key_name(home, sources);
    if (err == FC_OK && with_keys)
        err = read_entry_key_hashes(home, sources);
    if (err != FC_OK)
        fc_feed_sources_finish(sources);
    return err;
}

void fc_feed_sources_finish(struct fc_feed_sources *sources)
{
    for (size_t i = 0; sources->keys && i < sources->count; i++)
        fc_buf_finish(&sources->keys[i]);
    free(sources->keys);
    free(sources->list);
    *sources = (struct fc_feed_sources){.count = 0};
}

const struct fc_source *fc_feed_sources_owner(const struct fc_feed_sources *sources,
                                              const struct fc_hash *key_hash)
{
    for (size_t i = 0; sources->keys && i < sources->count; i++) {
        const struct fc_buf *keys = &sources->keys[i];
        if (keys->len > 0 && bsearch(key_hash, keys->data, keys->len / sizeof *key_hash,
                                     sizeof *key_hash, fc_compare_hashes)) {
            return &sources->list[i];
        }
    }
    return nullptr;
}
