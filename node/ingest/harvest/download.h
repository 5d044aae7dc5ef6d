/* A catalogue got over HTTP and put together from its pages. */
#ifndef FC_NODE_INGEST_HARVEST_DOWNLOAD_H
#define FC_NODE_INGEST_HARVEST_DOWNLOAD_H

#include <limits.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/protocols/harvesters.h"

struct fc_download {
    const struct fc_harvester *kind;
    const char *url, *folder, *credential; /* as of struct fc_crawl_setup */
    bool any_address, anew;
    const struct fc_cli *cli; /* where progress is shown */
    const char *contexts;     /* a folder of them (store/rdf/contexts/contexts.h); NULL: none */
    /* What came of it. */
    struct fc_crawl visit;
    struct fc_catalogue catalogue; /* empty where the visit is unchanged */
    bool first_read;               /* the first page is in it */
};
/* Errors and `fault` as of fc_crawl_run. */
FC_MUST_USE enum fc_err fc_download_run(struct fc_download *gather, char *fault,
                                        size_t fault_bytes);
/* All of it was had, and it says nothing that can be taken in: the next time it is asked for again,
 * for it may have been mended. Returns `err`, or what went wrong with that. */
FC_MUST_USE enum fc_err fc_download_reject(struct fc_download *gather, enum fc_err err);
void fc_download_finish(struct fc_download *gather);

/* A temporary folder for a crawl of which nothing is kept. FC_E_IO. */
FC_MUST_USE enum fc_err fc_download_folder_create(char folder[PATH_MAX]);
void fc_download_folder_remove(const char *folder);

#endif
