/* Background call: runs one function on its own thread while the caller continues. */
#ifndef FC_NODE_OS_BACKGROUND_CALL_H
#define FC_NODE_OS_BACKGROUND_CALL_H

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>

struct fc_background_call { /* all zero: idle */
    void (*run)(void *ctx);
    void *ctx;
    pthread_t thread;
    bool out; /* started and not yet awaited */
    atomic_bool done;
};

/* The previous call must have been awaited. Runs synchronously if no thread can be created. */
void fc_background_call_send(struct fc_background_call *errand, void (*run)(void *ctx), void *ctx);
/* Whether await would return immediately. */
bool fc_background_call_is_back(const struct fc_background_call *errand);
void fc_background_call_await(struct fc_background_call *errand); /* does nothing if idle */

#endif
