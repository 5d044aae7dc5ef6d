/* Harvester for DCAT catalogues in any syntax, including paged ones, as portals serve them. It also
 * reads catalogue files in the other formats that have a converter.
 *
 * Some catalogues only list the URLs of their datasets. Each such "listed document" is crawled as a
 * further page, and joined to the catalogue at the end (listed_documents.h). */
#include <string.h>

#include "node/formats/convert/json_map/skim.h"
#include "node/formats/input/catalogue_file.h"
#include "node/ingest/crawl/media_type.h"
#include "node/ingest/harvesters/dcat_paging.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/listed_documents.h"
#include "node/ingest/harvesters/portal_addresses.h"
#include "node/state/sources/harvester.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"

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
    nullptr};

/* Whether the JSON-LD refers to a context by URL, other than schema.org's. Such a catalogue need
 * not mention DCAT at all. */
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
    enum fc_rdf_syntax syntax = fc_media_detect_syntax(page->media_type, page->url, body);
    bool schema_org = fc_span_contains(body, "schema.org") &&
                      (fc_span_contains(body, "Dataset") || fc_span_contains(body, "DataCatalog"));
    return syntax != 0 && body.len > 0 &&
           (fc_span_contains(body, "ns/dcat") || fc_span_contains(body, "dcat:") || schema_org ||
            (syntax == FC_RDF_JSON_LD && has_remote_context(body)));
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    struct fc_error parse_error = {};
    bool html = fc_media_is_html(page->media_type, page->body);
    enum fc_rdf_syntax syntax = fc_media_detect_syntax(page->media_type, page->url, page->body);
    if (!syntax && !fc_catalogue_file_is_converted(page->body)) {
        return fc_error_set(error, FC_E_FORMAT, "%s",
                            html ? "it is a web page, not a catalogue"
                                 : "it is not in a supported catalogue format");
    }

    const struct fc_catalogue_file file = {page->url, page->final_url, page->body};
    const struct fc_file_format format = {.otherwise = syntax};
    const struct fc_listing_size before = fc_listing_size(catalogue->rdf);
    enum fc_err err = fc_catalogue_file_add(catalogue, &file, &format, &parse_error);
    /* For a listed document, note which dataset the newly added statements describe. */
    if (err == FC_OK && fc_listing_is_document(page->url)) {
        err = fc_listing_record_document(catalogue->rdf, before, page->url);
        if (err == FC_E_FORMAT)
            fc_rdf_say(&parse_error, 0, 0, "%s",
                       fc_catalogue_lacks_context(catalogue) ? "its JSON-LD context is unavailable"
                                                             : "it describes nothing");
    }

    if (err != FC_OK && parse_error.line)
        (void)fc_error_set(error, err, "line %u: %s", parse_error.line, parse_error.text);
    else if (err != FC_OK && parse_error.text[0])
        (void)fc_error_set(error, err, "%s", parse_error.text);
    return err;
}

/* Passes links on, and notes whether there were any. */
struct paging {
    const struct fc_source_link_sink *link_sink;
    bool paged;
};

static void add_page(void *ctx, const char *address)
{
    struct paging *paging = ctx;
    paging->paged = true;
    paging->link_sink->add(paging->link_sink->ctx, address);
}

/* Reports the catalogue's next pages, and then the documents that this page lists. */
static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_link_sink *link_sink)
{
    struct paging paging = {link_sink, false};
    if (!fc_listing_is_document(page->url))
        fc_dcat_paging_next(catalogue->rdf, page, &(struct fc_source_link_sink){&paging, add_page});
    /* The last page of a paged catalogue has no next link, but shows its paging by a Hydra type. */
    bool paged = paging.paged ||
                 fc_rdf_find_iri(catalogue->rdf, FC_HYDRA "PagedCollection") != FC_RDF_NONE ||
                 fc_rdf_find_iri(catalogue->rdf, FC_HYDRA "PartialCollectionView") != FC_RDF_NONE;
    fc_listing_report_documents(catalogue->rdf, page, paged, link_sink);
}

/* If a listed document is unavailable, its last copy is used. Without any other page, the harvest
 * is partial. */
static enum fc_source_page_impact missing_page_impact(const char *url)
{
    return fc_listing_is_document(url) ? FC_SOURCE_PAGE_LISTED : FC_SOURCE_PAGE_PARTIAL;
}

const struct fc_harvester fc_dcat_harvester = {.name = "dcat",
                                               .discovery_urls = conventional_paths,
                                               .recognises = recognises,
                                               .read = read_page,
                                               .find_next_pages = next_pages,
                                               .reduce_history = fc_listing_resolve,
                                               .missing_page_impact = missing_page_impact};
