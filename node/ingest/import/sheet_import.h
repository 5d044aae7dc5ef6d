/* Imports spreadsheets into a feed. */
#ifndef FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H
#define FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H

#include "node/control/change/sheet_plan.h"
#include "node/ingest/import/import.h"

struct fc_sheet_import {
    const struct fc_harvest *plan; /* for its publisher, prefix, dry run and deletions */
    struct fc_sheet_options options;
    const struct fc_sheet_file *files;
    size_t count;

    void *ctx;
    /* Receives each problem in a file, and each hold. `number` counts the errors, the warnings and
     * the notes separately, from 1. */
    void (*problem)(void *ctx, const char *path, const struct fc_sheet_problem *problem,
                    uint64_t number);
    /* The node did not accept an offer, which counts as an error. */
    void (*rejected)(void *ctx, const char *key, const char *text, uint64_t number);
    /* In a dry run: an offer would be "added", "changed", "skipped", "deleted" or "kept". */
    void (*preview)(void *ctx, const char *outcome, const struct fc_change *change);
    /* Sees the reviewed plan before anything is signed, and returns whether to go on. */
    bool (*approve)(void *ctx, const struct fc_plan *plan);
};

struct fc_sheet_result {
    bool is_unreadable; /* a file cannot be read; its problems say why */
    bool is_invalid;    /* a strict import has met a problem other than a hold */
    bool is_refused;    /* by `approve` */
    struct fc_harvest_counts counts;
    bool has_updates; /* a sheet has no titles, so it can only edit offers */
    uint64_t skipped;
    uint64_t moved;             /* offers that had another audience */
    uint64_t problem_counts[3]; /* errors, warnings, notes */
};

/* Entries of the same sheets that these files lack are deleted only if a limit is given and no
 * offer failed. An error is the node's, unless `result->is_unreadable` is set. */
enum fc_err fc_sheet_import(const struct fc_sheet_import *import, struct fc_sheet_result *result);

#endif
