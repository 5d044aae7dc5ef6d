#include "sim/scenario/modules.h"

#include <string.h>

#include "net/spread/plumtree.h"
#include "net/view/registry.h"
#include "sim/network/spread_eager.h"
#include "sim/network/view_hyparview.h"
#include "sim/network/view_static.h"

#define OPS(ops, name, text) &ops,
static const struct fc_view_ops *const views[] = {FC_VIEW_TABLE(OPS)};
static const struct fc_spread_ops *const spreads[] = {FC_SPREAD_TABLE(OPS)};
enum { VIEWS = sizeof views / sizeof views[0], SPREADS = sizeof spreads / sizeof spreads[0] };

const struct fc_view_ops *fc_module_view(const char *name)
{
    for (int i = 0; i < VIEWS; i++)
        if (strcmp(views[i]->name, name) == 0)
            return views[i];
    return NULL;
}

const struct fc_spread_ops *fc_module_spread(const char *name)
{
    for (int i = 0; i < SPREADS; i++)
        if (strcmp(spreads[i]->name, name) == 0)
            return spreads[i];
    return NULL;
}
