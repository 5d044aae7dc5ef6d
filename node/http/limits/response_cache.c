#include "node/http/limits/response_cache.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

enum { SLOTS = 16 * 1024 };

/* The first four bytes of a key select one of SLOTS slots. The underlying cache is keyed by that
 * slot number, so a response replaces any earlier one in its slot, and a look-up must compare the
 * full `key`. */
struct cached_response {
    struct fc_hash key;
    uint64_t expires_us;
    unsigned tag;
    size_t len;
    uint8_t bytes[];
};

struct fc_response_cache {
    pthread_mutex_t mutex; /* guards the members below */
    struct fc_cache cache;
    uint32_t last_miss[SLOTS]; /* for each slot, 32 more bits of the key that last missed */
};

enum fc_err fc_response_cache_create(struct fc_cache_budget *budget,
                                     struct fc_response_cache **responses)
{
    /* Each set of the cache holds four entries. */
    static const struct fc_cache_kind kind = {.bytes_max = FC_RESPONSE_CACHE_BYTES_MAX,
                                              .sets = SLOTS / 4};
    *responses = calloc(1, sizeof **responses);
    if (!*responses)
        return FC_E_NOMEM;
    pthread_mutex_init(&(*responses)->mutex, nullptr); /* cannot fail */
    fc_cache_init(&(*responses)->cache, &kind, budget);
    return FC_OK;
}

void fc_response_cache_destroy(struct fc_response_cache *responses)
{
    if (!responses)
        return;
    fc_cache_finish(&responses->cache);
    pthread_mutex_destroy(&responses->mutex);
    free(responses);
}

static size_t slot_of(const struct fc_hash *key)
{
    return fc_get_be32(key->b) % SLOTS;
}

bool fc_response_cache_record_miss(struct fc_response_cache *responses, const struct fc_hash *key)
{
    uint32_t *last_miss = &responses->last_miss[slot_of(key)];
    uint32_t fingerprint = fc_get_be32(key->b + 4) | 1; /* never 0, which marks an unused slot */
    pthread_mutex_lock(&responses->mutex);
    bool is_repeated = *last_miss == fingerprint;
    *last_miss = fingerprint;
    pthread_mutex_unlock(&responses->mutex);
    return is_repeated;
}

void fc_response_cache_store(struct fc_response_cache *responses, const struct fc_hash *key,
                             uint64_t now_us, struct fc_span bytes, unsigned tag)
{
    if (bytes.len == 0 || bytes.len > FC_ANSWER_BYTES_MAX)
        return;
    size_t slot = slot_of(key);
    pthread_mutex_lock(&responses->mutex);
    struct cached_response *response = fc_cache_add(&responses->cache, fc_span(&slot, sizeof slot),
                                                    sizeof *response + bytes.len, 0);
    if (response) {
        *response = (struct cached_response){*key, now_us + FC_ANSWER_KEPT_US, tag, bytes.len};
        memcpy(response->bytes, bytes.data, bytes.len);
    }
    pthread_mutex_unlock(&responses->mutex);
}

bool fc_response_cache_find(struct fc_response_cache *responses, const struct fc_hash *key,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *tag)
{
    size_t slot = slot_of(key);
    pthread_mutex_lock(&responses->mutex);
    const struct cached_response *response =
        fc_cache_find(&responses->cache, fc_span(&slot, sizeof slot));
    bool found = response && now_us < response->expires_us && fc_hash_eq(&response->key, key);
    if (found) {
        fc_buf_append(bytes, response->bytes, response->len);
        *tag = response->tag;
    }
    pthread_mutex_unlock(&responses->mutex);
    return found && !bytes->failed;
}

size_t fc_response_cache_expire(struct fc_response_cache *responses, uint64_t now_us)
{
    pthread_mutex_lock(&responses->mutex);
    const struct cached_response *oldest = fc_cache_oldest(&responses->cache);
    while (oldest && oldest->expires_us <= now_us) {
        fc_cache_remove_oldest(&responses->cache);
        oldest = fc_cache_oldest(&responses->cache);
    }
    size_t bytes = responses->cache.claim.bytes;
    pthread_mutex_unlock(&responses->mutex);
    return bytes;
}
