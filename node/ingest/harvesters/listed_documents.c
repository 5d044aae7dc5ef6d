/* For example, a catalogue says only <catalogue> dcat:dataset <https://x/trees.ttl>. Three steps
 * follow.
 *
 * First, fc_listing_report_documents queues "https://x/trees.ttl#" for the crawl. The "#", which is
 * not sent, marks it as a document. Second, that document may turn out to describe
 * <https://x/id/trees>, so fc_listing_record_document adds the temporary statement
 * <https://x/trees.ttl#> DESCRIBES <https://x/id/trees>. Third, after all pages, fc_listing_resolve
 * makes the catalogue list <https://x/id/trees> instead, and removes the temporary statements.
 *
 * FAIR Data Points list their members through Linked Data Platform (LDP) containers. */
#include "node/ingest/harvesters/listed_documents.h"

#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_import/catalogue.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"
#include "store/util/url.h"

#define LDP       "http://www.w3.org/ns/ldp#"
#define DESCRIBES "urn:fedcat:describes" /* links a document to its dataset */

/* What is known about each term:
 * - DESCRIBED: it has a property other than a type.
 * - REPORTED: its URL has been handled.
 * - CONTAINER: it is an LDP container.
 * - NESTED: it is a nested catalogue.
 * - REPLACED: it is a listed URL whose dataset has another name.
 * - DISTRIBUTION: it is a dcat:Distribution. */
enum { DESCRIBED = 1, REPORTED = 2, CONTAINER = 4, NESTED = 8, REPLACED = 16, DISTRIBUTION = 32 };

/* The properties that lead to datasets, and to nested catalogues. */
static const char *const listings[] = {FC_DCAT "dataset", FC_DCAT "service", FC_DCAT "resource",
                                       "http://schema.org/dataset", "https://schema.org/dataset"};
static const char *const nestings[] = {FC_DCAT "catalog",
                                       "https://w3id.org/fdp/fdp-o#metadataCatalog",
                                       "http://www.re3data.org/schema/3-0#dataCatalog"};

enum {
    LISTINGS = sizeof listings / sizeof *listings,
    NESTINGS = sizeof nestings / sizeof *nestings
};

/* An analysis of a graph, which shows which resources the graph describes and which it only links
 * to. */
struct listing {
    const struct fc_rdf *rdf;
    /* The term ids in this graph of the two lists of properties above, and of rdf:type,
     * ldp:contains, ldp:membershipResource, DESCRIBES and dcat:Resource. An id is FC_RDF_NONE if
     * the graph lacks the term. */
    fc_rdf_id listings[LISTINGS], nestings[NESTINGS], type, contains, membership, describes,
        resource;
    uint8_t *marks;      /* the flags above, indexed by term id */
    size_t terms, count; /* the numbers of terms and of statements */
    /* The graph itself describes a dataset, or one of the resources that it lists. */
    bool has_datasets;
};

bool fc_listing_is_document(const char *url)
{
    return url[0] && url[strlen(url) - 1] == '#';
}

struct fc_listing_size fc_listing_size(const struct fc_rdf *rdf)
{
    struct fc_listing_size size = {0, 0};
    if (rdf) {
        (void)fc_rdf_all(rdf, &size.plain);
        (void)fc_rdf_named(rdf, &size.named);
    }
    return size;
}

/* Returns a statement by its index. Those of the default graph come first, then the named
 * graphs'. */
static struct fc_rdf_triple triple_at(const struct fc_rdf *rdf, size_t index)
{
    size_t plain, named;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &plain);
    return index < plain ? all[index] : fc_rdf_named(rdf, &named)[index - plain].triple;
}

static bool is_one_of(const fc_rdf_id *ids, size_t count, fc_rdf_id id)
{
    while (count > 0 && ids[count - 1] != id)
        count--;
    return count > 0;
}

