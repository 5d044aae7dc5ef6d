/* Detection of private entries, which a source shows only to its credential. Such a source is
 * harvested anonymously, so nothing private can be published; a second crawl with the credential
 * finds out what is missing, which may go to a group (node/ingest/harvest/restricted_pass.h). */
#ifndef FC_NODE_INGEST_HARVEST_PRIVATE_ENTRIES_H
#define FC_NODE_INGEST_HARVEST_PRIVATE_ENTRIES_H

#include "node/ingest/harvest/coverage.h"
#include "node/ingest/import/harvest_keys.h"

struct fc_private_entries {         /* all zero is empty */
    struct fc_harvest_names hidden; /* keys that only the credential sees, parts included */
    /* public entries whose content differs without the credential */
    struct fc_harvest_names reduced;
    uint64_t hidden_entries; /* the number in `hidden`, without the parts of large datasets */
    uint64_t public_entries;
    struct fc_harvest_keys public_keys; /* sorted: the keys that the anonymous crawl got */
};

/* The crawl with the credential. All zero is empty. */
struct fc_private_crawl {
    struct fc_download download; /* its pages are no longer on disk */
    struct fc_coverage coverage;
    struct fc_harvest_state state; /* set by the caller */
};

void fc_private_crawl_finish(struct fc_private_crawl *crawl);

/* Crawls the source of `anonymous` again with the credential, in a temporary folder, and compares
 * the two. `shown` says whether the anonymous crawl succeeded; otherwise everything is hidden.
 * Errors and `error` are as for fc_download_run. Finish `crawl` and `out` in any case. */
FC_MUST_USE enum fc_err fc_private_entries_find(const struct fc_download *anonymous, bool shown,
                                                struct fc_crawl_credential *credential,
                                                struct fc_private_crawl *crawl,
                                                struct fc_private_entries *out,
                                                struct fc_error *error);
void fc_private_entries_finish(struct fc_private_entries *entries);

/* Discards a source's cached pages when it switches between anonymous and authenticated crawls: a
 * page that was fetched with the credential must never be reused without it. Returns file
 * errors. */
FC_MUST_USE enum fc_err fc_private_entries_check_cache(const char *folder, bool anonymous);

#endif
