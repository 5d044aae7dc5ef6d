/* Pagination: detects whether a file is a whole catalogue or only some of its pages, from Hydra's
 * PagedCollection and PartialCollectionView (CKAN, udata, GeoNetwork, piveau and fedcat) and TREE's
 * relations (Linked Data Event Streams). */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PAGINATION_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PAGINATION_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_pages {
    bool part; /* some pages are missing */
    /* The graph is page number `page` of `pages`. Either is 0 if it is unknown, and `page` is also
     * 0 if the graph has several pages. */
    uint64_t page, pages;
    /* The number of entries in the graph, and the number that the source announces for all pages,
     * or 0. */
    uint64_t entries, total;
    const char *next; /* URL of a missing page, owned by the graph; or NULL */
};

/* Determines which pages a sorted graph contains. */
void fc_dcat_pages_read(const struct fc_rdf *rdf, struct fc_dcat_pages *pages);

/* Calls back with the URLs that follow a page: the next page, or all children in a tree. */
void fc_dcat_pages_each_next(const struct fc_rdf *rdf, void *ctx,
                             void (*each)(void *ctx, const char *address));

#endif
