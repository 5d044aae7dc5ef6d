/* Applies the outbound proxy of fedcat.yaml to a command's own requests. */
#ifndef FC_NODE_STATE_CONFIG_OUTBOUND_H
#define FC_NODE_STATE_CONFIG_OUTBOUND_H

#include "node/state/home/home.h"

/* Sets this process's proxy from fedcat.yaml. Call it before the first request. If the file cannot
 * be read, the environment alone decides; the commands that need the file report what is wrong with
 * it. */
void fc_config_apply_outbound(const struct fc_home *home);

#endif
