#include "store/util/thread.h"

#include <signal.h>
#include <stdlib.h>

enum { STACK_BYTES = 8 * 1024 * 1024 }; /* the parsers' limits on nesting assume it */

struct start {
    const char *name;
    enum fc_thread_role role;
    void *(*run)(void *arg);
    void *arg;
};

static _Thread_local enum fc_thread_role own_role;

void fc_thread_become(const char *name, enum fc_thread_role role)
{
    own_role = role;
    (void)pthread_setname_np(pthread_self(), name);
}

enum fc_thread_role fc_thread_role(void)
{
    return own_role;
}

static void *begin(void *arg)
{
    const struct start start = *(struct start *)arg;
    free(arg);
    fc_thread_become(start.name, start.role);
    return start.run(start.arg);
}

/* A new thread inherits the mask. */
static void block_signals(sigset_t *before)
{
    static const int own[] = {SIGABRT, SIGBUS, SIGFPE,  SIGILL, SIGPIPE,
                              SIGSEGV, SIGSYS, SIGTRAP, SIGXFSZ};
    sigset_t blocked;
    sigfillset(&blocked);
    for (size_t i = 0; i < sizeof own / sizeof own[0]; i++)
        sigdelset(&blocked, own[i]);
    pthread_sigmask(SIG_BLOCK, &blocked, before);
}

bool fc_thread_start(struct fc_thread *thread, const char *name, enum fc_thread_role role,
                     void *(*run)(void *arg), void *arg)
{
    struct start *start = malloc(sizeof *start);
    pthread_attr_t attributes;
    pthread_t id;
    sigset_t mask;
    if (!start || pthread_attr_init(&attributes) != 0) {
        free(start);
        return false;
    }
    *start = (struct start){name, role, run, arg};
    (void)pthread_attr_setstacksize(&attributes, STACK_BYTES);
    block_signals(&mask);
    const bool started = pthread_create(&id, &attributes, begin, start) == 0;
    pthread_sigmask(SIG_SETMASK, &mask, NULL);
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
        pthread_join(thread->id, NULL);
    thread->started = false;
}
