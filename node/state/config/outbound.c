#include "node/state/config/outbound.h"

#include "node/os/outbound_proxy.h"
#include "node/state/config/config.h"

void fc_config_apply_outbound(const struct fc_home *home)
{
    struct fc_config *config = nullptr;
    if (home->path && fc_config_load(home, &config, nullptr) == FC_OK)
        fc_outbound_proxy_set(config->outbound_proxy, config->no_proxy);
    fc_config_free(config);
}
