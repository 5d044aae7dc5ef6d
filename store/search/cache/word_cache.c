#include "store/search/cache/word_cache.h"

#include <stdlib.h>

#include "store/util/quick_hash.h"

enum { SETS = 512, WAYS = 4 };

struct word {
    struct fc_docs *tiers[FC_TIERS];
    size_t bytes, key_len;
    uint8_t key[];
};
struct fc_word_cache {
    uint64_t number; /* of the commit */
    size_t bytes;
    uint32_t hand;                 /* the set where room is made next */
    struct word *sets[SETS][WAYS]; /* the most recently used first */
};

struct fc_word_cache *fc_word_cache_create(void)
{
    return calloc(1, sizeof(struct fc_word_cache));
}

static void word_destroy(struct word *word)
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        fc_docs_destroy(word->tiers[tier]);
    free(word);
}

static void drop(struct fc_word_cache *cache, struct word **place)
{
    if (*place) {
        cache->bytes -= (*place)->bytes;
        word_destroy(*place);
        *place = NULL;
    }
}

/* Goes round the sets and takes the least recently used word from each. */
static void shrink(struct fc_word_cache *cache, size_t bytes)
{
    while (cache->bytes > bytes) {
        struct word **set = cache->sets[cache->hand++ % SETS];
        size_t way = WAYS - 1;
        while (way > 0 && !set[way])
            way--;
        drop(cache, &set[way]);
    }
}

void fc_word_cache_destroy(struct fc_word_cache *cache)
{
    if (cache) {
        shrink(cache, 0);
        free(cache);
    }
}

void fc_word_cache_enter(struct fc_word_cache *cache, uint64_t number)
{
    if (number != cache->number) {
        shrink(cache, 0);
        cache->number = number;
    }
}

static struct word **set_of(struct fc_word_cache *cache, struct fc_span key)
{
    return cache->sets[fc_quick_hash(0, key) % SETS];
}

/* Overwrites `way`. */
static void put_first(struct word **set, size_t way, struct word *word)
{
    for (; way > 0; way--)
        set[way] = set[way - 1];
    set[0] = word;
}

struct fc_docs *const *fc_word_cache_find(struct fc_word_cache *cache, struct fc_span key)
{
    struct word **set = set_of(cache, key);
    for (size_t way = 0; way < WAYS && set[way]; way++) {
        if (fc_span_eq(fc_span(set[way]->key, set[way]->key_len), key)) {
            put_first(set, way, set[way]);
            return set[0]->tiers;
        }
    }
    return NULL;
}

void fc_word_cache_keep(struct fc_word_cache *cache, struct fc_span key,
                        struct fc_docs *const tiers[FC_TIERS])
{
    size_t bytes = sizeof(struct word) + key.len;
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        bytes += fc_docs_bytes(tiers[tier]);
    struct word *word =
        bytes <= FC_WORD_CACHE_BYTES_MAX / 8 ? calloc(1, sizeof *word + key.len) : NULL;
    if (!word)
        return;
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        word->tiers[tier] = tiers[tier] ? fc_docs_copy(tiers[tier]) : NULL;
        if (tiers[tier] && !word->tiers[tier]) {
            word_destroy(word);
            return;
        }
    }
    word->bytes = bytes;
    word->key_len = key.len;
    memcpy(word->key, key.data, key.len);
    struct word **set = set_of(cache, key);
    drop(cache, &set[WAYS - 1]);
    shrink(cache, FC_WORD_CACHE_BYTES_MAX - bytes);
    put_first(set, WAYS - 1, word);
    cache->bytes += bytes;
}

size_t fc_word_cache_bytes(const struct fc_word_cache *cache)
{
    return cache->bytes;
}
