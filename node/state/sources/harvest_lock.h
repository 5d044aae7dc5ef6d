/* Whether a source is being harvested right now. The harvest marks the source's lock file, and the
 * kernel removes the mark when the process ends, however it ends. */
#ifndef FC_NODE_STATE_SOURCES_HARVEST_LOCK_H
#define FC_NODE_STATE_SOURCES_HARVEST_LOCK_H

#include <stdbool.h>

/* Marks a lock file, which is open for writing, until it is closed. */
void fc_source_reading_mark(int fd);
/* Takes no lock, so it never keeps a harvest from starting. */
bool fc_source_reading_is_marked(const char *path);

#endif
