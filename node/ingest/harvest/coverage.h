/* Coverage of a harvest: whether it read the whole source or only its changes, and whether it got
 * every record that was announced. */
#ifndef FC_NODE_INGEST_HARVEST_COVERAGE_H
#define FC_NODE_INGEST_HARVEST_COVERAGE_H

#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/state.h"

enum {
    FC_COVERAGE_COMPLETE_EVERY_MS = 24 * 60 * 60 * 1000,
    FC_COVERAGE_OVERLAP_MS = 60 * 60 * 1000, /* for clock skew and late indexing */
    FC_COVERAGE_DOUBT_BYTES = 160,
};

struct fc_coverage {
    bool changes_only; /* only changes were requested */
    bool partial;      /* pages or contexts are missing */
    bool has_total;    /* the source announced one */
    /* Why records may have been skipped although they exist, or "" if there is no sign of that. */
    char doubt[FC_COVERAGE_DOUBT_BYTES];
    char changes_url[FC_FETCH_URL_BYTES]; /* of the changes; the download borrows it */
};

/* Downloads only the source's changes if `changes_allowed` is set and they suffice, and otherwise
 * everything. Unchanged pages are read again while an absence awaits confirmation. Errors and
 * `error` are as for fc_download_run. */
FC_MUST_USE enum fc_err fc_coverage_download(struct fc_coverage *coverage,
                                             struct fc_harvest_state *state,
                                             struct fc_download *download, bool changes_allowed,
                                             struct fc_error *error);

/* Notes in the harvest state where the next harvest starts, after one that began at `started_ms`.
 */
void fc_coverage_advance(const struct fc_coverage *coverage, struct fc_harvest_state *state,
                         const struct fc_inventory *inventory, uint64_t started_ms);

#endif
