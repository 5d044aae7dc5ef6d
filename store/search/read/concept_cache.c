#include "store/search/read/concept_cache.h"

#include <stdlib.h>

struct kept {
    struct fc_concept_docs docs;
    size_t bytes;
    uint32_t used; /* time of last use */
};
struct fc_concept_cache {
    uint64_t number; /* of the commit */
    size_t bytes, count;
    uint32_t clock;
    struct kept *places[]; /* a concept's sides are adjacent */
};

void fc_concept_docs_finish(struct fc_concept_docs *docs)
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        fc_docs_destroy(docs->tiers[tier]);
    fc_buf_finish(&docs->words);
    *docs = (struct fc_concept_docs){0};
}

struct fc_concept_cache *fc_concept_cache_create(uint16_t concepts)
{
    size_t count = (size_t)FC_CONCEPT_SIDES * concepts;
    struct fc_concept_cache *cache = calloc(1, sizeof *cache + count * sizeof *cache->places);
    if (cache)
        cache->count = count;
    return cache;
}

static void drop(struct fc_concept_cache *cache, size_t place)
{
    struct kept *kept = cache->places[place];
    if (!kept)
        return;
    cache->bytes -= kept->bytes;
    fc_concept_docs_finish(&kept->docs);
    free(kept);
    cache->places[place] = NULL;
}

void fc_concept_cache_destroy(struct fc_concept_cache *cache)
{
    for (size_t i = 0; cache && i < cache->count; i++)
        drop(cache, i);
    free(cache);
}

void fc_concept_cache_enter(struct fc_concept_cache *cache, uint64_t number)
{
    bool same = number > 0 && number == cache->number;
    for (size_t i = 0; !same && cache->bytes > 0 && i < cache->count; i++)
        drop(cache, i);
    cache->number = number;
}

const struct fc_concept_docs *fc_concept_cache_find(struct fc_concept_cache *cache,
                                                    uint16_t concept, enum fc_concept_side side)
{
    struct kept *kept = cache->places[FC_CONCEPT_SIDES * (size_t)concept + side];
    if (kept)
        kept->used = ++cache->clock;
    return kept ? &kept->docs : NULL;
}

static size_t bytes_of(const struct fc_concept_docs *docs)
{
    size_t bytes = sizeof(struct kept) + docs->words.cap;
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        bytes += fc_docs_bytes(docs->tiers[tier]);
    return bytes;
}

static void make_room(struct fc_concept_cache *cache, size_t bytes)
{
    while (cache->bytes > 0 && cache->bytes + bytes > FC_CONCEPT_CACHE_BYTES_MAX) {
        size_t oldest = cache->count;
        for (size_t i = 0; i < cache->count; i++)
            if (cache->places[i] &&
                (oldest == cache->count || cache->clock - cache->places[i]->used >
                                               cache->clock - cache->places[oldest]->used))
                oldest = i;
        drop(cache, oldest);
    }
}

enum fc_err fc_concept_cache_keep(struct fc_concept_cache *cache, uint16_t concept,
                                  enum fc_concept_side side, struct fc_concept_docs *docs)
{
    size_t place = FC_CONCEPT_SIDES * (size_t)concept + side;
    struct kept *kept = malloc(sizeof *kept);
    if (!kept)
        return FC_E_NOMEM;
    *kept = (struct kept){.docs = *docs, .bytes = bytes_of(docs), .used = ++cache->clock};
    *docs = (struct fc_concept_docs){0};
    drop(cache, place);
    make_room(cache, kept->bytes);
    cache->places[place] = kept;
    cache->bytes += kept->bytes;
    return FC_OK;
}

size_t fc_concept_cache_bytes(const struct fc_concept_cache *cache)
{
    return cache->bytes;
}
