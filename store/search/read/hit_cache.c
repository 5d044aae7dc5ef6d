#include "store/search/read/hit_cache.h"

#include <stdlib.h>
#include <string.h>

#include "store/model/description/cache.h"
#include "store/model/description/document.h"
#include "store/model/document/stem.h"
#include "store/model/document/text.h"
#include "store/search/read/result.h"
#include "store/util/date.h"

enum { SETS = 4096, WAYS = 4 }; /* where a hit may stand: one of four places */

/* A hit is one block: its head, its texts, and their bytes. */
struct kept {
    struct fc_hash commitment;
    size_t bytes;
    uint32_t used; /* when it was looked at last */
    struct fc_cached_hit cached;
};
struct fc_hit_cache {
    struct kept *places[SETS][WAYS];
    struct label { /* of a place, so that a lookup touches no other hit */
        uint16_t tag, bytes;
    } labels[SETS][WAYS];
    size_t bytes;
    uint32_t clock, hand; /* the set where room is made next */
    struct kept *large;   /* read last, and not to be kept */
    struct fc_buf texts;  /* struct fc_card_text, their `data` offsets into `words` yet */
    struct fc_buf words;
    struct fc_desc_cache names;
};

struct fc_hit_cache *fc_hit_cache_create(void)
{
    return calloc(1, sizeof(struct fc_hit_cache));
}

static void drop(struct fc_hit_cache *cache, struct kept **place)
{
    if (*place)
        cache->bytes -= (*place)->bytes;
    free(*place);
    *place = NULL;
}

void fc_hit_cache_destroy(struct fc_hit_cache *cache)
{
    if (!cache)
        return;
    for (size_t i = 0; i < SETS; i++)
        for (size_t k = 0; k < WAYS; k++)
            free(cache->places[i][k]);
    free(cache->large);
    fc_buf_finish(&cache->texts);
    fc_buf_finish(&cache->words);
    free(cache);
}

size_t fc_hit_cache_bytes(const struct fc_hit_cache *cache)
{
    return cache->bytes;
}

_Static_assert(FC_CACHED_HIT_BYTES_MAX <= UINT16_MAX, "a label holds a hit's size");

static size_t set_of(const struct fc_hash *commitment)
{
    return fc_get_be32(commitment->b) % SETS;
}

static uint16_t tag_of(const struct fc_hash *commitment)
{
    return (uint16_t)fc_get_be32(commitment->b + 4);
}

void fc_hit_cache_prefetch(const struct fc_hit_cache *cache, const struct fc_hash *commitment)
{
    enum { LINE_BYTES = 64, AHEAD_BYTES = 1536 };
    const struct label *labels = cache->labels[set_of(commitment)];
    for (size_t k = 0; k < WAYS; k++) {
        const uint8_t *kept = (const uint8_t *)cache->places[set_of(commitment)][k];
        size_t bytes = kept && labels[k].tag == tag_of(commitment) ? labels[k].bytes : 0;
        for (size_t at = 0; at < bytes && at < AHEAD_BYTES; at += LINE_BYTES)
            __builtin_prefetch(kept + at);
    }
}

const struct fc_cached_hit *fc_hit_cache_find(struct fc_hit_cache *cache,
                                              const struct fc_hash *commitment)
{
    struct kept **set = cache->places[set_of(commitment)];
    const struct label *labels = cache->labels[set_of(commitment)];
    for (size_t k = 0; k < WAYS; k++)
        if (labels[k].tag == tag_of(commitment) && set[k] &&
            fc_hash_eq(&set[k]->commitment, commitment)) {
            set[k]->used = ++cache->clock;
            return &set[k]->cached;
        }
    return NULL;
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

static struct kept *make(const struct fc_hit_cache *cache, const struct fc_hash *commitment,
                         const struct fc_document *document)
{
    size_t count = cache->texts.len / sizeof(struct fc_cached_text);
    uint32_t fact_count;
    size_t bytes = sizeof(struct kept) + cache->texts.len + cache->words.len +
                   fact_bytes(document, &fact_count) + length(document->name) +
                   length(document->kind) + length(document->provider) +
                   length(document->provider_name) + length(document->country);
    size_t card_bytes = fc_card_pack(&document->about, NULL);
    bytes += card_bytes;
    struct kept *kept = malloc(bytes);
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
    uint64_t until_ms = 0;
    if (document->valid_until && !fc_time_read(document->valid_until, &until_ms))
        until_ms = 0;
    *kept = (struct kept){.commitment = *commitment, .bytes = bytes};
    kept->cached = (struct fc_cached_hit){
        .name = put(&to, document->name, length(document->name)),
        .kind = put(&to, document->kind, length(document->kind)),
        .provider = put(&to, document->provider, length(document->provider)),
        .provider_name = put(&to, document->provider_name, length(document->provider_name)),
        .country = put(&to, document->country, length(document->country)),
        .language = fc_stem_language(document->language),
        .valid_until_ms = until_ms,
        .texts = texts,
        .text_count = (uint32_t)count,
        .facts = facts,
        .fact_count = fact_count,
    };
    kept->cached.card = fc_span(to, fc_card_pack(&document->about, to));
    return kept;
}

/* -- keeping ----------------------------------------------------------------------------------- */

static struct kept **oldest(struct kept **set, uint32_t clock)
{
    struct kept **found = set;
    for (size_t k = 0; k < WAYS; k++) {
        if (!set[k])
            return &set[k];
        if (clock - set[k]->used > clock - (*found)->used)
            found = &set[k];
    }
    return found;
}

/* Goes round the sets and takes from each what was not looked at for longest. */
static void make_room(struct fc_hit_cache *cache)
{
    while (cache->bytes > FC_HIT_CACHE_BYTES_MAX) {
        struct kept **set = cache->places[cache->hand++ % SETS], **old = NULL;
        for (size_t k = 0; k < WAYS; k++)
            if (set[k] && (!old || cache->clock - set[k]->used > cache->clock - (*old)->used))
                old = &set[k];
        if (old)
            drop(cache, old);
    }
}

static void keep(struct fc_hit_cache *cache, struct kept *kept)
{
    if (kept->bytes > FC_CACHED_HIT_BYTES_MAX) {
        free(cache->large);
        cache->large = kept;
        return;
    }
    cache->bytes += kept->bytes;
    kept->used = ++cache->clock;
    size_t set = set_of(&kept->commitment);
    struct kept **place = oldest(cache->places[set], cache->clock);
    cache->labels[set][place - cache->places[set]] =
        (struct label){tag_of(&kept->commitment), (uint16_t)kept->bytes};
    drop(cache, place);
    make_room(cache); /* before it stands anywhere: it is not the one that goes */
    *place = kept;
}

enum fc_err fc_hit_cache_read(struct fc_hit_cache *cache, const struct fc_hash *commitment,
                              struct fc_span plain, const struct fc_cached_hit **cached)
{
    struct fc_document document;
    fc_buf_clear(&cache->texts);
    fc_buf_clear(&cache->words);
    enum fc_err err = fc_document_show_cached(&cache->names, plain, &document, take_text, cache);
    if (err == FC_E_NOMEM)
        return err;
    if (err != FC_OK)
        document = (struct fc_document){0};
    bool whole = !cache->texts.failed && !cache->words.failed;
    struct kept *kept = whole ? make(cache, commitment, &document) : NULL;
    fc_document_finish(&document);
    if (!kept)
        return FC_E_NOMEM;
    keep(cache, kept);
    *cached = &kept->cached;
    return FC_OK;
}
