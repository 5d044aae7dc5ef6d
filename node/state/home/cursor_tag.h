/* Draws the tag by which cursors from before a rollback are recognised
 * (store/core/replica/arrival_tags.h). */
#ifndef FC_NODE_STATE_HOME_CURSOR_TAG_H
#define FC_NODE_STATE_HOME_CURSOR_TAG_H

#include "store/core/replica/replica.h"

/* Draws a new tag for further arrivals. Call it on the writer's thread whenever the store may have
 * gone back in time, before anything more is stored: after opening it, and after a jump of the
 * clock, which is how a snapshot of the memory shows. It needs no transaction, writes nothing, and
 * invalidates no cursor. Returns FC_E_IO if the system gives no entropy. */
enum fc_err fc_cursor_tag_draw(struct fc_replica *replica);

#endif