/* Looks up the vocabulary and marks the terms. Returns false if memory runs out. */
static bool listing_init(struct listing *listing, const struct fc_rdf *rdf)
{
    const struct fc_listing_size size = fc_listing_size(rdf);
    const fc_rdf_id dataset = fc_rdf_find_iri(rdf, FC_DCAT "Dataset");
    const fc_rdf_id distribution = fc_rdf_find_iri(rdf, FC_DCAT "Distribution");
    *listing = (struct listing){.rdf = rdf,
                                .type = fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                                .contains = fc_rdf_find_iri(rdf, LDP "contains"),
                                .membership = fc_rdf_find_iri(rdf, LDP "membershipResource"),
                                .describes = fc_rdf_find_iri(rdf, DESCRIBES),
                                .resource = fc_rdf_find_iri(rdf, FC_DCAT "Resource"),
                                .terms = (size_t)fc_rdf_term_count(rdf) + 1,
                                .count = size.plain + size.named};
    for (size_t i = 0; i < LISTINGS; i++)
        listing->listings[i] = fc_rdf_find_iri(rdf, listings[i]);
    for (size_t i = 0; i < NESTINGS; i++)
        listing->nestings[i] = fc_rdf_find_iri(rdf, nestings[i]);

    listing->marks = fc_spill_alloc(listing->terms);
    for (size_t i = 0; i < listing->count && listing->marks; i++) {
        const struct fc_rdf_triple triple = triple_at(rdf, i);
        if (triple.p != listing->type)
            listing->marks[triple.s] |= DESCRIBED;
        else if (triple.o == distribution)
            listing->marks[triple.s] |= DISTRIBUTION;
        if (triple.p == listing->membership)
            listing->marks[triple.s] |= CONTAINER;
        if (is_one_of(listing->nestings, NESTINGS, triple.p))
            listing->marks[triple.o] |= NESTED;
    }

    for (size_t i = 0; i < listing->count && listing->marks && !listing->has_datasets; i++) {
        const struct fc_rdf_triple triple = triple_at(rdf, i);
        if (triple.p == listing->type && triple.o == dataset)
            listing->has_datasets = listing->marks[triple.s] & DESCRIBED;
        else if (is_one_of(listing->listings, LISTINGS, triple.p))
            listing->has_datasets = listing->marks[triple.o] & DESCRIBED;
    }
    return listing->marks != nullptr;
}

/* Writes the URL to crawl for a listed term, with a final "#" if it is a `document`. Returns false
 * if the term is not a web address. */
static bool url_of(const struct fc_rdf *rdf, fc_rdf_id id, bool document,
                   char url[FC_FETCH_URL_BYTES + 1])
{
    const struct fc_span text = fc_rdf_term(rdf, id).text;
    bool web = fc_url_is_web(text);
    /* Resolving against a dummy base percent-encodes the URL and drops its fragment. */
    if (!web || !fc_fetch_resolve("http://localhost/", (const char *)text.data, url))
        return false;
    if (document)
        memcpy(url + strlen(url), "#", sizeof "#");
    return true;
}

/* A page that describes no datasets is a pure list, and all its links are followed. On a page that
 * does describe some, an undescribed dataset may be on another page or belong to another portal. So
 * it is followed only if the catalogue has no other pages, and the link stays on the same host.
 * Members of LDP containers are always followed. */
