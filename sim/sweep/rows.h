/* Reader for files with one run summary per line ("row"), as sweeps write them. A sweep's rows have
 * a member `sweep` that places them in it; see docs/simulate/results.md. */
#ifndef FC_SIM_STUDY_ROWS_H
#define FC_SIM_STUDY_ROWS_H

#include "store/util/json/json.h"

struct fc_run_row { /* valid during the call of `visit` */
    const char *path;
    uint64_t line, offset;
    struct fc_span text; /* with its line break, if it has one */
    const struct fc_json_value *json;
    const struct fc_json_value *sweep; /* NULL: a single run, or from an earlier release */
    const char *sweep_id;              /* "" without `sweep` */
    uint32_t run, runs; /* its number from 1, and the sweep's total; 0 without `sweep` */
};

enum { FC_SWEEP_RUNS_MAX = 10000000 };

/* Calls `visit` for each row of a file, or for the summary of a results folder. With `skip_torn`, a
 * last row without a line break is ignored. Returns false if `visit` does, or after printing an
 * error. */
bool fc_rows_read(const char *path, bool skip_torn,
                  bool (*visit)(void *ctx, const struct fc_run_row *row), void *ctx);

/* Tracks which runs of which sweeps have been read. Zero it first. */
struct fc_sweep_coverage {
    struct fc_coverage_sweep {
        char id[65];
        uint32_t runs, found; /* the sweep's total, and how many of them were read */
        bool *has;            /* indexed by run number: whether that run was read */
    } *sweeps;
    uint32_t count;
};

/* Counts a row that has `sweep`, and gives the index of its sweep. If the run has been counted
 * before, prints an error and returns false. */
bool fc_coverage_add(struct fc_sweep_coverage *coverage, const struct fc_run_row *row,
                     uint32_t *index);

/* Describes what is missing: "3 of 8 runs are missing (2, 5, 8)". False if nothing is. */
bool fc_coverage_missing(const struct fc_sweep_coverage *coverage, char *out, size_t size);
void fc_coverage_finish(struct fc_sweep_coverage *coverage);

#endif
