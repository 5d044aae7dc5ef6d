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

/* Indexes into `links`. The links before LINK_LAST lead to neighbouring pages, and those up to
 * LINK_TREE_NODE lead forwards. The others lead to the last or the first page, which may be the
 * current one. */
enum {
    LINK_COUNT = sizeof links / sizeof links[0],
    LINK_TREE_NODE = 2,  /* tree:node */
    LINK_LAST = 5,       /* hydra:last, followed by hydra:lastPage */
    LINK_FIRST = 7,      /* hydra:first */
    LINK_FIRST_PAGE = 8, /* hydra:firstPage */
};

struct page_scan {
    const struct fc_rdf *rdf;
    /* The term ids of the `links`, of hydra:totalItems and of hydra:itemsPerPage. */
    fc_rdf_id links[LINK_COUNT], total, per_page;
    fc_rdf_id missing[LINK_COUNT];    /* per link type, a page that is not in the graph */
    const char *first_url, *last_url; /* of the first and the last page, or NULL */
    bool has_views;                   /* the graph uses hydra:PartialCollectionView */
    bool has_neighbours;              /* there are links to neighbouring pages */
    bool has_several_pages;           /* the graph has several pages */
};

static const char *text_of(const struct fc_rdf *rdf, fc_rdf_id id)
{
    return (const char *)fc_rdf_term(rdf, id).text.data;
}

/* Whether the graph contains a linked page, that is, has statements about it. Some portals write
 * the link as a literal, so the page is looked up by its text.
 *
 * Every page also describes the whole collection, which may have the same URL as the first page. So
 * if the graph marks its pages as hydra:PartialCollectionView, the node must have that class.
 * TREE's pages need not. */
static bool is_page_present(const struct page_scan *scan, fc_rdf_id page, bool is_tree_link)
{
    size_t count;
    const struct fc_rdf *rdf = scan->rdf;
    fc_rdf_id node = fc_rdf_term(rdf, page).kind == FC_RDF_BLANK
                         ? page
                         : fc_rdf_find_iri(rdf, text_of(rdf, page));
    if (node == FC_RDF_NONE || !fc_rdf_of(rdf, node, &count))
        return false;
    return is_tree_link || !scan->has_views ||
           fc_rdf_has_type(rdf, node, FC_HYDRA "PartialCollectionView");
}

/* Returns N for a URL with the query parameter page=N, and otherwise 0. */
static uint64_t page_number(const char *address)
{
    for (const char *at = strstr(address, "page="); at; at = strstr(at + 1, "page=")) {
        const char *value = at + strlen("page=");
        size_t digits = strspn(value, "0123456789");
        bool starts_parameter = at > address && strchr("?&", at[-1]);
        bool ends_parameter = value[digits] == '\0' || value[digits] == '&';
        if (starts_parameter && ends_parameter && digits > 0 && digits < 10)
            return strtoull(value, nullptr, 10);
    }
    return 0;
}

/* Records one link between pages. The statement's property is `links[link]`, its subject is a page
 * that the graph has, and its object is the linked page. This sets `pages->page` from the subject's
 * URL, and notes the linked page in `scan->missing` if the graph lacks it. */
static void record_link(struct page_scan *scan, const struct fc_rdf_triple *triple, size_t link,
                        struct fc_dcat_pages *pages)
{
    uint64_t number = page_number(text_of(scan->rdf, triple->s));
    if (link < LINK_LAST)
        scan->has_neighbours = true;
    else if (link < LINK_FIRST)
        scan->last_url = text_of(scan->rdf, triple->o);
    else
        scan->first_url = text_of(scan->rdf, triple->o);
    if (number > 0 && pages->page > 0 && number != pages->page)
        scan->has_several_pages = true;
    if (number > 0)
        pages->page = number;
    if (scan->missing[link] == FC_RDF_NONE &&
        !is_page_present(scan, triple->o, link == LINK_TREE_NODE))
        scan->missing[link] = triple->o;
}

