/* When and where the node was last backed up, kept in HOME/last-backup.json. */
#ifndef FC_NODE_STATE_CONDITIONS_LAST_BACKUP_H
#define FC_NODE_STATE_CONDITIONS_LAST_BACKUP_H

#include "node/state/home/home.h"

/* Records a backup. Returns the errors of fc_state_file_save. */
enum fc_err fc_last_backup_write(const struct fc_home *home, const char *directory,
                                 uint64_t time_ms);

/* Returns the time of the last backup, or 0 if there has been none. */
uint64_t fc_last_backup_ms(const struct fc_home *home);

#endif
