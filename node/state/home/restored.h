/* Restore marker: HOME/restored exists from a restore until the node has caught up or its operator
 * says so. Meanwhile the store may hold entries that were deleted or taken down after the backup,
 * so the node is not ready and serves no entries, neither over HTTP nor to peers. */
#ifndef FC_NODE_STATE_HOME_RESTORED_H
#define FC_NODE_STATE_HOME_RESTORED_H

#include "node/state/home/home.h"

#define FC_RESTORED_TEXT "restored from a backup and not caught up yet"
#define FC_RESTORED_REMEDY                                                                         \
    "it serves no entries until it is in sync with its peers. On a new machine, repeat fedcat "    \
    "restore --recovery KEY until it finishes. Only if no other node has newer data, run fedcat "  \
    "restore --caught-up"

/* Set in the environment of a node that `restore` or `takeover` runs, before it has feed keys. */
#define FC_RESTORED_VARIABLE "FEDCAT_CATCHING_UP"

/* These three are durable when they return. FC_E_IO, FC_E_FULL, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_restored_mark(const struct fc_home *home);
/* The node has caught up with a peer. */
FC_MUST_USE enum fc_err fc_restored_clear(const struct fc_home *home);
/* The operator says that no peer has newer data. HOME/caught-up records that until the node next
 * catches up with one, so that it is ready meanwhile although its peers are gone. */
FC_MUST_USE enum fc_err fc_restored_accept(const struct fc_home *home);
bool fc_restored_accepted(const struct fc_home *home);
/* Also true if memory runs out. Only a stopped node is marked, so a running one that sees false
 * need not ask again. */
bool fc_restored_pending(const struct fc_home *home);
/* Whether a restore that also recovers the keys was begun and not finished. */
#define FC_RESTORING_FILE "restoring"
#define FC_RESTORING_KEYS " guided"
bool fc_restoring_keys(const struct fc_home *home);
/* When the node was marked; UINT64_MAX if that cannot be read. */
uint64_t fc_restored_time_ms(const struct fc_home *home);

#endif
