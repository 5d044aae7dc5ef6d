/* Catalogue download: crawls the pages over HTTP and assembles them into one graph. */
#ifndef FC_NODE_INGEST_HARVEST_DOWNLOAD_H
#define FC_NODE_INGEST_HARVEST_DOWNLOAD_H

#include <limits.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/lists/price_list.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/harvest/source_contexts.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/publish/reporter.h"

/* The caller sets the members above "Results", whose pointers are borrowed, and zeroes the rest. */
struct fc_download {
    const struct fc_harvester *harvester;
    /* The URL of the first page, and the folder in which the pages are cached. */
    const char *url, *folder;
    const char *given_url;                  /* the URL that the user entered, or NULL */
    struct fc_crawl_credential *credential; /* NULL: none */
    /* Whether to allow this machine and private networks, and whether to fetch cached pages
     * again. */
    bool any_address, ignore_cache;
    const struct fc_reporter *reporter;
    const char *context_folder; /* holds the operator's JSON-LD contexts; may be NULL */
    bool reread;                /* read the catalogue even if no page has changed */
    /* Some servers send the same pages again instead of "not modified". To detect such a repeat,
     * the pages are hashed, starting from `digest_seed`. The result is compared with
     * `known_digest`, which is the `digest` of an earlier download. A 0 in either member turns the
     * detection off. */
    uint64_t digest_seed, known_digest;
    /* Called when a repeat is detected. The pages are not converted, unless it clears
     * `*repeated`. */
    enum fc_err (*confirm_repeat)(void *ctx, bool *repeated);
    /* Gives records the keys that they already have in the feed; NULL: there is no feed. */
    enum fc_err (*keep_keys)(void *ctx, struct fc_catalogue *catalogue);
    void *ctx;
    struct fc_price_list list; /* of a price list; the caller sets its `settings` */
    /* Results. */
    uint64_t digest; /* of the pages; 0 if any failed */
    bool repeated;   /* the pages are the same as last time */
    bool was_reread; /* unchanged pages were read again */
    struct fc_crawl crawl;
    struct fc_source_contexts fetched_contexts; /* JSON-LD contexts that the pages needed */
    struct fc_catalogue catalogue;              /* empty if nothing changed, or if it is repeated */
    bool first_page_read;                       /* the first page was read and is valid */
};

/* Crawls the source and assembles its catalogue. Errors and `error` are as for fc_crawl_run. Call
 * fc_download_finish in any case. */
enum fc_err fc_download_run(struct fc_download *download, struct fc_error *error);

/* Discards the downloaded pages, so that the next harvest fetches them again. Call it when they
 * hold nothing usable, with the reason in `err`. Returns `err`, unless the discarding itself
 * fails. */
enum fc_err fc_download_reject(struct fc_download *download, enum fc_err err);
void fc_download_finish(struct fc_download *download);

/* Creates a temporary folder for a crawl that keeps no state, or returns FC_E_IO. */
enum fc_err fc_download_folder_create(char folder[PATH_MAX]);
void fc_download_folder_remove(const char *folder);

#endif
