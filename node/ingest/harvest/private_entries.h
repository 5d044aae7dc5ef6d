/* Finds a source's private entries: those that the portal shows only to a client with the source's
 * credential (its token or password). Such a source is harvested anonymously, so that nothing
 * private can become public. A second crawl, with the credential, then shows what the first one
 * lacked. Those entries may be published as restricted offers
 * (node/ingest/harvest/restricted_pass.h). */
#ifndef FC_NODE_INGEST_HARVEST_PRIVATE_ENTRIES_H
#define FC_NODE_INGEST_HARVEST_PRIVATE_ENTRIES_H

#include "node/ingest/harvest/coverage.h"
#include "node/ingest/import/harvest_keys.h"

struct fc_private_entries { /* all zero is empty */
    /* The keys that only the credential sees, including those of the parts of large datasets. */
    struct fc_harvest_names hidden;
    /* public entries whose content differs without the credential */
    struct fc_harvest_names reduced;
    uint64_t hidden_entries; /* the number in `hidden`, without the parts of large datasets */
    uint64_t public_entries; /* the same count for the anonymous crawl */
    struct fc_harvest_keys public_keys; /* sorted: the keys that the anonymous crawl got */
};

/* The crawl with the credential. All zero is empty. */
struct fc_private_crawl {
    struct fc_download download; /* its pages are no longer on disk */
    struct fc_coverage coverage;
    struct fc_harvest_state state; /* set by the caller */
};

void fc_private_crawl_finish(struct fc_private_crawl *crawl);

/* Downloads the source again with the credential, into `crawl`, using a temporary folder. Compares
 * the result with the download `anonymous`, and writes the differences to `out`. If
 * `anonymous_succeeded` is false, every entry counts as hidden. Errors and `error` are as for
 * fc_download_run. Finish `crawl` and `out` in any case. */
enum fc_err fc_private_entries_find(const struct fc_download *anonymous, bool anonymous_succeeded,
                                    struct fc_crawl_credential *credential,
                                    struct fc_private_crawl *crawl, struct fc_private_entries *out,
                                    struct fc_error *error);

/* For a source whose audience nobody has chosen. `download` was made with the credential. Adds to
 * `out->hidden` those of its entries that are not in the sorted `known`, and that a download
 * without the credential lacks or shows differently. If that download fails, they all count as
 * hidden. */
enum fc_err fc_private_entries_find_new(const struct fc_download *download,
                                        const struct fc_harvest_keys *known,
                                        struct fc_private_entries *out);

void fc_private_entries_finish(struct fc_private_entries *entries);

/* Discards a source's cached pages when it switches between anonymous and authenticated crawls: a
 * page that was fetched with the credential must never be reused without it. Returns file
 * errors. */
enum fc_err fc_private_entries_set_cache_mode(const char *folder, bool anonymous);

#endif
