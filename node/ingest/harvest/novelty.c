/* Scores a page by what it adds to the crawl. Each entry on the page is reduced to a hash and
 * looked up among those of earlier pages. The page's `waste` is 0 if any is new, 1 if the page is
 * empty but plausible, and IDLE_PAGE_WASTE if it only repeats. The crawler sums the scores along a
 * chain of pages, and stops at FC_CRAWL_EMPTY_PAGES_MAX. */
#include "node/ingest/harvest/novelty.h"

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/harvesters/harvesters.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"
#include "store/util/quick_hash.h"

/* A response without entries counts as empty only below this size. A larger one may be full of
 * records that are deleted or are not datasets. */
enum { BARE_PAGE_BYTES = 2048 };

/* Hash seeds, so that an entry that one page lists is still new when another describes it. */
enum seed { SEED_DESCRIBED = 1, SEED_LISTED, SEED_BODY };

struct tally {
    struct fc_hash_map *seen; /* digests of the entries and pages so far */
    size_t entries, fresh;    /* the page's entries, and how many of them are new */
    enum fc_err err;
};

static void tally_entry(struct tally *tally, uint64_t hash)
{
    const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span(&hash, sizeof hash));
    const struct fc_span key = fc_span(digest.b, sizeof hash);
    const bool fresh = !fc_hash_map_get(tally->seen, key);
    tally->entries++;
    if (fresh)
        tally->fresh++;
    if (fresh && tally->err == FC_OK)
        tally->err = fc_hash_map_add(tally->seen, key, nullptr, 0);
}

static bool is_one_of(const struct fc_rdf *rdf, fc_rdf_id id, const char *const *iris)
{
    return fc_rdf_kind(rdf, id) == FC_RDF_IRI && fc_span_is_one_of(fc_rdf_term(rdf, id).text, iris);
}

/* Returns one hash for all of the page's entries that have no IRI. It covers the identifying
 * properties of all blank nodes, and is a sum so that their order does not matter. */
static uint64_t hash_of_unnamed(const struct fc_rdf *rdf)
{
    static const char *const naming[] = {FC_DCT "identifier",   FC_DCT "title",
                                         FC_DCAT "landingPage", FC_DCAT "accessURL",
                                         FC_DCAT "downloadURL", nullptr};
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_kind(rdf, triples[i].s) == FC_RDF_BLANK &&
            fc_rdf_kind(rdf, triples[i].o) != FC_RDF_BLANK && is_one_of(rdf, triples[i].p, naming))
            sum += fc_quick_hash(SEED_DESCRIBED, fc_rdf_term(rdf, triples[i].o).text);
    return sum;
}

/* Tallies each resource that has the type of an entry, and each one that a catalogue or stream
 * lists. */
static void tally_graph_entries(struct tally *tally, const struct fc_rdf *rdf)
{
    static const char *const classes[] = {FC_DCAT "Dataset", FC_DCAT "DataService",
                                          FC_DCAT "DatasetSeries", FC_DCAT "Resource", nullptr};
    static const char *const listing[] = {FC_DCAT "dataset", FC_DCAT "service", FC_DCAT "resource",
                                          FC_DCAT "catalog", FC_TREE "member",  nullptr};
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(rdf, &count);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    bool unnamed = false;
    for (size_t i = 0; i < count && tally->err == FC_OK; i++) {
        bool typed = triples[i].p == type;
        bool is_entry =
            typed ? is_one_of(rdf, triples[i].o, classes) : is_one_of(rdf, triples[i].p, listing);
        if (!is_entry)
            continue;
        struct fc_rdf_term entry = fc_rdf_term(rdf, typed ? triples[i].s : triples[i].o);
        if (entry.kind == FC_RDF_BLANK)
            unnamed = true;
        else
            tally_entry(tally, fc_quick_hash(typed ? SEED_DESCRIBED : SEED_LISTED, entry.text));
    }
    if (unnamed)
        tally_entry(tally, hash_of_unnamed(rdf));
}

enum fc_err fc_novelty_assess_page(struct fc_hash_map *seen, const struct fc_harvester *harvester,
                                   const struct fc_catalogue *catalogue, struct fc_span body,
                                   struct fc_crawl_page *page)
{
    /* This penalty ends a chain after FC_CRAWL_IDLE_PAGES_MAX pages that only repeat. */
    enum { IDLE_PAGE_WASTE = FC_CRAWL_EMPTY_PAGES_MAX / FC_CRAWL_IDLE_PAGES_MAX };
    struct tally tally = {.seen = seen};
    page->waste = 0;
    /* A page without links ends its chain anyway. Sources of signed documents are not scored. */
    if (page->link_count == 0 || (harvester->publishes_documents && !harvester->convert_list))
        return FC_OK;

    if (catalogue->rdf)
        tally_graph_entries(&tally, catalogue->rdf);
    /* A harvester without `find_next_pages` builds no graph during the crawl, but lists its records
     * in the inventory. */
    for (size_t i = 0; !harvester->find_next_pages && i < catalogue->inventory.records.count; i++)
        tally_entry(&tally, fc_get_be64(catalogue->inventory.records.list[i].id.b));

    /* Except in plain DCAT, a page without entries counts as new if its body has not been seen
     * before. */
    if (tally.entries == 0 && harvester != &fc_dcat_harvester) {
        tally_entry(&tally, fc_quick_hash(SEED_BODY, body));
        /* Small pages, and the pages of a stream that expires old members, get the lowest penalty.
         * Retention can empty many pages in a row, and a small page may list a few deletions. */
        if (tally.fresh > 0 && (harvester->pages_expire || body.len < BARE_PAGE_BYTES))
            page->waste = 1;
    }
    if (tally.fresh == 0)
        page->waste = IDLE_PAGE_WASTE;
    return tally.err;
}
