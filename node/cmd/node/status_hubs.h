/* The named hubs in `status` and `peers`. */
#ifndef FC_NODE_CMD_NODE_STATUS_HUBS_H
#define FC_NODE_CMD_NODE_STATUS_HUBS_H

#include "node/control/cli/client.h"

struct fc_status_hubs {
    struct fc_status_hub {
        char name[260];
        struct fc_key key;
        enum fc_named_hub_state state;
        bool revoked; /* which is why the name stands for no node */
    } list[2 * FC_VIEW_NAMED_MAX];
    uint32_t count;
};
/* Asks the node for its named hubs. There are none if it is stopped or an older release. */
void fc_status_hubs_fetch(struct fc_client *client, struct fc_status_hubs *hubs);
void fc_status_hubs_print(const struct fc_status_hubs *hubs);
/* Adds the member "hubs" to an open object. */
void fc_status_hubs_json(struct fc_json *json, const struct fc_status_hubs *hubs);
bool fc_status_hubs_has(const struct fc_status_hubs *hubs, const struct fc_key *key);

#endif
