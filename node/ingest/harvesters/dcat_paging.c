#include "node/ingest/harvesters/dcat_paging.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/pagination.h"
#include "node/state/sources/harvester.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/url.h"

enum { PIVEAU_PAGE = 100 }; /* the default page size of the portal software piveau */

struct page_links {
    const struct fc_source_page *page;
    const struct fc_source_link_sink *link_sink;
    bool linked; /* the page has a link to a next page */
};

/* Adds the page's own URL, with another value for one parameter. */
static void link_with_parameter(const struct page_links *paging, const char *name,
                                const char *value)
{
    char url[FC_FETCH_URL_BYTES];
    fc_url_query_without(paging->page->final_url, (const char *const[]){name, nullptr}, url);
    if (fc_url_query_add(url, name, value))
        paging->link_sink->add(paging->link_sink->ctx, url);
}

/* Returns the last segment of the URL's path, with its leading slash. */
static struct fc_span file_name(const char *url)
{
    size_t len = strcspn(url, "?#");
    const char *slash = memrchr(url, '/', len);
    return slash ? fc_span(slash, (size_t)(url + len - slash)) : fc_span(url, 0);
}

/* Whether a link on the page `from` seems to come from CKAN's DCAT extension: both name the same
 * file "catalog.*", and the link has only that extension's parameters.
 *
 * Only the page number of such a link is reliable. The extension repeats a filter without encoding
 * it, and builds the link from a configured address that may lack the portal's path. */
static bool is_ckan_link(const char *from, const char *link)
{
    static const char *const known[] = {"page", "q", "fq", "modified_since", "profiles", nullptr};
    char rest[FC_FETCH_URL_BYTES];
    fc_url_query_without(link, known, rest);
    return !strchr(rest, '?') && fc_span_begins(file_name(link), fc_span_str("/catalog.")) &&
           fc_span_eq(file_name(link), file_name(from));
}

static void follow_link(void *ctx, const char *link)
{
    struct page_links *paging = ctx;
    char number[FC_FETCH_URL_BYTES];
    paging->linked = true;
    if (is_ckan_link(paging->page->final_url, link) && fc_url_query_get(link, "page", number))
        link_with_parameter(paging, "page", number);
    else
        paging->link_sink->add(paging->link_sink->ctx, link);
}

static uint64_t query_number(const char *url, const char *name, uint64_t fallback)
{
    char value[FC_FETCH_URL_BYTES];
    return fc_url_query_get(url, name, value) ? strtoull(value, nullptr, 10) : fallback;
}

/* Whether this is a page from piveau that has datasets but no Hydra paging. piveau lists datasets
 * by offset and limit, and need not link to further pages. Its list ends with an empty page. */
static bool is_piveau_page(const struct fc_rdf *rdf, const char *url)
{
    char type[FC_FETCH_URL_BYTES];
    return fc_url_query_get(url, "valueType", type) && strcmp(type, "metadata") == 0 &&
           fc_rdf_find_iri(rdf, FC_DCAT "Dataset") != FC_RDF_NONE &&
           fc_rdf_find_iri(rdf, FC_HYDRA "totalItems") == FC_RDF_NONE;
}

void fc_dcat_paging_next(const struct fc_rdf *rdf, const struct fc_source_page *page,
                         const struct fc_source_link_sink *link_sink)
{
    struct page_links paging = {page, link_sink, page->next_link[0] != 0};
    fc_dcat_pages_each_next(rdf, &paging, follow_link);
    if (page->next_link[0])
        link_sink->add(link_sink->ctx, page->next_link);
    if (!paging.linked && is_piveau_page(rdf, page->final_url)) {
        char offset[24];
        (void)snprintf(offset, sizeof offset, "%" PRIu64,
                       query_number(page->final_url, "offset", 0) +
                           query_number(page->final_url, "limit", PIVEAU_PAGE));
        link_with_parameter(&paging, "offset", offset);
    }
}
