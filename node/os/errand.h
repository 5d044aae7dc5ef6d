/* A call that a thread of its own makes while its caller goes on. */
#ifndef FC_NODE_OS_ERRAND_H
#define FC_NODE_OS_ERRAND_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct fc_errand { /* all zero: nobody is out */
    void (*run)(void *ctx);
    void *ctx;
    pthread_t thread;
    bool out; /* until it is awaited */
    atomic_bool done;
};

/* The last one was awaited. Where no thread is to be had the call is made here and now. */
void fc_errand_send(struct fc_errand *errand, void (*run)(void *ctx), void *ctx);
/* Whether awaiting it would take no time. */
bool fc_errand_is_back(const struct fc_errand *errand);
void fc_errand_await(struct fc_errand *errand); /* nobody needs to be out */

#endif
