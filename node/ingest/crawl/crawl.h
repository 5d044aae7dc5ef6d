/* A catalogue's pages over HTTP, as a good guest gets them: one request at a time with a pause in
 * between, what has not changed is not sent again, a server that is busy is left alone for as long
 * as it says, and after a break no page is asked for twice.
 *
 * In the folder of a source, seen.ndjson has the pages of the last harvest with what tells whether
 * they are new, and pages/ the bodies of one that did not come to its end; of some kinds all. */
#ifndef FC_NODE_INGEST_CRAWL_CRAWL_H
#define FC_NODE_INGEST_CRAWL_CRAWL_H

#include "node/state/sources/harvester.h"
#include "store/os/spill.h"

enum { FC_CRAWL_PAGES_MAX = 100000 };
#define FC_CRAWL_PAGE_BYTES_MAX ((uint64_t)64 << 30) /* unpacked: a sender that never ends */

/* The forms of catalogues that can be read, as an Accept header wants them. */
extern const char fc_crawl_accepted[];

struct fc_crawl_page {
    char *url;                    /* as it was asked for */
    char *type, *etag, *modified; /* of its answer's head; "" where it did not say */
    char **links;                 /* to pages that come next */
    size_t link_count;
    unsigned file; /* its body is pages/<file>; 0: it is as it was, or lost */
    bool fresh;    /* the body came with this visit */
    bool final;    /* it will never change */
    bool lost;     /* it cannot be had */
};
struct fc_crawl { /* all zero is empty */
    struct fc_crawl_page *pages;
    size_t count, cap;
    bool keeps;     /* bodies stay for the next visit (node/state/sources/harvester.h) */
    bool unchanged; /* all are as they were: there are no bodies to be read */
    uint64_t bytes;
    uint64_t retry_ms;  /* the server wants to be left alone for so long; 0: no word */
    char missing[300];  /* a later page that cannot be had, and why; "": none */
    const char *folder; /* the source's */
};
struct fc_crawl_setup {
    const struct fc_harvester *kind; /* of what is there */
    const char *url, *folder;
    const char *credential; /* for the host of `url` alone; NULL: none */
    bool any_address;       /* also of this machine and private networks */
    bool anew;              /* whatever is held from before is asked for again */
    void *ctx;
    /* Looks at a body and calls fc_links_add for each page that comes next. FC_E_FORMAT: it is no
     * page of a catalogue's, and `fault` says what it is. */
    enum fc_err (*look)(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                        struct fc_crawl_page *page, char *fault, size_t fault_bytes);
    void (*progress)(void *ctx, uint64_t pages, uint64_t bytes);
};
/* FC_E_AGAIN: it cannot be had for now, and goes on from there next time; FC_E_DENIED,
 * FC_E_MISSING: it cannot be had; FC_E_STALE (node/state/sources/harvester.h); FC_E_BOUND,
 * FC_E_FORMAT, FC_E_FULL; each with a sentence in `fault`. Errors of files. */
FC_MUST_USE enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *visit,
                                     char *fault, size_t fault_bytes);
/* A page's body; `body` is empty. */
FC_MUST_USE enum fc_err fc_crawl_body(const struct fc_crawl *visit,
                                      const struct fc_crawl_page *page, struct fc_spill_text *body);
/* All of it was made use of: remembers what tells next time whether anything is new, and lets the
 * bodies go, or those that were superseded. */
FC_MUST_USE enum fc_err fc_crawl_done(const struct fc_crawl *visit);
/* Lets the bodies go, as if nothing had been got. */
FC_MUST_USE enum fc_err fc_crawl_drop(const struct fc_crawl *visit);
/* The same, and nothing had been got before. */
FC_MUST_USE enum fc_err fc_crawl_forget(const struct fc_crawl *visit);
void fc_crawl_finish(struct fc_crawl *visit);

#endif
