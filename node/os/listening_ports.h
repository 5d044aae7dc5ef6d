/* The TCP ports on which this process listens, whichever library has opened them. */
#ifndef FC_NODE_OS_LISTENING_PORTS_H
#define FC_NODE_OS_LISTENING_PORTS_H

#include "store/util/bytes.h"

/* Appends the port of every listening socket, as two bytes in network order. Fails if /proc/self/fd
 * cannot be listed. */
enum fc_err fc_listening_ports(struct fc_buf *out);

#endif
