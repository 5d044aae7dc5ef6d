#include "node/http/limits/response_cache.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

enum { PLACES = 16 * 1024 };

/* Each slot holds one response; a later one replaces it. */
struct answer {
    struct fc_hash question;
    uint64_t until_us;
    struct answer *younger;
    unsigned form;
    size_t len;
    uint8_t bytes[];
};

struct fc_response_cache {
    pthread_mutex_t mutex; /* guards the members below */
    struct answer *oldest, *youngest;
    size_t bytes;
    struct answer *places[PLACES];
    uint32_t asked[PLACES]; /* fingerprint of the slot's last miss */
};

enum fc_err fc_response_cache_create(struct fc_response_cache **answers)
{
    *answers = calloc(1, sizeof **answers);
    if (!*answers)
        return FC_E_NOMEM;
    pthread_mutex_init(&(*answers)->mutex, NULL); /* cannot fail */
    return FC_OK;
}

void fc_response_cache_destroy(struct fc_response_cache *answers)
{
    if (!answers)
        return;
    (void)fc_response_cache_expire(answers, UINT64_MAX);
    pthread_mutex_destroy(&answers->mutex);
    free(answers);
}

static size_t place_of(const struct fc_hash *question)
{
    return fc_get_be32(question->b) % PLACES;
}

static void drop_oldest(struct fc_response_cache *answers)
{
    struct answer *oldest = answers->oldest;
    struct answer **place = &answers->places[place_of(&oldest->question)];
    if (*place == oldest)
        *place = NULL;
    answers->oldest = oldest->younger;
    if (!answers->oldest)
        answers->youngest = NULL;
    answers->bytes -= sizeof *oldest + oldest->len;
    free(oldest);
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
    struct answer *answer = malloc(sizeof *answer + bytes.len);
    if (!answer)
        return;
    *answer = (struct answer){.question = *question,
                              .until_us = now_us + FC_ANSWER_KEPT_US,
                              .form = form,
                              .len = bytes.len};
    memcpy(answer->bytes, bytes.data, bytes.len);
    pthread_mutex_lock(&answers->mutex);
    answers->bytes += sizeof *answer + answer->len;
    while (answers->oldest && answers->bytes > FC_RESPONSE_CACHE_BYTES_MAX)
        drop_oldest(answers);
    *(answers->youngest ? &answers->youngest->younger : &answers->oldest) = answer;
    answers->youngest = answers->places[place_of(question)] = answer;
    pthread_mutex_unlock(&answers->mutex);
}

bool fc_response_cache_find(struct fc_response_cache *answers, const struct fc_hash *question,
                            uint64_t now_us, struct fc_buf *bytes, unsigned *form)
{
    pthread_mutex_lock(&answers->mutex);
    const struct answer *answer = answers->places[place_of(question)];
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
    while (answers->oldest && answers->oldest->until_us <= now_us)
        drop_oldest(answers);
    size_t bytes = answers->bytes;
    pthread_mutex_unlock(&answers->mutex);
    return bytes;
}
