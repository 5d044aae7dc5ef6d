/* Removes a temporary folder when this process ends, even if it is killed: a child process waits
 * for a pipe to close. */
#ifndef FC_NODE_INGEST_HARVEST_FOLDER_GUARD_H
#define FC_NODE_INGEST_HARVEST_FOLDER_GUARD_H

#include "store/util/err.h"
#include <sys/types.h>

struct fc_folder_guard { /* all zero: not started */
    pid_t child;
    int pipe;
};

/* Forks the process that will remove `folder`, or returns FC_E_IO. */
enum fc_err fc_folder_guard_start(struct fc_folder_guard *guard, const char *folder);

/* Returns once the folder has been removed. */
void fc_folder_guard_finish(struct fc_folder_guard *guard);

#endif
