#include "node/ingest/harvesters/listed_documents.h"

#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_import/catalogue.h"
#include "store/rdf/graph/names.h"
#include "store/util/os/spill.h"
#include "store/util/url.h"

#define LDP       "http://www.w3.org/ns/ldp#"
#define DESCRIBES "urn:fedcat:describes" /* from a document to its dataset, until it is settled */

enum { DESCRIBED = 1, DONE = 2, CONTAINER = 4, LEVEL = 8, REPLACED = 16, DISTRIBUTION = 32 };

/* The properties that lead to datasets, and to nested catalogues. */
static const char *const listings[] = {FC_DCAT "dataset", FC_DCAT "service", FC_DCAT "resource",
                                       "http://schema.org/dataset", "https://schema.org/dataset"};
static const char *const levels[] = {FC_DCAT "catalog",
                                     "https://w3id.org/fdp/fdp-o#metadataCatalog",
                                     "http://www.re3data.org/schema/3-0#dataCatalog"};
enum { LISTINGS = sizeof listings / sizeof *listings, LEVELS = sizeof levels / sizeof *levels };

struct listing {
    const struct fc_rdf *rdf;
    fc_rdf_id listings[LISTINGS], levels[LEVELS], type, contains, membership, describes, resource;
    uint8_t *marks; /* for each term */
    size_t terms, count;
    bool has_datasets; /* it describes a dataset, or something that it lists */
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

/* Counts through the default graph and then the named ones. */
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

/* A class alone does not count as a description. False: out of memory. */
static bool listing_init(struct listing *l, const struct fc_rdf *rdf)
{
    const struct fc_listing_size size = fc_listing_size(rdf);
    const fc_rdf_id dataset = fc_rdf_find_iri(rdf, FC_DCAT "Dataset");
    const fc_rdf_id distribution = fc_rdf_find_iri(rdf, FC_DCAT "Distribution");
    *l = (struct listing){.rdf = rdf,
                          .type = fc_rdf_find_iri(rdf, FC_RDF_TYPE),
                          .contains = fc_rdf_find_iri(rdf, LDP "contains"),
                          .membership = fc_rdf_find_iri(rdf, LDP "membershipResource"),
                          .describes = fc_rdf_find_iri(rdf, DESCRIBES),
                          .resource = fc_rdf_find_iri(rdf, FC_DCAT "Resource"),
                          .terms = (size_t)fc_rdf_term_count(rdf) + 1,
                          .count = size.plain + size.named};
    for (size_t i = 0; i < LISTINGS; i++)
        l->listings[i] = fc_rdf_find_iri(rdf, listings[i]);
    for (size_t i = 0; i < LEVELS; i++)
        l->levels[i] = fc_rdf_find_iri(rdf, levels[i]);
    l->marks = fc_spill_alloc(l->terms);
    for (size_t i = 0; i < l->count && l->marks; i++) {
        const struct fc_rdf_triple t = triple_at(rdf, i);
        l->marks[t.s] |= t.p != l->type ? DESCRIBED : t.o == distribution ? DISTRIBUTION : 0;
        l->marks[t.s] |= t.p == l->membership ? CONTAINER : 0;
        l->marks[t.o] |= is_one_of(l->levels, LEVELS, t.p) ? LEVEL : 0;
    }
    for (size_t i = 0; i < l->count && l->marks && !l->has_datasets; i++) {
        const struct fc_rdf_triple t = triple_at(rdf, i);
        l->has_datasets = (t.p == l->type && t.o == dataset && l->marks[t.s] & DESCRIBED) ||
                          (is_one_of(l->listings, LISTINGS, t.p) && l->marks[t.o] & DESCRIBED);
    }
    return l->marks != NULL;
}

/* The URL of the page for a listed term; false if the term is not a web address. */
static bool url_of(const struct fc_rdf *rdf, fc_rdf_id id, bool document,
                   char url[FC_FETCH_URL_BYTES + 1])
{
    const struct fc_span text = fc_rdf_term(rdf, id).text;
    bool web = fc_url_is_web(text);
    if (!web || !fc_fetch_resolve("http://localhost/", (const char *)text.data, url))
        return false;
    memcpy(url + strlen(url), "#", document ? 2 : 0);
    return true;
}

/* A page that describes datasets itself may refer to those of its other pages or of other portals,
 * so only links within its own host are followed, and only if it is not paged. */
void fc_listing_documents(const struct fc_rdf *rdf, const struct fc_source_page *page, bool paged,
                          const struct fc_source_leads *leads)
{
    struct listing l;
    char url[FC_FETCH_URL_BYTES + 1];
    const bool catalogue = !fc_listing_is_document(page->url);
    const bool ready = listing_init(&l, rdf);
    for (size_t i = 0; i < l.count && ready; i++) {
        const struct fc_rdf_triple t = triple_at(rdf, i);
        if (l.marks[t.o] & (DESCRIBED | DONE))
            continue;
        bool level = catalogue && !l.has_datasets && l.marks[t.o] & LEVEL;
        bool member = t.p == l.contains && l.marks[t.s] & CONTAINER;
        bool listed =
            catalogue && is_one_of(l.listings, LISTINGS, t.p) && !(l.has_datasets && paged);
        if (!(level || member || listed) || !url_of(rdf, t.o, !level, url))
            continue;
        l.marks[t.o] |= DONE;
        if (!l.has_datasets || member || fc_fetch_is_same_server(page->from, url))
            leads->add(leads->ctx, url);
    }
    fc_spill_free(l.marks, l.terms);
}

/* How likely the subject is what a document is about; 0: not at all. */
static unsigned weight_of(const struct fc_rdf *rdf, const struct fc_rdf_triple *t)
{
    if (!fc_rdf_is(rdf, t->p, FC_RDF_TYPE))
        return 0;
    if (fc_rdf_is(rdf, t->o, FC_DCAT "Dataset") || fc_schema_org_is_dataset(rdf, t))
        return 2;
    return fc_rdf_is(rdf, t->o, FC_DCAT "DatasetSeries") ||
           fc_rdf_is(rdf, t->o, FC_DCAT "DataService");
}

enum fc_err fc_listing_note(struct fc_rdf *rdf, struct fc_listing_size before, const char *url)
{
    const struct fc_listing_size now = fc_listing_size(rdf);
    const size_t plain = now.plain - before.plain, count = plain + now.named - before.named;
    struct fc_rdf_triple note = {.o = FC_RDF_NONE};
    unsigned most = 0;
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_triple t =
            triple_at(rdf, i < plain ? before.plain + i : now.plain + before.named + i - plain);
        unsigned weight = weight_of(rdf, &t);
        if (weight > most) {
            most = weight;
            note.o = t.s;
        } else if (weight == most && t.s != note.o) {
            note.o = FC_RDF_NONE; /* it has several */
        }
    }
    if (note.o == FC_RDF_NONE || !fc_rdf_iri_ok(fc_span_str(url)))
        return count > 0 ? FC_OK : FC_E_FORMAT;
    enum fc_err err = fc_rdf_intern_iri(rdf, url, &note.s);
    err = err == FC_OK ? fc_rdf_intern_iri(rdf, DESCRIBES, &note.p) : err;
    return err == FC_OK ? fc_rdf_add_ids(rdf, note.s, note.p, note.o) : err;
}

