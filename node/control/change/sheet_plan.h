/* Reads spreadsheets into a plan, for `fedcat import` and for uploads alike.
 *
 * A file is the sheet with which it shares most keys (origins.h). The entries of that sheet that no
 * file has any more are "gone". An export stands for all sheets. */
#ifndef FC_NODE_CONTROL_CHANGE_SHEET_PLAN_H
#define FC_NODE_CONTROL_CHANGE_SHEET_PLAN_H

#include "node/control/change/origins.h"
#include "node/control/change/plan.h"
#include "node/formats/sheet/sheet.h"

struct fc_sheet_file {
    const char *path;
    struct fc_span bytes;
};

struct fc_sheet_plan {
    /* The caller sets these, and zeroes the rest. All pointers are borrowed. */
    struct fc_plan *plan; /* for rows, and with `options.findings` as its `input_findings` */
    const struct fc_sheet_file *files;
    size_t file_count;
    struct fc_sheet_options options; /* the plan supplies `participant`, `force` and the audience */
    /* Gone entries are deleted only if a limit is given, and no row has failed. */
    struct fc_deletion_limit limit;
    const char *prefix; /* if set, all entries from sheets whose keys have it are this input's */
    void *ctx;
    void (*problem)(void *ctx, const char *path, const struct fc_sheet_problem *problem);
    /* These three may be NULL. The first sees each offer before the plan does, and may fail it. */
    enum fc_err (*see_offer)(void *ctx, struct fc_sheet_offer *offer);
    bool (*is_current)(void *ctx, const char *key, const struct fc_hash *fingerprint);
    bool (*is_blocked)(void *ctx, const struct fc_hash *key_hash);

    /* The offers that were not added to the plan. */
    uint64_t unchanged, failed, skipped;
    bool has_updates;                   /* a sheet has no titles, so it can only edit offers */
    struct fc_buf gone;                 /* their keys, each with a NUL */
    uint64_t gone_count, earlier_count; /* and how many entries the sheets had before */

    /* Private. */
    struct fc_sheet_origins origins;
    struct fc_sheet_key *keys; /* of all offers, file by file */
    size_t key_count, key_cap;
    uint32_t *sheets;      /* by file; 0: it has none */
    size_t file;           /* that is being read */
    fc_version exported;   /* when the oldest export was made, or 0 */
    struct fc_buf adopted; /* the hashes of entries of unknown origin that are this input's */
};

/* Adds the files' changes to the plan, which is then ready for its review. FC_E_FORMAT and
 * FC_E_BOUND mean that a file was refused, and a problem says why. Also returns the plan's errors,
 * and those of `see_offer`. */
enum fc_err fc_sheet_plan_read(struct fc_sheet_plan *sheets);
/* Records the origins, once the plan's changes were signed. Returns file errors. */
enum fc_err fc_sheet_plan_remember(struct fc_sheet_plan *sheets);
void fc_sheet_plan_finish(struct fc_sheet_plan *sheets);

/* -- between sheet_plan.c and sheet_trace.c ---------------------------------------------------- */

struct fc_sheet_key {
    struct fc_hash key_hash;
    uint32_t file;
    bool names_its_entry; /* as in struct fc_change */
};

/* Finds each file's sheet, the rows that belong to another, and the entries that are gone. */
enum fc_err fc_sheet_plan_trace(struct fc_sheet_plan *sheets);

#endif