void fc_listing_report_documents(const struct fc_rdf *rdf, const struct fc_source_page *page,
                                 bool paged, const struct fc_source_link_sink *link_sink)
{
    struct listing listing;
    char url[FC_FETCH_URL_BYTES + 1];
    const bool is_catalogue_page = !fc_listing_is_document(page->url);
    const bool ready = listing_init(&listing, rdf);
    for (size_t i = 0; i < listing.count && ready; i++) {
        const struct fc_rdf_triple triple = triple_at(rdf, i);
        if (listing.marks[triple.o] & (DESCRIBED | REPORTED))
            continue;
        /* An undescribed object is followed if it is a nested catalogue, a member of an LDP
         * container, or a listed dataset. From a document, only members are followed. */
        bool nested =
            is_catalogue_page && !listing.has_datasets && listing.marks[triple.o] & NESTED;
        bool member = triple.p == listing.contains && listing.marks[triple.s] & CONTAINER;
        bool listed = is_catalogue_page && is_one_of(listing.listings, LISTINGS, triple.p) &&
                      !(listing.has_datasets && paged);
        /* A nested catalogue is crawled as a further page of the catalogue, so its URL gets no
         * "#". */
        if (!(nested || member || listed) || !url_of(rdf, triple.o, !nested, url))
            continue;
        listing.marks[triple.o] |= REPORTED;
        if (!listing.has_datasets || member || fc_fetch_is_same_server(page->final_url, url))
            link_sink->add(link_sink->ctx, url);
    }
    fc_spill_free(listing.marks, listing.terms);
}

/* Rates the subject of a type statement as the main topic of a document: 2 for a dataset, 1 for a
 * series or service, and 0 for anything else. */
static unsigned weight_of(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple)
{
    if (!fc_rdf_is(rdf, triple->p, FC_RDF_TYPE))
        return 0;
    if (fc_rdf_is(rdf, triple->o, FC_DCAT "Dataset") || fc_schema_org_is_dataset(rdf, triple))
        return 2;
    if (fc_rdf_is(rdf, triple->o, FC_DCAT "DatasetSeries") ||
        fc_rdf_is(rdf, triple->o, FC_DCAT "DataService"))
        return 1;
    return 0;
}

/* Adds the statement <url> DESCRIBES <dataset>, which is built in `link`. The dataset is the
 * subject that weight_of rates highest. If no single subject is the best, nothing is added. */
enum fc_err fc_listing_record_document(struct fc_rdf *rdf, struct fc_listing_size before,
                                       const char *url)
{
    const struct fc_listing_size now = fc_listing_size(rdf);
    const size_t added_plain = now.plain - before.plain,
                 count = added_plain + now.named - before.named;
    struct fc_rdf_triple link = {.o = FC_RDF_NONE};
    unsigned best_weight = 0;
    /* The document has added statements in two places: at the end of the default graph, and at the
     * end of the named graphs. The index covers these two ranges in turn. */
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_triple triple = triple_at(
            rdf, i < added_plain ? before.plain + i : now.plain + before.named + i - added_plain);
        unsigned weight = weight_of(rdf, &triple);
        if (weight > best_weight) {
            best_weight = weight;
            link.o = triple.s;
        } else if (weight == best_weight && triple.s != link.o) {
            link.o = FC_RDF_NONE; /* a tie, so the document's dataset is unknown */
        }
    }

    if (link.o == FC_RDF_NONE || !fc_rdf_iri_ok(fc_span_str(url)))
        return count > 0 ? FC_OK : FC_E_FORMAT;
    enum fc_err err = fc_rdf_intern_iri(rdf, url, &link.s);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(rdf, DESCRIBES, &link.p);
    if (err != FC_OK)
        return err;
    return fc_rdf_add_ids(rdf, link.s, link.p, link.o);
}

/* Drops the DESCRIBES links and the replaced URLs. It also drops the class dcat:Resource from
 * distributions: a FAIR Data Point gives it to them, but they are not entries. */
static bool is_kept(void *ctx, const struct fc_rdf_triple *triple)
{
    const struct listing *listing = ctx;
    /* The use of ldp:membershipResource identifies a FAIR Data Point. */
    bool resource = listing->membership != FC_RDF_NONE && triple->p == listing->type &&
                    triple->o == listing->resource && listing->marks[triple->s] & DISTRIBUTION;
    if (resource || triple->p == listing->describes || (listing->marks[triple->s] & REPLACED))
        return false;
    bool lists_replaced =
        (listing->marks[triple->o] & REPLACED) && is_one_of(listing->listings, LISTINGS, triple->p);
    return !lists_replaced;
}

/* For each listed URL whose document describes a dataset with another name, stores that dataset in
 * `datasets`, at the URL's term id. */
