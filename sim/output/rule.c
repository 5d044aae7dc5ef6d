#include "sim/output/rule.h"

#include <sys/stat.h>

static void tell_kept(const struct fc_output_rule *rule, const char *path, const char *copy)
{
    (void)rule;
    (void)fprintf(stderr, "fedcat-sim: %s had other contents: kept as %s\n", path, copy);
}

struct fc_output_rule fc_sim_output_rule(const char *command)
{
    /* The umask can be read only by setting it. */
    const mode_t mask = umask(077);
    umask(mask);
    return (struct fc_output_rule){.command = command, .mode = 0666 & ~mask, .kept = tell_kept};
}
