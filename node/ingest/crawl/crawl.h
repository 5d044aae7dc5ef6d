/* Polite HTTP crawler for a catalogue's pages. It sends one request at a time with a pause in
 * between, uses conditional requests, honours Retry-After, and resumes after an interruption
 * without fetching a page twice.
 *
 * In a source's folder, seen.ndjson lists the pages of the last harvest with their cache
 * validators, and pages/ holds the bodies of an unfinished harvest (for some harvesters, all
 * bodies). */
#ifndef FC_NODE_INGEST_CRAWL_CRAWL_H
#define FC_NODE_INGEST_CRAWL_CRAWL_H

#include "node/ingest/crawl/credential.h"
#include "node/state/sources/harvester.h"
#include "store/util/os/spill.h"

enum {
    FC_CRAWL_PAGES_MAX = 100000,
    /* A chain of pages without new entries is cut, and the catalogue is then incomplete. */
    FC_CRAWL_IDLE_PAGES_MAX = 20,
    FC_CRAWL_EMPTY_PAGES_MAX = 1000, /* where pages without entries are usual */
};
#define FC_CRAWL_PAGE_BYTES_MAX ((uint64_t)64 << 30) /* decompressed; stops endless responses */

/* The Accept header for the supported catalogue formats. */
extern const char fc_crawl_accepted[];

struct fc_crawl_page {
    char *url;                    /* as requested */
    char *from;                   /* after redirects; NULL: the same */
    char *type, *etag, *modified; /* response headers; "" if absent */
    char **links;                 /* to the following pages */
    size_t link_count;
    char *problem;   /* why a listed document failed; NULL: it did not */
    unsigned waste;  /* set by `look`; 0: it has new entries; 1: as much as a usual empty page */
    unsigned wasted; /* the sum over the pages that led here since the last new entry */
    unsigned file;   /* its body is pages/<file>; 0: unchanged or lost */
    bool fresh;      /* downloaded in this crawl */
    bool final;      /* it will never change */
    bool lost;       /* it is unavailable */
    bool erased;     /* lost for now, and the body of an earlier crawl is no longer stored */
};
/* The base URL for the page's relative references. */
static inline const char *fc_crawl_page_base(const struct fc_crawl_page *page)
{
    return page->from ? page->from : page->url;
}
/* What the last response says about access, if the crawl has ended with FC_E_DENIED. */
enum fc_crawl_refusal {
    FC_REFUSAL_LOGIN,     /* the catalogue needs a credential */
    FC_REFUSAL_FORBIDDEN, /* it may, but a firewall answers in the same way */
    FC_REFUSAL_PASSING,   /* nothing: a rate limiter, a bot protection or a later page refused */
};
struct fc_crawl { /* all zero is empty */
    struct fc_crawl_page *pages;
    size_t count, cap;
    bool keeps;     /* keep bodies for the next crawl (node/state/sources/harvester.h) */
    bool unchanged; /* no page changed: there are no bodies to read */
    enum fc_crawl_refusal refusal;
    uint64_t bytes;
    uint64_t retry_ms;  /* the server's Retry-After; 0: none */
    char missing[300];  /* an unavailable later page, and why; "": none */
    const char *folder; /* the source's folder */
};
struct fc_crawl_setup {
    const struct fc_harvester *kind; /* the source's harvester */
    const char *url, *folder;
    struct fc_crawl_credential *credential; /* sent only to the host of `url`; NULL: none */
    bool any_address;                       /* allow this machine and private networks */
    bool anew;                              /* ignore cached pages */
    void *ctx;
    /* Examines a body and calls fc_links_add for each following page. FC_E_FORMAT: it is not a
     * catalogue page, and `fault` describes it. */
    enum fc_err (*look)(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                        struct fc_crawl_page *page, struct fc_error *fault);
    void (*progress)(void *ctx, uint64_t pages, uint64_t bytes);
};
/* FC_E_AGAIN: temporarily unavailable, and the next run resumes here; FC_E_DENIED, FC_E_MISSING:
 * unavailable; FC_E_STALE (node/state/sources/harvester.h); FC_E_BOUND, FC_E_FORMAT, FC_E_FULL.
 * Each comes with a message in `fault`. File errors. */
FC_MUST_USE enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *visit,
                                     struct fc_error *fault);
/* Reads a page's body; `body` must be empty. */
FC_MUST_USE enum fc_err fc_crawl_body(const struct fc_crawl *visit,
                                      const struct fc_crawl_page *page, struct fc_spill_text *body);
/* Call after processing all pages: saves the cache validators for the next crawl, and deletes the
 * bodies (or only the superseded ones). */
FC_MUST_USE enum fc_err fc_crawl_done(const struct fc_crawl *visit);
/* Deletes the bodies, as if this crawl had fetched nothing. */
FC_MUST_USE enum fc_err fc_crawl_drop(const struct fc_crawl *visit);
/* Likewise, and also forgets earlier crawls. */
FC_MUST_USE enum fc_err fc_crawl_forget(const struct fc_crawl *visit);
void fc_crawl_finish(struct fc_crawl *visit);

#endif
