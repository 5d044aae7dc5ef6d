/* Reads the items of the list that fc_client_history returns. */
#ifndef FC_NODE_CONTROL_CLI_HISTORY_ITEM_H
#define FC_NODE_CONTROL_CLI_HISTORY_ITEM_H

#include "node/control/cli/client.h"

/* One version of a feed. Its members point into the response. */
struct fc_history_item {
    struct fc_record record;
    struct fc_head head;
    struct fc_span ops; /* empty if the node got the head by catching up */
};

/* Reads the next item. Fails if the response or the head is malformed. */
enum fc_err fc_history_item_read(struct fc_unpack *in, struct fc_history_item *item);

#endif
