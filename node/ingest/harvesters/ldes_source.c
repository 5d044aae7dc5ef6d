/* Harvester for Linked Data Event Streams (LDES). A stream is a history of changes, whose pages are
 * linked as a tree. All pages are read, and then reduced to the latest state of each resource. */
#include "node/ingest/harvesters/harvesters.h"

#include <string.h>

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/harvesters/ldes_state.h"

static const char *const conventional_paths[] = {nullptr}; /* no conventional paths */

/* Returns a file name from which the page's syntax can be guessed. It has the extension for the
 * media type, since many URLs have none. For an unknown media type, it is the URL. */
static const char *name_of(const struct fc_source_page *page)
{
    static const char *const names[][2] = {
        {"application/trig", "page.trig"},    {"application/ld+json", "page.jsonld"},
        {"application/n-quads", "page.nq"},   {"text/turtle", "page.ttl"},
        {"application/n-triples", "page.nt"},
    };
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++)
        if (strcmp(page->media_type, names[i][0]) == 0)
            return names[i][1];
    return page->final_url;
}

static bool recognises(const struct fc_source_page *page)
{
    return fc_span_contains(page->body, "w3id.org/ldes#") &&
           fc_span_contains(page->body, "EventStream") &&
           fc_rdf_guess(name_of(page), page->body) != 0;
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    struct fc_error parse_error = {};
    enum fc_rdf_syntax syntax = fc_rdf_guess(name_of(page), page->body);
    if (!syntax)
        return fc_error_set(error, FC_E_FORMAT, "the response is not a page of an event stream");
    enum fc_err err =
        fc_catalogue_add(catalogue, page->url, syntax, page->body, page->final_url, &parse_error);
    if (err != FC_OK && parse_error.line)
        (void)fc_error_set(error, err, "line %u: %s", parse_error.line, parse_error.text);
    else if (err != FC_OK && parse_error.text[0])
        (void)fc_error_set(error, err, "%s", parse_error.text);
    return err;
}

/* Follows links down the tree, or from the stream's description to the tree's root. */
static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_link_sink *link_sink)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(catalogue->rdf, &count);
    fc_rdf_id view = fc_rdf_find_iri(catalogue->rdf, FC_TREE "view");
    bool is_tree_node = fc_rdf_find_iri(catalogue->rdf, FC_TREE "relation") != FC_RDF_NONE ||
                        fc_rdf_find_iri(catalogue->rdf, FC_TREE "member") != FC_RDF_NONE;
    fc_dcat_pages_each_next(catalogue->rdf, link_sink->ctx, link_sink->add);
    /* A page without relations or members only describes the stream. Its tree:view leads to the
     * root. */
    for (size_t i = 0; i < count && !is_tree_node && view != FC_RDF_NONE; i++) {
        struct fc_rdf_term target = fc_rdf_term(catalogue->rdf, triples[i].o);
        if (triples[i].p == view && target.kind == FC_RDF_IRI &&
            !fc_span_eq(target.text, fc_span_str(page->final_url)))
            link_sink->add(link_sink->ctx, (const char *)target.text.data);
    }
    if (page->next_link[0])
        link_sink->add(link_sink->ctx, page->next_link);
}

static enum fc_err reduce_to_state(struct fc_catalogue *catalogue)
{
    struct fc_rdf *state = nullptr;
    enum fc_err err = FC_OK;
    if (catalogue->rdf)
        err = fc_ldes_state_build(catalogue->rdf, &state, &catalogue->inventory);
    if (err == FC_OK && state) {
        fc_rdf_destroy(catalogue->rdf);
        catalogue->rdf = state;
    }
    return err;
}

const struct fc_harvester fc_ldes_harvester = {.name = "ldes",
                                               .discovery_urls = conventional_paths,
                                               .recognises = recognises,
                                               .read = read_page,
                                               .find_next_pages = next_pages,
                                               .reduce_history = reduce_to_state,
                                               .pages_expire = true,
                                               .keeps_pages = true};
