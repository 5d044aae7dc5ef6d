/* The coverage of a harvest says how much of the source it has read. A complete harvest asks for
 * all records, and a harvest of changes only for those modified since an earlier harvest. Either
 * may receive fewer records than the source announced. The caller needs to know this before it
 * deletes the entries that a harvest did not deliver. */
#ifndef FC_NODE_INGEST_HARVEST_COVERAGE_H
#define FC_NODE_INGEST_HARVEST_COVERAGE_H

#include "node/ingest/harvest/download.h"
#include "node/ingest/harvest/state.h"

enum {
    /* A complete harvest is due once the last one is this old. */
    FC_COVERAGE_COMPLETE_EVERY_MS = 24 * 60 * 60 * 1000,
    /* Changes are requested from this much earlier than necessary, to allow for clock skew and for
     * servers that index late. */
    FC_COVERAGE_OVERLAP_MS = 60 * 60 * 1000,
    FC_COVERAGE_DOUBT_BYTES = 160,
};

struct fc_coverage {
    bool changes_only; /* only changes were requested */
    bool partial;      /* a page or a JSON-LD context could not be read */
    bool has_total;    /* the source announced its number of records */
    /* Why records may have been skipped although they exist, or "" if there is no sign of that. */
    char doubt[FC_COVERAGE_DOUBT_BYTES];
    /* The URL that requests the changes. It is kept here because the download borrows it. */
    char changes_url[FC_FETCH_URL_BYTES];
};

/* Runs `download`, and fills in `coverage`. If `changes_allowed` is set, it tries to download only
 * the changes. It downloads everything if that is not possible, or if the changes do not show which
 * records were withdrawn.
 *
 * Even an unchanged source is read again if an entry was missing last time, and another harvest
 * must confirm that. Errors and `error` are as for fc_download_run. */
enum fc_err fc_coverage_download(struct fc_coverage *coverage, struct fc_harvest_state *state,
                                 struct fc_download *download, bool changes_allowed,
                                 struct fc_error *error);

/* Records that an offer was held for its price. The harvest then counts as partial, so it deletes
 * nothing, and the next one reads that offer again. */
void fc_coverage_note_held(struct fc_coverage *coverage);

/* Updates `state` after a harvest that began at `started_ms`. This determines whether the next
 * harvest may ask only for changes, and from which time. `inventory` is what the source reported
 * about its records. */
void fc_coverage_advance(const struct fc_coverage *coverage, struct fc_harvest_state *state,
                         const struct fc_inventory *inventory, uint64_t started_ms);

#endif
