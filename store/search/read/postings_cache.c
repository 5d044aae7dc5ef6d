#include "store/search/read/postings_cache.h"

void fc_cached_postings_finish(struct fc_cached_postings *postings)
{
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        fc_docs_destroy(postings->tiers[tier]);
    fc_buf_finish(&postings->words);
    *postings = (struct fc_cached_postings){};
}

static void finish_value(void *postings)
{
    fc_cached_postings_finish(postings);
}

/* Each has its size limit, its number of hash sets and the destructor of its values. */
const struct fc_cache_kind fc_word_cache = {FC_WORD_CACHE_BYTES_MAX, 512, finish_value};
const struct fc_cache_kind fc_concept_cache = {FC_CONCEPT_CACHE_BYTES_MAX, 2048, finish_value};
const struct fc_cache_kind fc_phrase_cache = {FC_PHRASE_CACHE_BYTES_MAX, 2048, finish_value};

static size_t bytes_of(struct fc_docs *const tiers[FC_TIERS])
{
    size_t bytes = 0;
    for (unsigned tier = 0; tier < FC_TIERS; tier++)
        bytes += fc_docs_bytes(tiers[tier]);
    return bytes;
}

static const struct fc_cached_postings *move_into_cache(struct fc_cache *cache, struct fc_span key,
                                                        struct fc_cached_postings *postings,
                                                        size_t bytes)
{
    struct fc_cached_postings *cached = fc_cache_add(cache, key, sizeof *cached, bytes);
    if (cached) {
        *cached = *postings;
        *postings = (struct fc_cached_postings){};
    }
    return cached;
}

const struct fc_cached_postings *fc_postings_cache_move(struct fc_cache *cache, struct fc_span key,
                                                        struct fc_cached_postings *postings)
{
    return move_into_cache(cache, key, postings, bytes_of(postings->tiers) + postings->words.cap);
}

void fc_postings_cache_copy(struct fc_cache *cache, struct fc_span key,
                            struct fc_docs *const tiers[FC_TIERS])
{
    struct fc_cached_postings copy = {};
    size_t bytes = bytes_of(tiers);
    /* One value may take at most an eighth of the cache. */
    if (bytes > cache->kind->bytes_max / 8)
        return;
    for (unsigned tier = 0; tier < FC_TIERS; tier++) {
        if (!tiers[tier])
            continue;
        copy.tiers[tier] = fc_docs_copy(tiers[tier]);
        if (!copy.tiers[tier]) {
            fc_cached_postings_finish(&copy);
            return;
        }
    }
    if (!move_into_cache(cache, key, &copy, bytes))
        fc_cached_postings_finish(&copy);
}
