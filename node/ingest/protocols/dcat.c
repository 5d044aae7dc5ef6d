/* Harvester for DCAT catalogues in any syntax, including paged ones, as portals serve them, and for
 * catalogue files in the formats that have a converter. */
#include <stdio.h>
#include <string.h>

#include "node/formats/files/catalogue_file.h"
#include "node/ingest/crawl/media.h"
#include "node/ingest/protocols/harvesters.h"

/* Conventional paths, relative to a portal's front page. */
static const char *const places[] = {
    "catalog.ttl", /* CKAN, earlier udata */
    "catalog.rdf",
    "catalog.jsonld",
    "api/1/site/catalog.ttl",                              /* udata */
    "api/hub/repo/datasets?valueType=metadata&hydra=true", /* piveau */
    "api/feed/dcat-ap/3.0.0.json",                         /* ArcGIS Hub */
    "api/feed/dcat-ap/2.1.1.json",
    "dcat/catalog.ttl", /* fedcat */
    NULL};

static bool is(const struct fc_source_page *page)
{
    struct fc_span body = page->body;
    if (fc_catalogue_file_is_converted(body))
        return true;
    return fc_media_syntax(page->type, page->url, body) != 0 &&
           (memmem(body.data, body.len, "ns/dcat", 7) || memmem(body.data, body.len, "dcat:", 5));
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             char *fault, size_t fault_bytes)
{
    struct fc_rdf_fault found = {0};
    bool html = fc_media_is_html(page->type, page->body);
    enum fc_rdf_syntax syntax = fc_media_syntax(page->type, page->url, page->body);
    if (!syntax && !fc_catalogue_file_is_converted(page->body)) {
        snprintf(fault, fault_bytes, "%s",
                 html ? "it is a web page, not a catalogue"
                      : "it is not in a supported catalogue format");
        return FC_E_FORMAT;
    }
    const struct fc_catalogue_file file = {page->url, page->from, page->body};
    const struct fc_file_format format = {.otherwise = syntax};
    enum fc_err err = fc_catalogue_file_add(catalogue, &file, &format, &found);
    if (err != FC_OK && found.line)
        snprintf(fault, fault_bytes, "line %u: %s", found.line, found.text);
    else if (err != FC_OK && found.text[0])
        snprintf(fault, fault_bytes, "%s", found.text);
    return err;
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    fc_dcat_pages_next(catalogue->rdf, leads->ctx, leads->add);
    if (page->next[0])
        leads->add(leads->ctx, page->next);
}

const struct fc_harvester fc_dcat_harvester = {
    .name = "dcat", .places = places, .is = is, .read = read_page, .next = next};
