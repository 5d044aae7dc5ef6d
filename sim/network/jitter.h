/* Distributions of jitter: the random part of a message's propagation delay. */
#ifndef FC_SIM_JITTER_H
#define FC_SIM_JITTER_H

#include "net/wire/rng.h"

enum fc_jitter_kind {
    FC_JITTER_UNIFORM,     /* from 0 to `us` */
    FC_JITTER_NORMAL,      /* mean 0, standard deviation `us` */
    FC_JITTER_EXPONENTIAL, /* this and the following have the mean `us` */
    FC_JITTER_LOGNORMAL,
    FC_JITTER_PARETO,
};
struct fc_jitter {
    uint64_t us; /* 0: no jitter */
    enum fc_jitter_kind kind;
    /* In thousandths. Log-normal: sigma, 0 for 1. Pareto: the tail index, above 1; 0 for 2.5. */
    uint32_t shape_milli;
};

/* `latency_us` plus one draw, but at least 0. */
uint64_t fc_jitter_add(const struct fc_jitter *jitter, struct fc_rng *rng, uint64_t latency_us);

#endif
