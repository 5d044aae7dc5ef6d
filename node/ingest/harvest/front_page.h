/* Limits the search for a catalogue when an operator enters the address of a web page. The search
 * stays below that address. So a mistyped address, or the page of one dataset or organisation,
 * never leads to a harvest of the whole portal. All URLs are absolute. */
#ifndef FC_NODE_INGEST_HARVEST_FRONT_PAGE_H
#define FC_NODE_INGEST_HARVEST_FRONT_PAGE_H

#include "node/os/fetch.h"

enum { FC_FRONT_PAGE_FOLDERS = 4 };

struct fc_front_page {
    /* The base URLs in which to look for a catalogue, best first. Each ends in a slash. */
    char folders[FC_FRONT_PAGE_FOLDERS][FC_FETCH_URL_BYTES];
    size_t count;
    bool is_root; /* the address is the front page of its host */
    /* The address redirects to a page outside itself, as sites do with unknown addresses. */
    bool redirected_away;
};

/* How a catalogue relates to the web page that links to it. */
enum fc_front_page_link {
    FC_FRONT_PAGE_LINK_OWN,     /* it describes this page's subject */
    FC_FRONT_PAGE_LINK_WIDER,   /* it covers more than this page does */
    FC_FRONT_PAGE_LINK_UNKNOWN, /* counts as OWN, unless the host's front page has the same link */
};

/* Fills in `front` for the address `start_url`. `final` is the URL after redirects, and `exists`
 * says whether it answered with status 200. */
void fc_front_page_find_scope(const char *start_url, const char *final, bool exists,
                              struct fc_front_page *front);

/* Classifies the catalogue that a page other than the host's front page links to. */
enum fc_front_page_link fc_front_page_classify_link(const char *page, const char *link);

#endif
