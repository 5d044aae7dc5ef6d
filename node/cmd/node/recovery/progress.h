/* Restore progress: HOME/restoring names the backup of an unfinished restore, so that a repeated
 * command continues only that one. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_PROGRESS_H
#define FC_NODE_CMD_NODE_RECOVERY_PROGRESS_H

#include "node/state/home/home.h"
#include "store/util/crypto.h"

/* Identifies a backup by the contents of its database. FC_E_MISSING and other file errors. */
FC_MUST_USE enum fc_err fc_restoring_identify(const char *backup, struct fc_hash *id);
/* A guided restore is unfinished until fc_restoring_end; any other, until the node has caught up.
 * File errors. */
FC_MUST_USE enum fc_err fc_restoring_begin(const struct fc_home *home, const struct fc_hash *id,
                                           bool guided);
bool fc_restoring_is_unfinished(const struct fc_home *home, const struct fc_hash *id);
FC_MUST_USE enum fc_err fc_restoring_end(const struct fc_home *home);

#endif
