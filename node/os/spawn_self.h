/* Starts this program as a child process, for the daemon's background work. */
#ifndef FC_NODE_OS_SPAWN_SELF_H
#define FC_NODE_OS_SPAWN_SELF_H

#include <sys/types.h>

#include "store/util/bytes.h"

/* `arguments` begins with the program's name and ends with NULL. The child runs at a low priority,
 * inherits no descriptors, and its output is discarded. Returns its id, or 0 on failure. */
pid_t fc_spawn_self(const char *const *arguments);

/* The arguments and results of running this program as a child and capturing its output. */
struct fc_self_run {
    const char *const *arguments; /* as for fc_spawn_self */
    struct fc_span input;         /* at most PIPE_BUF bytes; it only ever passes through a pipe */
    uint64_t timeout_ms;
    size_t bytes_max;        /* of each of the two outputs */
    bool (*stop)(void *ctx); /* polled; returning true kills the child */
    void *ctx;
    struct fc_buf output, errors; /* results; the caller finishes them */
    int status;                   /* result: the exit status */
};

/* Runs the child to its end, at normal priority. Returns FC_E_AGAIN if it was killed because of the
 * timeout or `stop`, FC_E_IO if it could not be started or crashed, FC_E_ARG if the input is too
 * long, FC_E_BOUND if an output is, or FC_E_NOMEM. */
enum fc_err fc_spawn_self_and_wait(struct fc_self_run *run);

#endif
