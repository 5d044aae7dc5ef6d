#include "store/util/thread.h"

#include <signal.h>
#include <stdlib.h>

enum { STACK_BYTES = 8 * 1024 * 1024 }; /* the parsers' limits on nesting assume it */

struct start_args {
    const char *name;
    enum fc_thread_role role;
    void *(*run)(void *arg);
    void *arg;
};

static thread_local enum fc_thread_role current_role;

void fc_thread_set_role(const char *name, enum fc_thread_role role)
{
    current_role = role;
    (void)pthread_setname_np(pthread_self(), name);
}

enum fc_thread_role fc_thread_role(void)
{
    return current_role;
}

static void *thread_main(void *arg)
{
    const struct start_args start = *(struct start_args *)arg;
    free(arg);
    fc_thread_set_role(start.name, start.role);
    return start.run(start.arg);
}

/* Blocks all asynchronous signals in the calling thread, so that a new thread inherits that
 * mask. */
static void block_signals(sigset_t *old_mask)
{
    static const int synchronous[] = {SIGABRT, SIGBUS, SIGFPE,  SIGILL, SIGPIPE,
                                      SIGSEGV, SIGSYS, SIGTRAP, SIGXFSZ};
    sigset_t blocked;
    sigfillset(&blocked);
    for (size_t i = 0; i < sizeof synchronous / sizeof synchronous[0]; i++)
        sigdelset(&blocked, synchronous[i]);
    pthread_sigmask(SIG_BLOCK, &blocked, old_mask);
}

bool fc_thread_start(struct fc_thread *thread, const char *name, enum fc_thread_role role,
                     void *(*run)(void *arg), void *arg)
{
    struct start_args *start = malloc(sizeof *start);
    pthread_attr_t attributes;
    pthread_t id;
    sigset_t old_mask;
    if (!start || pthread_attr_init(&attributes) != 0) {
        free(start);
        return false;
    }

    *start = (struct start_args){name, role, run, arg};
    (void)pthread_attr_setstacksize(&attributes, STACK_BYTES);
    block_signals(&old_mask);
    const bool started = pthread_create(&id, &attributes, thread_main, start) == 0;
    pthread_sigmask(SIG_SETMASK, &old_mask, nullptr);
    pthread_attr_destroy(&attributes);

    if (!started)
        free(start);
    else if (thread)
        *thread = (struct fc_thread){id, true};
    else
        pthread_detach(id);
    return started;
}

void fc_thread_join(struct fc_thread *thread)
{
    if (thread->started)
        pthread_join(thread->id, nullptr);
    thread->started = false;
}
