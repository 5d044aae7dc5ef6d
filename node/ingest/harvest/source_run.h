/* Harvest run: one harvest of a source, from the first request to the report. */
#ifndef FC_NODE_INGEST_HARVEST_SOURCE_RUN_H
#define FC_NODE_INGEST_HARVEST_SOURCE_RUN_H

#include "node/ingest/harvest/restored_source.h"
#include "node/ingest/import/import.h"
#include "node/state/sources/source.h"

struct fc_harvest_options {
    bool dry_run;      /* only report what would be done */
    bool ignore_cache; /* download everything, even if unchanged */
    /* Started by the scheduler. Nobody waits for the warnings, so the last report may be kept if
     * the pages are the same. */
    bool scheduled;
    bool is_unattended; /* its writes wait for the signing gate */
    bool takes_over;    /* take over entries that were published by hand */
    fc_hazards accepted;
    struct fc_deletion_limit limit;
    struct fc_reporter reporter;
    void *ctx;
    /* Connects to the node in order to publish with the feed key named `as`, or the operator's if
     * that is NULL. The run disconnects `out`. It connects only when it needs the node, so that the
     * store is not locked during the download. */
    enum fc_err (*connect)(void *ctx, const char *as, struct fc_publisher *out);
};

struct fc_harvest_result { /* borrowed from the run */
    const char *problem;   /* why it failed, or what the operator may need to fix; "": nothing */
    bool unchanged;        /* the source has not changed, so there is no report */
    const struct fc_import_report *report;
    /* `hidden` lists the entries that the portal shows only with the source's token or password.
     * `reduced` lists the public entries of which it then shows more. Unlike the report, these keys
     * are private. */
    struct fc_harvest_names hidden, reduced;
    const struct fc_ownership *ownership; /* which keys the source had to leave alone */
    const struct fc_restore_risks *risks; /* set if the source was restored from a backup */
    bool was_paused;                      /* those risks paused the source */
    const char *kept_reason;              /* why missing entries were not deleted */
    enum fc_err save_err; /* the result of writing the report and the source's state */
};

struct fc_source_run;

/* Locks the source, and reloads its settings into `source`. The arguments are borrowed. Returns
 * FC_E_DENIED if the node was restored and must catch up first; FC_E_PROTECTED if the restore has
 * paused the source; FC_E_LOCKED if another process is harvesting it, or FC_E_NOMEM. */
enum fc_err fc_source_run_open(const struct fc_home *home, struct fc_source *source,
                               const struct fc_harvest_options *options,
                               struct fc_source_run **run);

/* Harvests once and updates the source, which is saved unless this is a dry run. `contexts` is the
 * folder with the operator's JSON-LD contexts, or NULL. `result` is also set after an error. */
enum fc_err fc_source_run_harvest(struct fc_source_run *run, const char *contexts,
                                  struct fc_harvest_result *result);
void fc_source_run_close(struct fc_source_run *run);

#endif
