/* The facts in a node's status on which commands base their decisions. */
#ifndef FC_NODE_CONTROL_CLI_CLIENT_STATUS_H
#define FC_NODE_CONTROL_CLI_CLIENT_STATUS_H

#include "node/control/cli/answer.h"
#include "node/control/rpc/health.h"

/* Unless they have a comment, the members are those of struct fc_node_status and its parts. */
struct fc_client_status {
    struct fc_hash federation, operator_id;
    struct fc_key node_key;
    char charter_name[FC_TEXT_BYTES_MAX + 1];
    enum fc_membership membership;
    bool running, disputed, restored, expects_peers, index_ready;
    bool is_refused;   /* see fc_node_is_refused */
    bool doubts_clock; /* its peers contradict it */
    uint64_t started_ms, now_ms, newest_ms;
    uint64_t feeds, entries, indexed, missing, arrivals, used_bytes, bytes_in;
    uint64_t peers_open, in_sync_with, loading;
    struct fc_core_audit audit; /* only `count`, `peer` and `ahead` */
};

enum fc_err fc_client_status(struct fc_client *client, struct fc_client_status *out);

/* The same from an answer to STATUS. */
struct fc_client_status fc_client_status_read(const struct fc_json_value *answer);

/* Whether an item of the answer to PEERS has an open session. */
bool fc_client_peer_is_open(const struct fc_json_value *peer);

#endif
