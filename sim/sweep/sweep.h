/* A sweep's definition: a base scenario, the values of the keys that it varies, and seeds. A
 * "setting" is one combination of values, and is run once with each seed. Runs are numbered from 1;
 * the seed changes fastest, then the last key. With a=1,2 and three seeds, runs 1 to 3 have a=1,
 * and runs 4 to 6 have a=2. A "shard" is the part of the runs that one invocation does.
 *
 * Functions that can fail print an error and return false. */
#ifndef FC_SIM_STUDY_SWEEP_H
#define FC_SIM_STUDY_SWEEP_H

#include "sim/scenario/scenario.h"
#include "sim/sweep/checksum.h"
#include "sim/sweep/inputs.h"

enum { FC_SWEEP_KEYS_MAX = 8, FC_SWEEP_VALUES_MAX = 1000 };

struct fc_sweep_key {
    char *name;
    char *values[FC_SWEEP_VALUES_MAX];
    uint32_t count;
};

struct fc_sweep { /* owns all that it points to */
    struct fc_scenario base;
    struct fc_sweep_key keys[FC_SWEEP_KEYS_MAX];
    uint32_t key_count;
    uint64_t *seeds;
    uint32_t seed_count;
    /* The runs are dealt out in turn to `shards` invocations, and this is number `shard`, counted
     * from 1. Shard 2 of 3 does runs 2, 5, 8 and so on. If `shards` is 0, this invocation does all
     * runs. */
    uint32_t shard, shards;
    /* set by fc_sweep_plan */
    uint32_t runs;
    struct fc_checksum id; /* of all that determines the results, except the build */
};

struct fc_sweep_run {
    uint32_t number;
    uint64_t seed;
    char texts[FC_SWEEP_KEYS_MAX][FC_SCENARIO_TEXT_MAX];
    const char *sets[FC_SWEEP_KEYS_MAX]; /* "key=value", pointing into `texts` */
    uint32_t set_count;
};

/* Checks every combination of values, and sets `runs` and `id`. */
bool fc_sweep_plan(struct fc_sweep *sweep);
bool fc_sweep_in_shard(const struct fc_sweep *sweep, uint32_t number);

/* Gets the seed and the values of run `number`. */
void fc_sweep_run(const struct fc_sweep *sweep, uint32_t number, struct fc_sweep_run *out);

/* Builds and checks the scenario of a run. The caller finishes `out` on success only. */
bool fc_sweep_scenario(const struct fc_sweep *sweep, const struct fc_sweep_run *run,
                       struct fc_scenario *out);

/* Appends the JSON object that becomes the member `sweep` of the run's summary. It holds the
 * sweep's id, the run's number and values, and the checksums of its input files. `per_node` holds
 * the rows that fc_sweep_per_node made for the run, whose checksum is included too. It may be
 * empty. */
bool fc_sweep_describe(const struct fc_sweep *sweep, const struct fc_sweep_run *run,
                       struct fc_scenario *scenario, struct fc_span per_node, struct fc_buf *out);

/* Turns a run's nodes.csv into its part of the per-node table: the run's number, seed and varied
 * values go in front of each row. */
void fc_sweep_per_node(const struct fc_sweep_run *run, struct fc_span nodes_csv,
                       struct fc_buf *header, struct fc_buf *rows);
void fc_sweep_finish(struct fc_sweep *sweep);

#endif
