#include "sim/results/build.h"

/* Only fedcat-sim overrides this, so that a new commit relinks one program and not every test. */
__attribute__((weak)) const char *fc_build_commit(void)
{
    return "unknown";
}
