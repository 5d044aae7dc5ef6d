/* Harvester for DCAT catalogues in any syntax, including paged ones, as portals serve them, and for
 * catalogue files in the formats that have a converter. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/json_map/skim.h"
#include "node/formats/dcat_import/pagination.h"
#include "node/formats/input/catalogue_file.h"
#include "node/ingest/crawl/media_type.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/listed_documents.h"
#include "node/ingest/harvesters/portal_addresses.h"
#include "node/state/sources/harvester.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/url.h"

/* Conventional paths, relative to a portal's front page. */
static const char *const conventional_paths[] = {
    "catalog.ttl", /* CKAN, earlier udata */
    "catalog.rdf",
    "catalog.jsonld",
    "api/1/site/catalog.ttl",                              /* udata */
    "api/hub/repo/datasets?valueType=metadata&hydra=true", /* piveau */
    "api/feed/dcat-ap/3.0.0.json",                         /* ArcGIS Hub */
    "api/feed/dcat-ap/2.1.1.json",
    "dcat/catalog.ttl", /* fedcat */
    "data.json",        /* Socrata, DKAN */
    FC_DKAN_PACKAGES,
    NULL};

/* With a remote context, a catalogue need not mention DCAT at all. */
static bool has_remote_context(struct fc_span body)
{
    const uint8_t *brace = memchr(body.data, '{', body.len);
    if (!brace)
        return false;
    struct fc_span object = fc_span(brace, body.len - (size_t)(brace - body.data));
    struct fc_span context = fc_json_skim_member(object, "@context");
    return context.len > 0 && context.data[0] != '{' && !fc_span_contains(context, "schema.org");
}

static bool recognises(const struct fc_source_page *page)
{
    struct fc_span body = page->body;
    if (fc_catalogue_file_is_converted(body))
        return true;
    enum fc_rdf_syntax syntax = fc_media_syntax(page->type, page->url, body);
    bool schema_org = fc_span_contains(body, "schema.org") &&
                      (fc_span_contains(body, "Dataset") || fc_span_contains(body, "DataCatalog"));
    return syntax != 0 && body.len > 0 &&
           (fc_span_contains(body, "ns/dcat") || fc_span_contains(body, "dcat:") || schema_org ||
            (syntax == FC_RDF_JSON_LD && has_remote_context(body)));
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *fault)
{
    struct fc_error parse_error = {0};
    bool html = fc_media_is_html(page->type, page->body);
    enum fc_rdf_syntax syntax = fc_media_syntax(page->type, page->url, page->body);
    if (!syntax && !fc_catalogue_file_is_converted(page->body)) {
        return fc_error_set(fault, FC_E_FORMAT, "%s",
                            html ? "it is a web page, not a catalogue"
                                 : "it is not in a supported catalogue format");
    }

    const struct fc_catalogue_file file = {page->url, page->from, page->body};
    const struct fc_file_format format = {.otherwise = syntax};
    const struct fc_listing_size before = fc_listing_size(catalogue->rdf);
    enum fc_err err = fc_catalogue_file_add(catalogue, &file, &format, &parse_error);
    if (err == FC_OK && fc_listing_is_document(page->url)) {
        err = fc_listing_note(catalogue->rdf, before, page->url);
        if (err == FC_E_FORMAT)
            fc_rdf_say(&parse_error, 0, 0, "%s",
                       fc_catalogue_lacks_context(catalogue) ? "its JSON-LD context is unavailable"
                                                             : "it describes nothing");
    }

    if (err != FC_OK && parse_error.line)
        fc_error_set(fault, err, "line %u: %s", parse_error.line, parse_error.text);
    else if (err != FC_OK && parse_error.text[0])
        fc_error_set(fault, err, "%s", parse_error.text);
    return err;
}

/* Passes links on, and notes whether there were any. */
struct paging {
    const struct fc_source_leads *leads;
    bool paged;
};

static void add_page(void *ctx, const char *address)
{
    struct paging *paging = ctx;
    paging->paged = true;
    paging->leads->add(paging->leads->ctx, address);
}

