/* The daemon's budget of file descriptors. */
#ifndef FC_NODE_DAEMON_LOOP_DESCRIPTORS_H
#define FC_NODE_DAEMON_LOOP_DESCRIPTORS_H

#include <stdint.h>

enum { FC_DESCRIPTORS_ADVISED = 8192 }; /* enough for FC_LINKS_MAX links and their handshakes */

/* Raises the soft limit on open files as far as the hard limit allows, and returns it. */
uint64_t fc_descriptors_raise(void);
/* How many links fit under such a limit, up to FC_LINKS_MAX. */
uint32_t fc_descriptors_links(uint64_t limit);

#endif
