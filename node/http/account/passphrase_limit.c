#include "node/http/account/passphrase_limit.h"

#include <pthread.h>

#include "store/util/limits.h"

static const uint64_t second_us = 1000000, period_us = FC_GUESS_PERIOD_S * 1000000ULL;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards `slots` */
/* Only governor keys in keys/ are tried, so there are enough slots. */
static struct slot {
    struct fc_key key;
    uint64_t clear_us; /* when its wrong guesses have all expired */
} slots[FC_GOVERNORS_MAX];

static struct slot *slot_of(const struct fc_key *key)
{
    struct slot *oldest = slots;
    for (struct slot *slot = slots; slot < slots + FC_GOVERNORS_MAX; slot++) {
        if (fc_key_eq(&slot->key, key))
            return slot;
        oldest = slot->clear_us < oldest->clear_us ? slot : oldest;
    }
    *oldest = (struct slot){.key = *key};
    return oldest;
}

uint64_t fc_guesses_take(const struct fc_key *key, uint64_t now_us)
{
    pthread_mutex_lock(&lock);
    struct slot *slot = slot_of(key);
    uint64_t clear_us = (slot->clear_us > now_us ? slot->clear_us : now_us) + period_us;
    uint64_t latest_us = now_us + FC_GUESSES_MAX * period_us;
    if (clear_us <= latest_us)
        slot->clear_us = clear_us;
    pthread_mutex_unlock(&lock);
    return clear_us <= latest_us ? 0 : (clear_us - latest_us + second_us - 1) / second_us;
}

void fc_guesses_refund(const struct fc_key *key)
{
    pthread_mutex_lock(&lock);
    struct slot *slot = slot_of(key);
    slot->clear_us -= slot->clear_us < period_us ? slot->clear_us : period_us;
    pthread_mutex_unlock(&lock);
}
