#include "sim/results/repeats.h"

#include <inttypes.h>

#include "store/util/append.h"

static enum fc_err add_key(struct fc_repeats *repeats, struct fc_span key, const char *trace)
{
    const char *earlier = fc_hash_map_get(&repeats->traces, key);
    if (!earlier)
        return fc_hash_map_add(&repeats->traces, key, trace, strlen(trace) + 1);
    if (strcmp(earlier, trace) != 0)
        return FC_E_CONTESTED;
    repeats->count++;
    return FC_E_KNOWN;
}

enum fc_err fc_repeats_add(struct fc_repeats *repeats, const struct fc_summary *run)
{
    struct fc_buf key = {};
    fc_buf_format(&key, "%" PRIu64 "\n%s\n", run->seed, run->name);
    fc_summary_sets(run->sets, run->set_count, "\n", &key);
    enum fc_err err = key.failed ? FC_E_NOMEM : add_key(repeats, fc_buf_span(&key), run->trace);
    fc_buf_finish(&key);
    return err;
}

void fc_repeats_warn(const struct fc_repeats *repeats, FILE *out)
{
    if (repeats->count > 0)
        fprintf(out,
                "fedcat-sim: warning: left out %u %s the settings and seed of another; each seed "
                "counts once\n",
                repeats->count, repeats->count == 1 ? "run that repeats" : "runs that repeat");
}

void fc_repeats_finish(struct fc_repeats *repeats)
{
    fc_hash_map_finish(&repeats->traces);
}
