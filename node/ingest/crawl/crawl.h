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
    /* A chain of this many pages without new entries is cut, and the catalogue is then
     * incomplete. */
    FC_CRAWL_IDLE_PAGES_MAX = 20,
    FC_CRAWL_EMPTY_PAGES_MAX = 1000, /* the same limit, where empty pages are usual */
};

#define FC_CRAWL_PAGE_BYTES_MAX ((uint64_t)64 << 30) /* decompressed; stops endless responses */

/* The Accept header for the supported catalogue formats. */
extern const char fc_crawl_accept_header[];

/* One URL of a crawl: a page of the catalogue, or a single document that a page lists. It owns its
 * strings. */
struct fc_crawl_page {
    char *url;                    /* as requested */
    char *redirected_url;         /* the URL after redirects, or NULL if there were none */
    char *type, *etag, *modified; /* response headers; "" if absent */
    char **links;                 /* to the following pages */
    size_t link_count;
    char *problem; /* why a listed document failed, or NULL */
    /* A score that ends chains of pages without new entries, as some portals name a next page for
     * ever. The `examine_page` callback sets `waste` to 0 if the page has new entries, to 1 for an
     * empty page where those are usual, and otherwise to FC_CRAWL_EMPTY_PAGES_MAX /
     * FC_CRAWL_IDLE_PAGES_MAX. `chain_waste` is the sum over the pages that led here since the last
     * new entry. Links are not followed once the sum reaches FC_CRAWL_EMPTY_PAGES_MAX. */
    unsigned waste;
    unsigned chain_waste;
    unsigned file; /* its body is pages/<file>; 0: unchanged or lost */
    bool fresh;    /* downloaded in this crawl */
    bool final;    /* it will never change */
    bool lost;     /* it is unavailable */
    bool erased;   /* lost for now, and the body of an earlier crawl is no longer stored */
};

/* The base URL for the page's relative references. */
static inline const char *fc_crawl_page_base(const struct fc_crawl_page *page)
{
    return page->redirected_url ? page->redirected_url : page->url;
}

/* What the last response says about access, if the crawl has ended with FC_E_DENIED. */
enum fc_crawl_refusal {
    FC_REFUSAL_LOGIN,        /* the catalogue needs a credential */
    FC_REFUSAL_FORBIDDEN,    /* it may need one, or a firewall refused */
    FC_REFUSAL_INCONCLUSIVE, /* a rate limiter, a bot protection or a later page refused */
};

struct fc_crawl { /* all zero is empty */
    struct fc_crawl_page *pages;
    size_t count, cap;
    bool keeps_bodies; /* keep bodies for the next crawl (node/state/sources/harvester.h) */
    bool unchanged;    /* no page changed: there are no bodies to read */
    enum fc_crawl_refusal refusal;
    uint64_t bytes;
    uint64_t retry_ms;  /* the server's Retry-After; 0: none */
    char missing[300];  /* an unavailable later page and the reason, or "" */
    const char *folder; /* the source's folder; borrowed from the setup */
};

struct fc_crawl_setup {
    const struct fc_harvester *harvester; /* the source's harvester */
    const char *url, *folder;
    struct fc_crawl_credential *credential; /* sent only to the host of `url`; NULL: none */
    bool any_address;                       /* allow this machine and private networks */
    bool ignore_cache;                      /* ignore cached pages */
    void *ctx;
    /* Examines a body and calls fc_links_add for each following page. Returns FC_E_FORMAT, with a
     * message in `fault`, if it is not a catalogue page. */
    enum fc_err (*examine_page)(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                                struct fc_crawl_page *page, struct fc_error *fault);
    void (*progress)(void *ctx, uint64_t pages, uint64_t bytes);
};

/* Downloads the source's pages. The caller finishes `crawl`, also after a failure. Returns file
 * errors, or one of these with a message in `error`:
 * - FC_E_AGAIN if the source is temporarily unavailable; the next run resumes here.
 * - FC_E_DENIED or FC_E_MISSING if it is unavailable.
 * - FC_E_STALE (see node/state/sources/harvester.h), FC_E_BOUND, FC_E_FORMAT or FC_E_FULL. */
FC_MUST_USE enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *crawl,
                                     struct fc_error *error);

/* Reads a page's body; `body` must be empty. */
FC_MUST_USE enum fc_err fc_crawl_read_body(const struct fc_crawl *crawl,
                                           const struct fc_crawl_page *page,
                                           struct fc_spill_text *body);

/* Call after processing all pages: saves the cache validators for the next crawl, and deletes the
 * bodies (or only the superseded ones). */
FC_MUST_USE enum fc_err fc_crawl_commit(const struct fc_crawl *crawl);

/* Deletes the bodies, as if this crawl had fetched nothing. */
FC_MUST_USE enum fc_err fc_crawl_discard(const struct fc_crawl *crawl);

/* Deletes all bodies, and forgets earlier crawls too. */
FC_MUST_USE enum fc_err fc_crawl_forget(const struct fc_crawl *crawl);
void fc_crawl_finish(struct fc_crawl *crawl);

#endif