static void find_datasets(const struct listing *listing, fc_rdf_id *datasets)
{
    char url[FC_FETCH_URL_BYTES + 1];
    for (size_t i = 0; i < listing->count; i++) {
        const struct fc_rdf_triple triple = triple_at(listing->rdf, i);
        if (!is_one_of(listing->listings, LISTINGS, triple.p) ||
            listing->marks[triple.o] & DESCRIBED || !url_of(listing->rdf, triple.o, true, url)) {
            continue;
        }
        fc_rdf_id document = fc_rdf_find_iri(listing->rdf, url);
        fc_rdf_id dataset =
            document == FC_RDF_NONE ? document : fc_rdf_object(listing->rdf, document, DESCRIBES);
        datasets[triple.o] = dataset == triple.o ? FC_RDF_NONE : dataset;
    }
}

/* For each statement that lists a document's URL, adds one that lists the document's dataset. The
 * URL is marked as REPLACED, so that is_kept drops the old statement.
 *
 * On entry, names[URL] is the URL's dataset, as find_datasets stored it. The same array is turned
 * into the table for fc_rdf_rename. If the dataset is a blank node, names[dataset] is set to the
 * URL, which thus becomes the dataset's IRI. Each names[URL] is cleared at the end. */
static enum fc_err list_datasets_instead_of_urls(struct fc_rdf *rdf, const struct listing *listing,
                                                 fc_rdf_id *names)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < listing->count && err == FC_OK; i++) {
        const struct fc_rdf_triple triple = triple_at(rdf, i);
        const fc_rdf_id dataset = names[triple.o];
        /* A listed blank node is no URL. If `names` has a value for it, that is a rename which this
         * loop has stored. */
        if (dataset == FC_RDF_NONE || !is_one_of(listing->listings, LISTINGS, triple.p) ||
            fc_rdf_kind(rdf, triple.o) == FC_RDF_BLANK) {
            continue;
        }
        const struct fc_rdf_term url = {.kind = FC_RDF_IRI,
                                        .text = fc_rdf_term(rdf, triple.o).text};
        listing->marks[triple.o] |= REPLACED;
        err = fc_rdf_add_ids(rdf, triple.s, triple.p, dataset);
        if (err == FC_OK && fc_rdf_kind(rdf, dataset) == FC_RDF_BLANK && fc_rdf_iri_ok(url.text))
            err = fc_rdf_intern(rdf, &url, &names[dataset]);
    }

    for (size_t id = 0; id < listing->terms; id++)
        /* Clear what find_datasets stored, so that only the renames of blank nodes remain. */
        names[id] = listing->marks[id] & REPLACED ? FC_RDF_NONE : names[id];
    return err;
}

enum fc_err fc_listing_resolve(struct fc_catalogue *catalogue)
{
    struct fc_rdf *rdf = catalogue->rdf;
    struct listing listing = {};
    if (!rdf || fc_rdf_find_iri(rdf, DESCRIBES) == FC_RDF_NONE)
        return FC_OK;
    /* `names` is indexed by term id. It has twice the present number of terms, because
     * list_datasets_instead_of_urls may add an IRI for each. */
    const size_t capacity = 2 * ((size_t)fc_rdf_term_count(rdf) + 1);
    fc_rdf_id *names = fc_spill_alloc(capacity * sizeof *names);
    enum fc_err err = names ? fc_rdf_join_graphs(rdf) : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        err = listing_init(&listing, rdf) ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK) {
        memset(names, 0xff, capacity * sizeof *names); /* FC_RDF_NONE */
        find_datasets(&listing, names);
        err = list_datasets_instead_of_urls(rdf, &listing, names);
    }
    if (err == FC_OK) {
        fc_rdf_filter(rdf, is_kept, &listing);
        fc_rdf_rename(rdf, names);
    }
    fc_spill_free(listing.marks, listing.terms);
    fc_spill_free(names, capacity * sizeof *names);
    return err;
}
