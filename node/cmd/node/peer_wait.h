/* Waits for the running node's peers to connect, disconnect or catch up. The functions return
 * FC_E_AGAIN on a timeout, or the client's error. */
#ifndef FC_NODE_CMD_NODE_PEER_WAIT_H
#define FC_NODE_CMD_NODE_PEER_WAIT_H

#include "node/control/cli/client.h"

struct fc_peer_wait {
    struct fc_client *client;
    struct fc_hash except; /* this participant's nodes do not count as peers */
    uint64_t timeout_ms;
};

/* If `connected` is true, waits until at least one peer is connected. Otherwise waits until none
 * is, as happens when the peers learn that this node is retired. */
enum fc_err fc_peer_wait_connection(const struct fc_peer_wait *wait, bool connected);

/* Waits until some peer has everything that this node has. To find out, the node repeatedly
 * compares its replica with a peer's. Only comparisons that begin after this call count. */
enum fc_err fc_peer_wait_replicated(const struct fc_peer_wait *wait);

#endif
