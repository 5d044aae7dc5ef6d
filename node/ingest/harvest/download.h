/* Catalogue download: crawls the pages over HTTP and assembles them into one graph. */
#ifndef FC_NODE_INGEST_HARVEST_DOWNLOAD_H
#define FC_NODE_INGEST_HARVEST_DOWNLOAD_H

#include <limits.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/harvest/source_contexts.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/publish/reporter.h"

/* The caller sets the members above "Results", whose pointers are borrowed, and zeroes the rest. */
struct fc_download {
    const struct fc_harvester *harvester;
    const char *url, *folder;               /* as in struct fc_crawl_setup */
    const char *given_url;                  /* as in struct fc_source_page */
    struct fc_crawl_credential *credential; /* NULL: none */
    bool any_address, ignore_cache;         /* as in struct fc_crawl_setup */
    const struct fc_reporter *reporter;
    const char *context_folder; /* context folder (store/rdf/contexts/contexts.h), or NULL */
    bool reread;                /* read the catalogue even if no page has changed */
    /* For servers that send the same pages again instead of "not modified". The pages are hashed,
     * starting from `digest_seed`. If the result is `known_digest`, that of an earlier harvest, and
     * `confirm_repeat` leaves `*repeated` true, they are not converted. A 0 in either member turns
     * this off. */
    uint64_t digest_seed, known_digest;
    enum fc_err (*confirm_repeat)(void *ctx, bool *repeated);
    /* Gives records the keys that they already have in the feed; NULL: there is no feed. */
    enum fc_err (*keep_keys)(void *ctx, struct fc_catalogue *catalogue);
    void *ctx;
    /* Results. */
    uint64_t digest; /* of the pages; 0 if any failed */
    bool repeated;   /* the pages are the same as last time */
    bool was_reread; /* unchanged pages were read again */
    struct fc_crawl crawl;
    struct fc_source_contexts fetched_contexts;
    struct fc_catalogue catalogue; /* empty if nothing changed, or if it is repeated */
    bool first_page_read;          /* the first page was read and is valid */
};

/* Crawls the source and assembles its catalogue. Errors and `error` are as for fc_crawl_run. Call
 * fc_download_finish in any case. */
FC_MUST_USE enum fc_err fc_download_run(struct fc_download *download, struct fc_error *error);

/* Call when the download succeeded but has nothing usable: it is then fetched again next time, in
 * case it was fixed. Returns `err`, or an error of its own. */
FC_MUST_USE enum fc_err fc_download_reject(struct fc_download *download, enum fc_err err);
void fc_download_finish(struct fc_download *download);

/* Creates a temporary folder for a crawl that keeps no state, or returns FC_E_IO. */
FC_MUST_USE enum fc_err fc_download_folder_create(char folder[PATH_MAX]);
void fc_download_folder_remove(const char *folder);

#endif
