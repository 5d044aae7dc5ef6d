/* A leaky bucket per key, stored as the time at which it will be empty. Each guess moves that time
 * one period ahead, and is refused if it would then be more than FC_GUESSES_MAX periods away. */
#include "node/http/account/passphrase_limit.h"

#include <pthread.h>

#include "store/util/limits.h"

static constexpr uint64_t second_us = 1000000;
static constexpr uint64_t period_us = FC_GUESS_PERIOD_S * 1000000ULL;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* guards `slots` */

/* Only governor keys in keys/ are tried, so there are enough slots. */
static struct slot {
    struct fc_key key;
    uint64_t empty_at_us; /* when its wrong guesses have all expired */
} slots[FC_GOVERNORS_MAX];

/* Returns the key's slot. A new key takes over the one that empties first. */
static struct slot *find_or_claim_slot(const struct fc_key *key)
{
    struct slot *oldest = slots;
    for (struct slot *slot = slots; slot < slots + FC_GOVERNORS_MAX; slot++) {
        if (fc_key_eq(&slot->key, key))
            return slot;
        if (slot->empty_at_us < oldest->empty_at_us)
            oldest = slot;
    }
    *oldest = (struct slot){.key = *key};
    return oldest;
}

uint64_t fc_passphrase_limit_take(const struct fc_key *key, uint64_t now_us)
{
    pthread_mutex_lock(&lock);
    struct slot *slot = find_or_claim_slot(key);
    uint64_t empty_at_us = (slot->empty_at_us > now_us ? slot->empty_at_us : now_us) + period_us;
    uint64_t limit_us = now_us + FC_GUESSES_MAX * period_us;
    if (empty_at_us <= limit_us)
        slot->empty_at_us = empty_at_us;
    pthread_mutex_unlock(&lock);
    if (empty_at_us <= limit_us)
        return 0;
    return (empty_at_us - limit_us + second_us - 1) / second_us; /* rounded up */
}

void fc_passphrase_limit_refund(const struct fc_key *key)
{
    pthread_mutex_lock(&lock);
    struct slot *slot = find_or_claim_slot(key);
    slot->empty_at_us = slot->empty_at_us > period_us ? slot->empty_at_us - period_us : 0;
    pthread_mutex_unlock(&lock);
}
