#include "node/http/limits/response_cache.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

enum { PLACES = 16 * 1024 };

/* Keyed by its slot, so a later response in that slot replaces it. */
struct answer {
    struct fc_hash question;
    uint64_t until_us;
    unsigned form;
    size_t len;
    uint8_t bytes[];
};

struct fc_response_cache {
    pthread_mutex_t mutex; /* guards the members below */
    struct fc_cache cache;
    uint32_t asked[PLACES]; /* fingerprint of the slot's last miss */
};

enum fc_err fc_response_cache_create(struct fc_cache_budget *budget,
                                     struct fc_response_cache **answers)
{
    static const struct fc_cache_kind kind = {.bytes_max = FC_RESPONSE_CACHE_BYTES_MAX,
                                              .sets = PLACES / 4};
    *answers = calloc(1, sizeof **answers);
    if (!*answers)
        return FC_E_NOMEM;
    pthread_mutex_init(&(*answers)->mutex, NULL); /* cannot fail */
    fc_cache_init(&(*answers)->cache, &kind, budget);
    return FC_OK;
}

void fc_response_cache_destroy(struct fc_response_cache *answers)
{
    if (!answers)
        return;
    fc_cache_finish(&answers->cache);
    pthread_mutex_destroy(&answers->mutex);
    free(answers);
}

static size_t place_of(const struct fc_hash *question)
{
    return fc_get_be32(question->b) % PLACES;
}

bool fc_response_cache_asked(struct fc_response_cache *answers, const struct fc_hash *question)
{
    uint32_t *asked = &answers->asked[place_of(question)];
    uint32_t mark = fc_get_be32(question->b + 4) | 1;
    pthread_mutex_lock(&answers->mutex);
    bool was = *asked == mark;
    *asked = mark;
    pthread_mutex_unlock(&answers->mutex);
    return was;
}

void fc_response_cache_keep(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_span bytes, unsigned form)
{
    if (bytes.len == 0 || bytes.len > FC_ANSWER_BYTES_MAX)
        return;
    size_t place = place_of(question);
    pthread_mutex_lock(&answers->mutex);
    struct answer *answer =
        fc_cache_add(&answers->cache, fc_span(&place, sizeof place), sizeof *answer + bytes.len, 0);
    if (answer) {
        *answer = (struct answer){*question, now_us + FC_ANSWER_KEPT_US, form, bytes.len};
        memcpy(answer->bytes, bytes.data, bytes.len);
    }
    pthread_mutex_unlock(&answers->mutex);
}

bool fc_response_cache_find(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *form)
{
    size_t place = place_of(question);
    pthread_mutex_lock(&answers->mutex);
    const struct answer *answer = fc_cache_find(&answers->cache, fc_span(&place, sizeof place));
    bool found = answer && now_us < answer->until_us && fc_hash_eq(&answer->question, question);
    if (found) {
        fc_buf_append(bytes, answer->bytes, answer->len);
        *form = answer->form;
    }
    pthread_mutex_unlock(&answers->mutex);
    return found && !bytes->failed;
}

size_t fc_response_cache_expire(struct fc_response_cache *answers, uint64_t now_us)
{
    pthread_mutex_lock(&answers->mutex);
    const struct answer *oldest;
    while ((oldest = fc_cache_oldest(&answers->cache)) && oldest->until_us <= now_us)
        fc_cache_remove_oldest(&answers->cache);
    size_t bytes = answers->cache.claim.bytes;
    pthread_mutex_unlock(&answers->mutex);
    return bytes;
}
