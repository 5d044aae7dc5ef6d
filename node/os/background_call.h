/* A call that a thread of its own makes while its caller goes on. */
#ifndef FC_NODE_OS_BACKGROUND_CALL_H
#define FC_NODE_OS_BACKGROUND_CALL_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct fc_background_call { /* all zero: nobody is out */
    void (*run)(void *ctx);
    void *ctx;
    pthread_t thread;
    bool out; /* until it is awaited */
    atomic_bool done;
};

/* The last one was awaited. Where no thread is to be had the call is made here and now. */
void fc_background_call_send(struct fc_background_call *errand, void (*run)(void *ctx), void *ctx);
/* Whether awaiting it would take no time. */
bool fc_background_call_is_back(const struct fc_background_call *errand);
void fc_background_call_await(struct fc_background_call *errand); /* nobody needs to be out */

#endif
