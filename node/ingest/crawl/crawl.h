/* HTTP crawler that downloads the pages of a source's catalogue, as the first step of a harvest. It
 * sends one request at a time with a pause in between, uses conditional requests, honours
 * Retry-After, and resumes after an interruption without fetching a page twice. What depends on the
 * source's protocol is left to its "harvester" (harvester.h).
 *
 * Call fc_crawl_run, read the pages with fc_crawl_read_body, and then call fc_crawl_commit or
 * fc_crawl_discard.
 *
 * In the source's folder, seen.ndjson lists the pages of the last harvest with their ETags and
 * dates. The folder pages/ holds the downloaded bodies. They are deleted after the harvest, unless
 * `keeps_bodies` is set. */
#ifndef FC_NODE_INGEST_CRAWL_CRAWL_H
#define FC_NODE_INGEST_CRAWL_CRAWL_H

#include "node/ingest/crawl/credential.h"
#include "node/state/sources/harvester.h"
#include "store/util/os/spill.h"

enum {
    FC_CRAWL_PAGES_MAX = 100000,
    /* Some portals name a next page for ever. The crawl stops following their links after this many
     * consecutive pages without new entries, and reports the catalogue as incomplete. */
    FC_CRAWL_IDLE_PAGES_MAX = 20,
    /* replaces that limit for empty pages, where those are usual */
    FC_CRAWL_EMPTY_PAGES_MAX = 1000,
};

static constexpr uint64_t FC_CRAWL_PAGE_BYTES_MAX =
    (uint64_t)64 << 30; /* decompressed; stops endless responses */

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
    /* A penalty that enforces the two limits on pages without new entries. The `examine_page`
     * callback sets it to:
     * - 0 if the page has new entries;
     * - 1 for an empty page of a source where those are usual;
     * - 50 otherwise, which is FC_CRAWL_EMPTY_PAGES_MAX / FC_CRAWL_IDLE_PAGES_MAX. */
    unsigned waste;
    /* The sum of the penalties of the pages that led here, since the last page with new entries.
     * Links are not followed once the sum reaches FC_CRAWL_EMPTY_PAGES_MAX. */
    unsigned chain_waste;
    unsigned file; /* its body is in pages/<file>; 0 if no body is stored */
    bool fresh;    /* downloaded in this crawl */
    bool final;    /* the server or the harvester says that it will never change */
    bool lost;     /* it could not be fetched, and no stored copy stands in */
    bool gone;     /* it is lost with status 404 or 410, and the last crawl had lost it too */
    bool erased;   /* it is lost because the copy from an earlier crawl was deleted */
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

/* The result of a crawl. It may be zero-initialised. */
struct fc_crawl {
    struct fc_crawl_page *pages;
    size_t count, cap;
    bool keeps_bodies; /* the bodies stay on disk for the next crawl */
    bool unchanged;    /* no page changed: there are no bodies to read */
    enum fc_crawl_refusal refusal;
    uint64_t bytes;    /* the total size of the bodies downloaded */
    uint64_t retry_ms; /* the server's Retry-After; 0: none */
    char missing[300]; /* if the catalogue is incomplete, the first missing page and why; else "" */
    const char *folder; /* the source's folder; borrowed from the setup */
};

struct fc_crawl_setup {
    const struct fc_harvester *harvester;   /* the source's harvester */
    const char *url, *folder;               /* the first page, and the source's folder */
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
 * - FC_E_AGAIN: the source is temporarily unavailable, and the next run resumes here.
 * - FC_E_DENIED, FC_E_MISSING: the server refused a required page, or does not have it.
 * - FC_E_STALE: the harvester cannot use its saved state, and must fetch everything again.
 * - FC_E_BOUND: a page is too large, or there are too many.
 * - FC_E_FORMAT: a required page is not a catalogue page.
 * - FC_E_FULL: there is too little disk space. */
enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *crawl,
                         struct fc_error *error);

/* Reads a page's body; `body` must be empty. */
enum fc_err fc_crawl_read_body(const struct fc_crawl *crawl, const struct fc_crawl_page *page,
                               struct fc_spill_text *body);

/* Call after processing all pages. Saves the list of pages for the next crawl, and deletes the
 * bodies. With `keeps_bodies`, it deletes only those that no page uses any more. */
enum fc_err fc_crawl_commit(const struct fc_crawl *crawl);

/* Deletes the bodies, as if this crawl had fetched nothing. */
enum fc_err fc_crawl_discard(const struct fc_crawl *crawl);

/* Deletes all bodies, and forgets earlier crawls too. */
enum fc_err fc_crawl_forget(const struct fc_crawl *crawl);
void fc_crawl_finish(struct fc_crawl *crawl);

#endif