/* A FAIR Data Point gives its distributions the class dcat:Resource too, but they are no entries.
 */
static bool is_kept(void *ctx, const struct fc_rdf_triple *t)
{
    const struct listing *l = ctx;
    bool resource = l->membership != FC_RDF_NONE && t->p == l->type && t->o == l->resource &&
                    l->marks[t->s] & DISTRIBUTION;
    return t->p != l->describes && !resource && !(l->marks[t->s] & REPLACED) &&
           !(l->marks[t->o] & REPLACED && is_one_of(l->listings, LISTINGS, t->p));
}

/* Sets `datasets[id]` for each listed term whose document describes another node. */
static void find_datasets(const struct listing *l, fc_rdf_id *datasets)
{
    char url[FC_FETCH_URL_BYTES + 1];
    for (size_t i = 0; i < l->count; i++) {
        const struct fc_rdf_triple t = triple_at(l->rdf, i);
        if (!is_one_of(l->listings, LISTINGS, t.p) || l->marks[t.o] & DESCRIBED ||
            !url_of(l->rdf, t.o, true, url)) {
            continue;
        }
        fc_rdf_id document = fc_rdf_find_iri(l->rdf, url);
        fc_rdf_id dataset =
            document == FC_RDF_NONE ? document : fc_rdf_object(l->rdf, document, DESCRIBES);
        datasets[t.o] = dataset == t.o ? FC_RDF_NONE : dataset;
    }
}

/* Lists those nodes, and turns `names` into the new names of the blank ones. */
static enum fc_err relist(struct fc_rdf *rdf, const struct listing *l, fc_rdf_id *names)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < l->count && err == FC_OK; i++) {
        const struct fc_rdf_triple t = triple_at(rdf, i);
        const fc_rdf_id dataset = names[t.o];
        if (dataset == FC_RDF_NONE || !is_one_of(l->listings, LISTINGS, t.p) ||
            fc_rdf_kind(rdf, t.o) == FC_RDF_BLANK) {
            continue;
        }
        const struct fc_rdf_term url = {.kind = FC_RDF_IRI, .text = fc_rdf_term(rdf, t.o).text};
        l->marks[t.o] |= REPLACED;
        err = fc_rdf_add_ids(rdf, t.s, t.p, dataset);
        if (err == FC_OK && fc_rdf_kind(rdf, dataset) == FC_RDF_BLANK && fc_rdf_iri_ok(url.text))
            err = fc_rdf_intern(rdf, &url, &names[dataset]);
    }
    for (size_t id = 0; id < l->terms; id++)
        names[id] = l->marks[id] & REPLACED ? FC_RDF_NONE : names[id];
    return err;
}

enum fc_err fc_listing_settle(struct fc_catalogue *catalogue)
{
    struct fc_rdf *rdf = catalogue->rdf;
    struct listing l = {0};
    if (!rdf || fc_rdf_find_iri(rdf, DESCRIBES) == FC_RDF_NONE)
        return FC_OK;
    const size_t capacity = 2 * ((size_t)fc_rdf_term_count(rdf) + 1); /* a term may get an IRI */
    fc_rdf_id *names = fc_spill_alloc(capacity * sizeof *names);
    enum fc_err err = names ? fc_rdf_join_graphs(rdf) : FC_E_NOMEM;
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        err = listing_init(&l, rdf) ? FC_OK : FC_E_NOMEM;
    }
    if (err == FC_OK) {
        memset(names, 0xff, capacity * sizeof *names); /* FC_RDF_NONE */
        find_datasets(&l, names);
        err = relist(rdf, &l, names);
    }
    if (err == FC_OK) {
        fc_rdf_filter(rdf, is_kept, &l);
        fc_rdf_rename(rdf, names);
    }
    fc_spill_free(l.marks, l.terms);
    fc_spill_free(names, capacity * sizeof *names);
    return err;
}
