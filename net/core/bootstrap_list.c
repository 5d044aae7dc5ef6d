/* The bootstrap list as the core's driver sees it: see net/core/core.h. */
#include "net/core/core.h"

#include "net/session/bootstrap_peers.h"
#include "net/session/peer.h"
#include "net/session/session.h"

enum fc_err fc_core_set_bootstrap(struct fc_core *core, const struct fc_bootstrap *entries,
                                  uint32_t count)
{
    if (!core->view_ops->on_bootstrap)
        return FC_E_ARG;
    enum fc_err err = fc_listed_replace(core, entries, count);
    if (err != FC_OK)
        return err;
    core->view_ops->on_bootstrap(core->view, core->bootstrap, core->config.bootstrap_count);
    core->membership_changed = true;
    core->deadline_us = core->now_us;
    return FC_OK;
}

size_t fc_core_bootstrap_count(const struct fc_core *core)
{
    return core->config.bootstrap_count;
}

void fc_core_bootstrap_at(const struct fc_core *core, size_t index, struct fc_bootstrap_info *out)
{
    *out = core->listed[index].info;
}
