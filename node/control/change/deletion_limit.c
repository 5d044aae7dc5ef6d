#include "node/control/change/deletion_limit.h"

bool fc_deletion_limit_allows(const struct fc_deletion_limit *limit, uint64_t gone, uint64_t total)
{
    if (limit->is_given && limit->is_percent)
        return gone * 100 <= total * limit->max;
    if (limit->is_given)
        return gone <= limit->max;
    return gone * 2 <= total &&
           (gone <= FC_DELETIONS_FREE || gone * 100 <= total * FC_DELETIONS_FREE_PERCENT);
}
