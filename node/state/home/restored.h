/* Restore marker: HOME/restored exists from a restore until the node has caught up or its operator
 * says so. Meanwhile the store may hold entries that were deleted or taken down after the backup,
 * so the node is not ready and serves no entries, neither over HTTP nor to peers. */
#ifndef FC_NODE_STATE_HOME_RESTORED_H
#define FC_NODE_STATE_HOME_RESTORED_H

#include "node/state/home/home.h"

#define FC_RESTORED_TEXT "restored from a backup and not caught up yet"
#define FC_RESTORED_REMEDY                                                                         \
    "it serves no entries until it is in sync with its peers. If that does not happen, run "       \
    "fedcat "                                                                                      \
    "repair"

/* Set in the environment of a node that `restore` or `takeover` runs, before it has feed keys. */
#define FC_RESTORED_VARIABLE "FEDCAT_CATCHING_UP"

/* Marks the node as restored. This and the next two functions are durable when they return, and
 * fail with FC_E_IO, FC_E_FULL or FC_E_NOMEM. */
enum fc_err fc_restored_mark(const struct fc_home *home);

/* Removes HOME/restored and HOME/caught-up, once the node has caught up with a peer. */
enum fc_err fc_restored_clear(const struct fc_home *home);

/* Records the operator's statement that no peer has newer data, by replacing HOME/restored with
 * HOME/caught-up. While that file exists, the node counts as ready even though it reaches no
 * peer. */
enum fc_err fc_restored_accept(const struct fc_home *home);

/* Whether HOME/caught-up exists. */
bool fc_restored_accepted(const struct fc_home *home);

/* Whether HOME/restored exists; also true if memory runs out. Only a stopped node is marked, so a
 * running one that sees false need not ask again. */
bool fc_restored_pending(const struct fc_home *home);

/* This file exists while a restore is under way. Its line ends with FC_RESTORING_KEYS if the
 * restore also recovers the keys. */
#define FC_RESTORING_FILE "restoring"
#define FC_RESTORING_KEYS " guided"

/* Whether a restore that also recovers the keys was begun and not finished. */
bool fc_restoring_keys(const struct fc_home *home);

/* When the node was marked; UINT64_MAX if that cannot be read. */
uint64_t fc_restored_time_ms(const struct fc_home *home);

#endif
