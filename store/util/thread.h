/* The one way to start a thread. docs/develop/architecture.md lists the threads and their roles. */
#ifndef FC_STORE_UTIL_THREAD_H
#define FC_STORE_UTIL_THREAD_H

#include <pthread.h>

/* A thread's role determines which data it may use; the comments below list that data. The main
 * thread has the role FC_THREAD_LOOP. */
enum fc_thread_role {
    FC_THREAD_LOOP,     /* everything; it is the only writer */
    FC_THREAD_READER,   /* its own snapshot, and configuration that does not change */
    FC_THREAD_COMPUTE,  /* its job's input and output */
    FC_THREAD_BLOCKING, /* its request and response */
    FC_THREAD_STORAGE,  /* file descriptors and commit numbers */
    FC_THREAD_MONITOR,  /* its queue, under one mutex */
};

struct fc_thread { /* all zero means no thread */
    pthread_t id;
    bool started; /* and not joined yet */
};

/* Starts a thread that calls `run(arg)`, and returns false if the system cannot create it. `name`
 * is a literal of at most 15 bytes. If `thread` is NULL, the thread is detached. It gets 8 MiB of
 * stack, and receives only the signals that it causes itself. */
bool fc_thread_start(struct fc_thread *thread, const char *name, enum fc_thread_role role,
                     void *(*run)(void *arg), void *arg);
void fc_thread_join(struct fc_thread *thread); /* does nothing unless it was started */

/* Changes the name and role of the calling thread, for threads that run calls of several kinds. */
void fc_thread_set_role(const char *name, enum fc_thread_role role);
enum fc_thread_role fc_thread_role(void);

#endif
