/* Whether a file is a whole catalogue or some pages of one, as they say themselves: Hydra's
 * PagedCollection and PartialCollectionView (CKAN, udata, GeoNetwork, piveau and this program's
 * own), TREE's relations (Linked Data Event Streams). */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PAGES_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PAGES_H

#include "store/rdf/graph/rdf.h"

struct fc_dcat_pages {
    bool part;               /* some are missing */
    uint64_t page, pages;    /* which one it is, if it is one, and of how many; 0: not known */
    uint64_t entries, total; /* in the file, and in all; total 0: not known */
    const char *next;        /* the address of one that is missing, the graph's own; NULL */
};
/* The graph is sorted. */
void fc_dcat_pages_read(const struct fc_rdf *rdf, struct fc_dcat_pages *pages);
/* Gives the addresses that a page says go on from it: of the next one, or in a tree of all below.
 */
void fc_dcat_pages_next(const struct fc_rdf *rdf, void *ctx,
                        void (*each)(void *ctx, const char *address));

#endif
