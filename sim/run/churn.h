/* Churn: nodes that keep leaving and returning. A session is a period in which a node is up. */
#ifndef FC_SIM_CHURN_H
#define FC_SIM_CHURN_H

#include "net/wire/rng.h"
#include "sim/scenario/scenario.h"

/* A node that alternates between sessions and downtimes. It has its own generator, so that runs
 * with one seed have the same churn whatever their protocol and workload. */
struct fc_churner {
    struct fc_rng rng;
    uint32_t fault, node; /* `fault` is an index into the run's faults */
    bool down;
};

/* A random length with this mean; at least 1 us, and the same on every machine. */
uint64_t fc_churn_draw_us(struct fc_rng *rng, const struct fc_length_spec *spec, uint64_t mean_us);

#endif
