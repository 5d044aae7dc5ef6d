#include "node/formats/dcat_import/pagination.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/split.h"
#include "store/rdf/graph/names.h"

#define TREE "https://w3id.org/tree#"

/* Properties that link to another page, the most reliable for finding the next page first. */
static const char *const links[] = {
    FC_HYDRA "next",     FC_HYDRA "nextPage",     TREE "node",
    FC_HYDRA "previous", FC_HYDRA "previousPage", FC_HYDRA "last",
    FC_HYDRA "lastPage", FC_HYDRA "first",        FC_HYDRA "firstPage"};
enum {
    LINKS = sizeof links / sizeof links[0],
    NODE = 2, /* index of tree:node */
    ENDS = 5, /* from this index on: links to the first and last page, which may be this one */
};

struct looking {
    const struct fc_rdf *rdf;
    fc_rdf_id links[LINKS], total, per_page;
    fc_rdf_id missing[LINKS]; /* per link type, a page that is not in the graph */
    const char *ends[2];      /* URLs of the last and the first page */
    bool views;               /* pages are nodes separate from the collection */
    bool leads_on;            /* there are links to neighbouring pages */
    bool several;             /* the graph has several pages */
};

static const char *text_of(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return (const char *)fc_rdf_term(rdf, id).text.data;
}

/* A page is present if the graph describes it. Some portals write its URL as a literal. The
 * collection, which appears on every page, may have the same URL as the first page. */
static bool is_here(const struct looking *looking, fc_rdf_id page, bool tree)
{
    size_t count;
    const struct fc_rdf *rdf = looking->rdf;
    fc_rdf_id node = fc_rdf_term(rdf, page).kind == FC_RDF_BLANK
                         ? page
                         : fc_rdf_find_iri(rdf, text_of(rdf, page));
    if (node == FC_RDF_NONE || !fc_rdf_of(rdf, node, &count))
        return false;
    return tree || !looking->views || fc_rdf_has_type(rdf, node, FC_HYDRA "PartialCollectionView");
}

/* N in ...?page=N, or 0. */
static uint64_t page_number(const char *address)
{
    for (const char *at = address; (at = strstr(at, "page=")); at++) {
        size_t digits = strspn(at + 5, "0123456789");
        if (at > address && strchr("?&", at[-1]) && digits > 0 && digits < 10 &&
            (at[5 + digits] == '\0' || at[5 + digits] == '&'))
            return strtoull(at + 5, NULL, 10);
    }
    return 0;
}

static void follow(struct looking *looking, const struct fc_rdf_triple *triple, size_t link,
                   struct fc_dcat_pages *pages)
{
    uint64_t number = page_number(text_of(looking->rdf, triple->s));
    if (link < ENDS)
        looking->leads_on = true;
    else
        looking->ends[link >= ENDS + 2] = text_of(looking->rdf, triple->o);
    if (number > 0 && pages->page > 0 && number != pages->page)
        looking->several = true;
    pages->page = number > 0 ? number : pages->page;
    if (looking->missing[link] == FC_RDF_NONE && !is_here(looking, triple->o, link == NODE))
        looking->missing[link] = triple->o;
}

void fc_dcat_pages_next(const struct fc_rdf *rdf, void *ctx,
                        void (*each)(void *ctx, const char *address))
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t link = 0; link <= NODE; link++) {
        fc_rdf_id id = fc_rdf_find_iri(rdf, links[link]);
        for (size_t i = 0; i < count && id != FC_RDF_NONE; i++)
            if (all[i].p == id && fc_rdf_term(rdf, all[i].o).kind != FC_RDF_BLANK)
                each(ctx, text_of(rdf, all[i].o));
    }
}

static size_t count_datasets(const struct fc_rdf *rdf)
{
    const struct fc_rdf_triple like = {.p = fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                                       .o = fc_rdf_find_iri(rdf, FC_DCAT "Dataset")};
    size_t count, datasets = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count && like.o != FC_RDF_NONE; i++)
        datasets += all[i].p == like.p && all[i].o == like.o;
    return datasets;
}

static void look_at(struct looking *looking, const struct fc_rdf_triple *triple,
                    struct fc_dcat_pages *pages, uint64_t *per_page)
{
    const struct fc_rdf *rdf = looking->rdf;
    for (size_t i = 0; i < LINKS; i++)
        if (triple->p == looking->links[i])
            follow(looking, triple, i, pages);
    if (triple->p == looking->per_page) {
        *per_page = strtoull(text_of(rdf, triple->o), NULL, 10);
    } else if (triple->p == looking->total &&
               !fc_rdf_has_type(rdf, triple->s, FC_DCAT "Dataset")) { /* a dataset's own */
        uint64_t total = strtoull(text_of(rdf, triple->o), NULL, 10);
        pages->total = total > pages->total ? total : pages->total;
    }
}

void fc_dcat_pages_read(const struct fc_rdf *rdf, struct fc_dcat_pages *pages)
{
    struct looking looking = {.rdf = rdf,
                              .total = fc_rdf_find_iri(rdf, FC_HYDRA "totalItems"),
                              .per_page = fc_rdf_find_iri(rdf, FC_HYDRA "itemsPerPage")};
    size_t count;
    uint64_t per_page = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    *pages = (struct fc_dcat_pages){.entries = fc_dcat_count(rdf)};
    for (size_t i = 0; i < LINKS; i++) {
        looking.links[i] = fc_rdf_find_iri(rdf, links[i]);
        looking.missing[i] = FC_RDF_NONE;
    }
    looking.views = fc_rdf_find_iri(rdf, FC_HYDRA "PartialCollectionView") != FC_RDF_NONE;
    for (size_t i = 0; i < count; i++)
        look_at(&looking, &all[i], pages, &per_page);
    for (size_t i = LINKS; i-- > 0;)
        if (looking.missing[i] != FC_RDF_NONE)
            pages->next = text_of(rdf, looking.missing[i]);
    bool one = !looking.leads_on && looking.ends[0] && looking.ends[1] &&
               strcmp(looking.ends[0], looking.ends[1]) == 0;
    bool linked = looking.leads_on || looking.ends[0] || looking.ends[1];
    bool enough = pages->total > 0 && count_datasets(rdf) >= pages->total;
    pages->part = linked ? pages->next && !one && !enough : pages->total > pages->entries;
    pages->pages = looking.ends[0] ? page_number(looking.ends[0]) : 0;
    if (pages->pages == 0 && per_page > 0)
        pages->pages = (pages->total + per_page - 1) / per_page;
    bool first = looking.ends[1] && looking.missing[ENDS + 2] == FC_RDF_NONE &&
                 looking.missing[ENDS + 3] == FC_RDF_NONE;
    if (pages->page == 0 && first) /* the link to the first page points here */
        pages->page = 1;
    if (looking.several || pages->page > pages->pages)
        pages->page = 0;
}
