#include "node/daemon/loop/descriptors.h"

#include <sys/resource.h>

#include "store/util/limits.h"

enum {
    WANTED = 131072, /* as in the systemd unit: HTTP clients need descriptors too */
    OTHER_USES = 512,
    PER_LINK = 3, /* an inbound link takes one, an outbound link four */
    LINKS_LEAST = 64,
};
_Static_assert(OTHER_USES + (PER_LINK * FC_LINKS_MAX) <= FC_DESCRIPTORS_ADVISED,
               "the advised limit allows all links");

uint64_t fc_descriptors_raise(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0)
        return WANTED;
    struct rlimit raised = {.rlim_cur = limit.rlim_max < WANTED ? limit.rlim_max : WANTED,
                            .rlim_max = limit.rlim_max};
    if (raised.rlim_cur > limit.rlim_cur && setrlimit(RLIMIT_NOFILE, &raised) == 0)
        return raised.rlim_cur;
    return limit.rlim_cur;
}

uint32_t fc_descriptors_links(uint64_t limit)
{
    uint64_t links = limit > OTHER_USES ? (limit - OTHER_USES) / PER_LINK : 0;
    if (links < LINKS_LEAST)
        return LINKS_LEAST;
    return links < FC_LINKS_MAX ? (uint32_t)links : FC_LINKS_MAX;
}
