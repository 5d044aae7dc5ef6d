#include "store/util/os/address_space.h"

#include <stdio.h>
#include <sys/resource.h>

static const char *describe_limit(const char *prefix)
{
    static thread_local char text[256];
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
        return nullptr;
    (void)snprintf(text, sizeof text,
                   "%sthe address space is limited to %llu MiB, and the database is mapped into it "
                   "with gigabytes to spare; remove the limit (ulimit -v, or LimitAS in systemd)",
                   prefix, (unsigned long long)limit.rlim_cur >> 20);
    return text;
}

const char *fc_address_space_problem(void)
{
    return describe_limit("");
}

const char *fc_address_space_err_text(enum fc_err err)
{
    const char *text = err == FC_E_NOMEM ? describe_limit("out of memory: ") : nullptr;
    return text ? text : fc_err_text(err);
}
