/* Pagination: detects whether a file is a whole catalogue or only some of its pages, from Hydra's
 * PagedCollection and PartialCollectionView (CKAN, udata, GeoNetwork, piveau and fedcat) and TREE's
 * relations (Linked Data Event Streams). */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PAGINATION_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PAGINATION_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_pages {
    bool part;               /* some pages are missing */
    uint64_t page, pages;    /* page number (for a single page) and page count; 0: unknown */
    uint64_t entries, total; /* in the file, and overall; total 0: unknown */
    const char *next;        /* URL of a missing page, owned by the graph; or NULL */
};

/* Works out which pages a sorted graph contains. */
void fc_dcat_pages_read(const struct fc_rdf *rdf, struct fc_dcat_pages *pages);

/* Calls back with the URLs that follow a page: the next page, or all children in a tree. */
void fc_dcat_pages_each_next(const struct fc_rdf *rdf, void *ctx,
                             void (*each)(void *ctx, const char *address));

#endif
