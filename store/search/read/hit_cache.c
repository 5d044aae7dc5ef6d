#include "store/search/read/hit_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/model/description/cache.h"
#include "store/model/description/document.h"
#include "store/model/document/stem.h"
#include "store/search/read/query_result.h"
#include "store/util/date.h"

struct fc_hit_cache {
    struct fc_cache hits;        /* each is one block: a struct fc_cached_hit and its texts */
    struct fc_cached_hit *large; /* the last that was too large to be cached */
    struct fc_buf texts;         /* struct fc_cached_text, with their bytes in `words` */
    struct fc_buf words;
    struct fc_desc_cache names;
};

struct fc_hit_cache *fc_hit_cache_create(struct fc_cache_budget *budget)
{
    static const struct fc_cache_kind kind = {.bytes_max = FC_HIT_CACHE_BYTES_MAX, .sets = 4096};
    struct fc_hit_cache *cache = calloc(1, sizeof *cache);
    if (cache)
        fc_cache_init(&cache->hits, &kind, budget);
    return cache;
}

void fc_hit_cache_destroy(struct fc_hit_cache *cache)
{
    if (!cache)
        return;
    fc_cache_finish(&cache->hits);
    free(cache->large);
    fc_buf_finish(&cache->texts);
    fc_buf_finish(&cache->words);
    free(cache);
}

size_t fc_hit_cache_bytes(const struct fc_hit_cache *cache)
{
    return cache->hits.claim.bytes;
}

void fc_hit_cache_prefetch(const struct fc_hit_cache *cache, const struct fc_hash *key)
{
    fc_cache_prefetch(&cache->hits, fc_span(key->b, sizeof key->b));
}

const struct fc_cached_hit *fc_hit_cache_find(struct fc_hit_cache *cache,
                                              const struct fc_hash *key)
{
    return fc_cache_find(&cache->hits, fc_span(key->b, sizeof key->b));
}

/* -- reading ----------------------------------------------------------------------------------- */

static void take_text(void *ctx, const struct fc_document_text *text)
{
    struct fc_hit_cache *cache = ctx;
    struct fc_cached_text taken = {.tier = text->tier,
                                   .language = fc_stem_language(text->language),
                                   .text = {NULL, text->text.len}};
    if (text->text.len == 0)
        return;
    if (text->language && strlen(text->language) < sizeof taken.tag)
        memcpy(taken.tag, text->language, strlen(text->language));
    fc_buf_append(&cache->texts, &taken, sizeof taken);
    fc_buf_append(&cache->words, text->text.data, text->text.len);
}

static size_t length(const char *text)
{
    return text ? strlen(text) : 0;
}

static struct fc_span put(uint8_t **to, const void *bytes, size_t len)
{
    uint8_t *at = *to;
    if (!bytes)
        return (struct fc_span){0};
    if (len > 0)
        memcpy(at, bytes, len);
    *to += len;
    return fc_span(at, len);
}

static bool is_told(const struct fc_document_fact *fact)
{
    static const bool told[FC_FIELD_COUNT] = {
#define TOLD(id, name, form, told, ...) [FC_FACT_##id] = told,
        FC_FACT_TABLE(TOLD)
#undef TOLD
            [FC_FIELD_LICENSE] = true,
        [FC_FIELD_ENDPOINT] = true,
        [FC_FIELD_THEMES] = true,
        [FC_FIELD_STATUS] = true,
        [FC_FIELD_IDENTIFIER] = true,
        [FC_FIELD_SOURCE] = true,
        [FC_FIELD_ORIGIN] = true,
        [FC_FIELD_LIST] = true,
        [FC_FIELD_MACHINE] = true,
[FC_FIELD_POINT] = true,
[FC_FIELD_MONTHLY] = true,
    };
    return told[fact->field];
}

/* Room for the facts that are told, and for their texts with what ends them. */
static size_t fact_bytes(const struct fc_document *document, uint32_t *count)
{
    size_t bytes = 0;
    *count = 0;
    for (uint32_t i = 0; i < document->fact_count; i++)
        if (is_told(&document->facts[i])) {
            bytes += sizeof document->facts[i] + strlen(document->facts[i].text) + 1;
            ++*count;
        }
    return bytes;
}

