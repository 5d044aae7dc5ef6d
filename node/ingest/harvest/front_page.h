/* The scope of discovery. A catalogue is looked for only below the address that the operator gave,
 * so a mistyped address, or the page of one dataset or organisation, never leads to the whole
 * portal. All URLs are absolute. */
#ifndef FC_NODE_INGEST_HARVEST_FRONT_PAGE_H
#define FC_NODE_INGEST_HARVEST_FRONT_PAGE_H

#include "node/os/fetch.h"

enum { FC_FRONT_PAGE_FOLDERS = 4 };

struct fc_front_page {
    char folders[FC_FRONT_PAGE_FOLDERS][FC_FETCH_URL_BYTES]; /* to look in; each ends in a slash */
    size_t count;
    bool is_root; /* the address is the front page of its host */
    /* The address redirects to a page outside itself, as sites do with unknown addresses. */
    bool redirected_away;
};

enum fc_front_page_link {
    FC_FRONT_PAGE_LINK_OWN,     /* it describes this page's subject */
    FC_FRONT_PAGE_LINK_WIDER,   /* it covers more than this page does */
    FC_FRONT_PAGE_LINK_UNKNOWN, /* counts as OWN, unless the host's front page has the same link */
};

/* Works out which folders to search. `final` is the URL after redirects, and `exists` says whether
 * it answered with status 200. */
void fc_front_page_read(const char *start_url, const char *final, bool exists,
                        struct fc_front_page *front);

/* Classifies the catalogue that a page other than the host's front page links to. */
enum fc_front_page_link fc_front_page_classify_link(const char *page, const char *link);

#endif
