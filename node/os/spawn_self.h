/* Starts this program as a child process, for the daemon's background work. */
#ifndef FC_NODE_OS_SPAWN_SELF_H
#define FC_NODE_OS_SPAWN_SELF_H

#include <sys/types.h>

/* `arguments` begins with the program's name and ends with NULL. The child runs at a low priority,
 * inherits no descriptors, and its output is discarded. Returns its id, or 0 on failure. */
pid_t fc_spawn_self(const char *const *arguments);

#endif
