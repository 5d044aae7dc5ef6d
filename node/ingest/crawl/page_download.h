/* Download of one page of a source. It retries a busy server for a while, and streams the body to
 * disk, however large it is. */
#ifndef FC_NODE_INGEST_CRAWL_PAGE_DOWNLOAD_H
#define FC_NODE_INGEST_CRAWL_PAGE_DOWNLOAD_H

#include "node/ingest/crawl/crawl.h"

/* One download. The caller fills in the members before the results; the pointers are borrowed. */
struct fc_page_download {
    struct fc_fetch *fetch;
    const struct fc_crawl_setup *setup;
    const char *url;
    struct fc_fetch_head cached; /* the ETag and date for a conditional request, or empty */
    unsigned file;               /* the number of the file that receives the body (page_files.h) */
    /* Results. */
    struct fc_fetch_head head;
    unsigned status;       /* 200, or 304 without a body */
    uint64_t took_ms;      /* duration of the last attempt */
    const char *bot_check; /* a message if a bot protection sent the response, or NULL */
};

/* Downloads the page and fills in the results. Errors and `error` are as for fc_crawl_run,
 * including FC_E_FULL. */
enum fc_err fc_page_download_run(struct fc_page_download *download, struct fc_error *error);

/* Sleeps for `ms` milliseconds, even if signals arrive. */
void fc_answer_rest(uint64_t ms);

#endif
