#include "node/ingest/harvest/redirected_pages.h"

#include <stdlib.h>

#include "store/rdf/graph/names.h"

enum fc_err fc_redirected_pages_join(const struct fc_crawl *visit, struct fc_rdf *rdf)
{
    fc_rdf_id *names = NULL;
    for (size_t i = 0; rdf && i < visit->count; i++) {
        const struct fc_crawl_page *page = &visit->pages[i];
        fc_rdf_id linked = page->from ? fc_rdf_find_iri(rdf, page->url) : FC_RDF_NONE;
        fc_rdf_id own = page->from ? fc_rdf_find_iri(rdf, page->from) : FC_RDF_NONE;
        if (linked == FC_RDF_NONE || own == FC_RDF_NONE)
            continue;
        if (!names) {
            uint32_t terms = fc_rdf_term_count(rdf);
            names = calloc(terms, sizeof *names);
            if (!names)
                return FC_E_NOMEM;
            for (uint32_t id = 0; id < terms; id++)
                names[id] = FC_RDF_NONE;
            fc_rdf_sort(rdf);
        }
        if (fc_rdf_has_type(rdf, own, FC_HYDRA "PagedCollection") ||
            fc_rdf_has_type(rdf, own, FC_HYDRA "PartialCollectionView"))
            names[own] = linked;
    }
    if (names)
        fc_rdf_rename(rdf, names);
    free(names);
    return FC_OK;
}