void fc_dcat_pages_each_next(const struct fc_rdf *rdf, void *ctx,
                             void (*each)(void *ctx, const char *address))
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t link = 0; link <= LINK_TREE_NODE; link++) {
        fc_rdf_id id = fc_rdf_find_iri(rdf, links[link]);
        for (size_t i = 0; i < count && id != FC_RDF_NONE; i++)
            if (triples[i].p == id && fc_rdf_term(rdf, triples[i].o).kind != FC_RDF_BLANK)
                each(ctx, text_of(rdf, triples[i].o));
    }
}

static size_t count_datasets(const struct fc_rdf *rdf)
{
    const struct fc_rdf_triple pattern = {.p = fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                                          .o = fc_rdf_find_iri(rdf, FC_DCAT "Dataset")};
    size_t count, datasets = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count && pattern.o != FC_RDF_NONE; i++)
        if (triples[i].p == pattern.p && triples[i].o == pattern.o)
            datasets++;
    return datasets;
}

static void scan_triple(struct page_scan *scan, const struct fc_rdf_triple *triple,
                        struct fc_dcat_pages *pages, uint64_t *per_page)
{
    const struct fc_rdf *rdf = scan->rdf;
    for (size_t i = 0; i < LINK_COUNT; i++)
        if (triple->p == scan->links[i])
            record_link(scan, triple, i, pages);
    if (triple->p == scan->per_page) {
        *per_page = strtoull(text_of(rdf, triple->o), nullptr, 10);
    } else if (triple->p == scan->total &&
               !fc_rdf_has_type(rdf, triple->s, FC_DCAT "Dataset")) { /* not a dataset's total */
        uint64_t total = strtoull(text_of(rdf, triple->o), nullptr, 10);
        if (total > pages->total)
            pages->total = total;
    }
}

void fc_dcat_pages_read(const struct fc_rdf *rdf, struct fc_dcat_pages *pages)
{
    struct page_scan scan = {.rdf = rdf,
                             .total = fc_rdf_find_iri(rdf, FC_HYDRA "totalItems"),
                             .per_page = fc_rdf_find_iri(rdf, FC_HYDRA "itemsPerPage")};
    size_t count;
    uint64_t per_page = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    *pages = (struct fc_dcat_pages){.entries = fc_dcat_count(rdf)};
    for (size_t i = 0; i < LINK_COUNT; i++) {
        scan.links[i] = fc_rdf_find_iri(rdf, links[i]);
        scan.missing[i] = FC_RDF_NONE;
    }
    scan.has_views = fc_rdf_find_iri(rdf, FC_HYDRA "PartialCollectionView") != FC_RDF_NONE;
    for (size_t i = 0; i < count; i++)
        scan_triple(&scan, &triples[i], pages, &per_page);
    /* Go backwards, so that the most reliable link to a missing page wins. */
    for (size_t i = LINK_COUNT; i-- > 0;)
        if (scan.missing[i] != FC_RDF_NONE)
            pages->next = text_of(rdf, scan.missing[i]);

    /* With links, the file is partial if one leads to a missing page, unless there is only one page
     * or the announced total is reached. Without links, only the total tells. */
    bool is_only_page = !scan.has_neighbours && scan.last_url && scan.first_url &&
                        strcmp(scan.last_url, scan.first_url) == 0;
    bool linked = scan.has_neighbours || scan.last_url || scan.first_url;
    bool has_all_datasets = pages->total > 0 && count_datasets(rdf) >= pages->total;
    if (linked)
        pages->part = pages->next && !is_only_page && !has_all_datasets;
    else
        pages->part = pages->total > pages->entries;

    /* Work out "page N of M". N stays unknown for several pages, or if it exceeds M. */
    pages->pages = scan.last_url ? page_number(scan.last_url) : 0;
    if (pages->pages == 0 && per_page > 0)
        pages->pages = (pages->total + per_page - 1) / per_page;
    bool has_first_page = scan.first_url && scan.missing[LINK_FIRST] == FC_RDF_NONE &&
                          scan.missing[LINK_FIRST_PAGE] == FC_RDF_NONE;
    if (pages->page == 0 && has_first_page) /* the link to the first page points here */
        pages->page = 1;
    if (scan.has_several_pages || pages->page > pages->pages)
        pages->page = 0;
}