enum { PIVEAU_PAGE = 100 }; /* its default limit */

struct page_links {
    const struct fc_source_page *page;
    const struct fc_source_leads *leads;
    bool linked;
};

/* Adds the page's own URL, with another value for one parameter. */
static void link_with_parameter(const struct page_links *paging, const char *name,
                                const char *value)
{
    char url[FC_FETCH_URL_BYTES];
    fc_url_query_without(paging->page->from, (const char *const[]){name, NULL}, url);
    if (fc_url_query_add(url, name, value))
        paging->leads->add(paging->leads->ctx, url);
}

static struct fc_span file_name(const char *url)
{
    size_t len = strcspn(url, "?#");
    const char *slash = memrchr(url, '/', len);
    return slash ? fc_span(slash, (size_t)(url + len - slash)) : fc_span(url, 0);
}

/* CKAN's DCAT extension repeats a filter in its links without encoding it, and builds them from a
 * configured address that may lack the portal's path. Only their page number is reliable. */
static bool is_ckan_link(const char *from, const char *link)
{
    static const char *const known[] = {"page", "q", "fq", "modified_since", "profiles", NULL};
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
    if (is_ckan_link(paging->page->from, link) && fc_url_query_get(link, "page", number))
        link_with_parameter(paging, "page", number);
    else
        paging->leads->add(paging->leads->ctx, link);
}

static uint64_t query_number(const char *url, const char *name, uint64_t fallback)
{
    char value[FC_FETCH_URL_BYTES];
    return fc_url_query_get(url, name, value) ? strtoull(value, NULL, 10) : fallback;
}

/* piveau lists the datasets of a catalogue by offset and limit, and need not link to further pages.
 * Its list ends with an empty page. */
static bool is_piveau_page(const struct fc_rdf *rdf, const char *url)
{
    char type[FC_FETCH_URL_BYTES];
    return fc_url_query_get(url, "valueType", type) && strcmp(type, "metadata") == 0 &&
           fc_rdf_find_iri(rdf, FC_DCAT "Dataset") != FC_RDF_NONE &&
           fc_rdf_find_iri(rdf, FC_HYDRA "totalItems") == FC_RDF_NONE;
}

/* Reports the pages that follow `page`. `rdf` has only this page's statements. */
static void dcat_paging_next(const struct fc_rdf *rdf, const struct fc_source_page *page,
                             const struct fc_source_leads *leads)
{
    struct page_links paging = {page, leads, page->next[0] != 0};
    fc_dcat_pages_next(rdf, &paging, follow_link);
    if (page->next[0])
        leads->add(leads->ctx, page->next);
    if (!paging.linked && is_piveau_page(rdf, page->from)) {
        char offset[24];
        (void)snprintf(offset, sizeof offset, "%" PRIu64,
                       query_number(page->from, "offset", 0) +
                           query_number(page->from, "limit", PIVEAU_PAGE));
        link_with_parameter(&paging, "offset", offset);
    }
}

static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_leads *leads)
{
    struct paging paging = {leads, false};
    if (!fc_listing_is_document(page->url))
        dcat_paging_next(catalogue->rdf, page, &(struct fc_source_leads){&paging, add_page});
    bool paged = paging.paged ||
                 fc_rdf_find_iri(catalogue->rdf, FC_HYDRA "PagedCollection") != FC_RDF_NONE ||
                 fc_rdf_find_iri(catalogue->rdf, FC_HYDRA "PartialCollectionView") != FC_RDF_NONE;
    fc_listing_documents(catalogue->rdf, page, paged, leads);
}

static enum fc_source_lack impact_of_loss(const char *url)
{
    return fc_listing_is_document(url) ? FC_SOURCE_LACKS_LISTED : FC_SOURCE_LACKS_PART;
}

const struct fc_harvester fc_dcat_harvester = {.name = "dcat",
                                               .places = conventional_paths,
                                               .is = recognises,
                                               .read = read_page,
                                               .next = next_pages,
                                               .settle = fc_listing_settle,
                                               .without = impact_of_loss};
