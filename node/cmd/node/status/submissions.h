/* What `fedcat status` shows of a home that sends its versions to hubs with `submit --to`. */
#ifndef FC_NODE_CMD_NODE_STATUS_SUBMISSIONS_H
#define FC_NODE_CMD_NODE_STATUS_SUBMISSIONS_H

#include "node/control/cli/client.h"

/* Prints nothing for any other home. */
void fc_status_submissions_print(const struct fc_home *home, struct fc_client *client);

#endif
