/* The section `notify` of fedcat.yaml, which configures the ZeroMQ socket on which the node
 * announces changes (docs/use/api.md). */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_NOTIFY_H
#define FC_NODE_STATE_CONFIG_CONFIG_NOTIFY_H

#include <stdint.h>

#include "node/state/config/config_validators.h"

enum { FC_NOTIFY_LISTEN_BYTES = 256, FC_NOTIFY_HEARTBEAT_SECONDS = 5 /* the default */ };

struct fc_config_notify {
    char *listen; /* "ipc://PATH" or "tcp://IP:PORT"; off if NULL or empty */
    /* Both are 0 or 1. `curve` turns on CURVE, ZeroMQ's encryption and authentication.
     * `allow_private` permits notifications even if the node is private. */
    unsigned curve, allow_private;
    uint32_t heartbeat_seconds;
};

extern const struct fc_config_form fc_config_form_notify;

static inline bool fc_config_notify_is_on(const struct fc_config_notify *config)
{
    return config->listen && config->listen[0];
}

/* Whether other machines could connect without CURVE. */
bool fc_config_notify_is_exposed(const struct fc_config_notify *config);

#endif
