#include "store/search/thesaurus/slot.h"

#include <pthread.h>
#include <stdlib.h>

#include "store/core/replica/state.h"

struct fc_thesaurus_slot {
    pthread_mutex_t mutex; /* guards the members below */
    pthread_cond_t released;
    struct fc_thesaurus *thesaurus;
    unsigned users;          /* searches that have acquired `thesaurus` */
    unsigned previous_users; /* during a swap, those that still have the previous one */
    /* The lazy loader, until it has run. It is used without the mutex, by a single thread. */
    struct fc_thesaurus *(*load)(void *ctx);
    void *ctx;
};

enum fc_err fc_thesaurus_slot_create(struct fc_replica *replica, struct fc_thesaurus_slot **slot)
{
    *slot = malloc(sizeof **slot);
    if (!*slot)
        return FC_E_NOMEM;
    **slot = (struct fc_thesaurus_slot){.mutex = PTHREAD_MUTEX_INITIALIZER,
                                        .released = PTHREAD_COND_INITIALIZER};
    replica->thesaurus = *slot;
    return FC_OK;
}

void fc_thesaurus_slot_destroy(struct fc_thesaurus_slot *slot)
{
    if (!slot)
        return;
    fc_thesaurus_destroy(slot->thesaurus);
    pthread_cond_destroy(&slot->released);
    pthread_mutex_destroy(&slot->mutex);
    free(slot);
}

struct fc_thesaurus *fc_thesaurus_slot_swap(struct fc_thesaurus_slot *slot,
                                            struct fc_thesaurus *thesaurus)
{
    pthread_mutex_lock(&slot->mutex);
    struct fc_thesaurus *previous = slot->thesaurus;
    slot->thesaurus = thesaurus;
    slot->previous_users = slot->users;
    slot->users = 0;
    while (slot->previous_users > 0)
        pthread_cond_wait(&slot->released, &slot->mutex);
    pthread_mutex_unlock(&slot->mutex);
    return previous;
}

void fc_thesaurus_slot_defer(struct fc_thesaurus_slot *slot,
                             struct fc_thesaurus *(*load)(void *ctx), void *ctx)
{
    slot->load = load;
    slot->ctx = ctx;
}

const struct fc_thesaurus *fc_thesaurus_slot_acquire(struct fc_thesaurus_slot *slot)
{
    if (!slot)
        return nullptr;
    if (slot->load) {
        slot->thesaurus = slot->load(slot->ctx);
        slot->load = nullptr;
    }
    pthread_mutex_lock(&slot->mutex);
    const struct fc_thesaurus *thesaurus = slot->thesaurus;
    if (thesaurus)
        slot->users++;
    pthread_mutex_unlock(&slot->mutex);
    return thesaurus;
}

void fc_thesaurus_slot_release(struct fc_thesaurus_slot *slot, const struct fc_thesaurus *thesaurus)
{
    if (!thesaurus)
        return;
    pthread_mutex_lock(&slot->mutex);
    if (thesaurus == slot->thesaurus)
        slot->users--;
    else if (--slot->previous_users == 0)
        pthread_cond_signal(&slot->released);
    pthread_mutex_unlock(&slot->mutex);
}
