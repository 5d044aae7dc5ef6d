#include "node/os/background_call.h"

#include <assert.h>

static void *run(void *arg)
{
    struct fc_background_call *errand = arg;
    errand->run(errand->ctx);
    atomic_store(&errand->done, true);
    return NULL;
}

void fc_background_call_send(struct fc_background_call *errand, void (*work)(void *ctx), void *ctx)
{
    assert(!errand->out);
    errand->run = work;
    errand->ctx = ctx;
    atomic_store(&errand->done, false);
    errand->out = pthread_create(&errand->thread, NULL, run, errand) == 0;
    if (!errand->out)
        run(errand);
}

bool fc_background_call_is_back(const struct fc_background_call *errand)
{
    return !errand->out || atomic_load(&errand->done);
}

void fc_background_call_await(struct fc_background_call *errand)
{
    if (errand->out)
        pthread_join(errand->thread, NULL);
    errand->out = false;
}
