/* A dial-only node is content with one hub. */
#include "net/view/hub_selection.h"

uint32_t __wrap_fc_hubs_wanted(const struct fc_view *view);

uint32_t __wrap_fc_hubs_wanted(const struct fc_view *view)
{
    (void)view;
    return 1;
}
