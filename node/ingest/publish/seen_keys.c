#include "node/ingest/publish/seen_keys.h"

#include <stdlib.h>
#include <string.h>

#include "store/record/record.h"

struct met {
    struct fc_hash key_hash;
    char *place; /* NULL: the slot is free */
};
struct fc_seen_keys {
    struct met *slots; /* a hash table, at most half full */
    size_t count, cap;
};

enum fc_err fc_seen_keys_create(struct fc_seen_keys **out)
{
    struct fc_seen_keys *keys = calloc(1, sizeof *keys);
    *out = keys;
    if (!keys) {
        return FC_E_NOMEM;
    }
    keys->cap = 1024;
    keys->slots = calloc(keys->cap, sizeof *keys->slots);
    if (keys->slots) {
        return FC_OK;
    }
    free(keys);
    *out = NULL;
    return FC_E_NOMEM;
}

void fc_seen_keys_destroy(struct fc_seen_keys *keys)
{
    if (!keys) {
        return;
    }
    for (size_t i = 0; i < keys->cap; i++) {
        free(keys->slots[i].place);
    }
    free(keys->slots);
    free(keys);
}

static struct met *slot_for(struct met *slots, size_t cap, const struct fc_hash *key_hash)
{
    size_t at = (size_t)fc_get_be64(key_hash->b) & (cap - 1);
    while (slots[at].place && !fc_hash_eq(&slots[at].key_hash, key_hash)) {
        at = (at + 1) & (cap - 1);
    }
    return &slots[at];
}

static enum fc_err grow(struct fc_seen_keys *keys)
{
    size_t cap = keys->cap * 2;
    struct met *grown = calloc(cap, sizeof *grown);
    if (!grown) {
        return FC_E_NOMEM;
    }
    for (size_t i = 0; i < keys->cap; i++) {
        if (keys->slots[i].place) {
            *slot_for(grown, cap, &keys->slots[i].key_hash) = keys->slots[i];
        }
    }
    free(keys->slots);
    keys->slots = grown;
    keys->cap = cap;
    return FC_OK;
}

enum fc_err fc_seen_keys_add(struct fc_seen_keys *keys, const char *key, const char *place,
                             const char **before)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    struct met *slot = slot_for(keys->slots, keys->cap, &key_hash);
    *before = slot->place;
    if (*before) {
        return FC_OK;
    }
    slot->key_hash = key_hash;
    slot->place = strdup(place);
    if (!slot->place) {
        return FC_E_NOMEM;
    }
    return ++keys->count * 2 > keys->cap ? grow(keys) : FC_OK;
}