static void put_facts(const struct fc_document *document, struct fc_document_fact *out,
                      uint8_t **to)
{
    for (uint32_t i = 0; i < document->fact_count; i++)
        if (is_told(&document->facts[i])) {
            *out = document->facts[i];
            out->text = (char *)*to;
            put(to, document->facts[i].text, strlen(document->facts[i].text) + 1);
            out++;
        }
}

static struct fc_cached_hit *allocate(struct fc_hit_cache *cache, const struct fc_hash *key,
                                      size_t bytes)
{
    if (bytes <= FC_CACHED_HIT_BYTES_MAX)
        return fc_cache_add(&cache->hits, fc_span(key->b, sizeof key->b), bytes, 0);
    free(cache->large);
    cache->large = malloc(bytes);
    return cache->large;
}

/* 0: it has no end. ISO 8601 has forms that RFC 3339 lacks, such as a time without seconds. */
static uint64_t valid_until_ms(const struct fc_document *document)
{
    uint64_t time_ms;
    int64_t end_ms;
    if (document->valid_until && fc_time_read(document->valid_until, &time_ms))
        return time_ms;
    if (fc_desc_moment(document->valid_until, true, &end_ms) && end_ms > 0)
        return (uint64_t)end_ms;
    return 0;
}

static struct fc_cached_hit *make(struct fc_hit_cache *cache, const struct fc_hash *key,
                                  const struct fc_document *document)
{
    size_t count = cache->texts.len / sizeof(struct fc_cached_text);
    uint32_t fact_count;
    size_t bytes = sizeof(struct fc_cached_hit) + cache->texts.len + cache->words.len +
                   fact_bytes(document, &fact_count) + length(document->name) +
                   length(document->kind) + length(document->provider) +
                   length(document->provider_name) + length(document->country);
    size_t card_bytes = fc_card_pack(document, NULL);
    bytes += card_bytes;
    struct fc_cached_hit *kept = allocate(cache, key, bytes);
    if (!kept)
        return NULL;
    struct fc_cached_text *texts = (struct fc_cached_text *)(void *)(kept + 1);
    struct fc_document_fact *facts = (struct fc_document_fact *)(void *)(texts + count);
    uint8_t *to = (uint8_t *)(facts + fact_count);
    const uint8_t *words = cache->words.data;
    if (count > 0)
        memcpy(texts, cache->texts.data, cache->texts.len);
    for (size_t i = 0; i < count; i++) {
        texts[i].text = put(&to, words, texts[i].text.len);
        words += texts[i].text.len;
    }
    put_facts(document, facts, &to);
    *kept = (struct fc_cached_hit){
        .name = put(&to, document->name, length(document->name)),
        .kind = put(&to, document->kind, length(document->kind)),
        .provider = put(&to, document->provider, length(document->provider)),
        .provider_name = put(&to, document->provider_name, length(document->provider_name)),
        .country = put(&to, document->country, length(document->country)),
        .language = fc_stem_language(document->language),
        .valid_until_ms = valid_until_ms(document),
        .texts = texts,
        .text_count = (uint32_t)count,
        .facts = facts,
        .fact_count = fact_count,
        .name_is_linked = document->about.name_is_linked,
        .country_is_linked = document->about.country_is_linked,
    };
    if (document->language && strlen(document->language) < sizeof kept->tag)
        memcpy(kept->tag, document->language, strlen(document->language));
    kept->card = fc_span(to, fc_card_pack(document, to));
    return kept;
}

enum fc_err fc_hit_cache_read(struct fc_hit_cache *cache, const struct fc_hash *key,
                              struct fc_span plain, const struct fc_document_extras *extras,
                              const struct fc_cached_hit **cached)
{
    struct fc_document document;
    fc_buf_clear(&cache->texts);
    fc_buf_clear(&cache->words);
    enum fc_err err = fc_document_show_cached(&cache->names, plain, extras, &document, take_text, cache);
    if (err == FC_E_NOMEM)
        return err;
    if (err != FC_OK)
        document = (struct fc_document){0};
    bool whole = !cache->texts.failed && !cache->words.failed;
    *cached = whole ? make(cache, key, &document) : NULL;
    fc_document_finish(&document);
    return *cached ? FC_OK : FC_E_NOMEM;
}
