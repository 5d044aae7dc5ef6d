#include "node/ingest/harvest/novelty.h"

#include <search.h>
#include <stdlib.h>

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/ingest/harvesters/harvesters.h"
#include "store/rdf/graph/names.h"
#include "store/util/quick_hash.h"

/* A larger response without entries may have records that are deleted or are not datasets. */
enum { BARE_PAGE_BYTES = 2048 };
enum seed { DESCRIBED = 1, LISTED, BODY };

struct tally {
    struct fc_novelty *novelty;
    size_t entries, fresh;
    enum fc_err err;
};

static int by_value(const void *a, const void *b)
{
    uint64_t left = *(const uint64_t *)a, right = *(const uint64_t *)b;
    return (left > right) - (left < right);
}

static void note(struct tally *tally, uint64_t hash)
{
    tally->entries++;
    if (tfind(&hash, &tally->novelty->seen, by_value))
        return;
    uint64_t *kept = malloc(sizeof *kept);
    if (kept)
        *kept = hash;
    if (!kept || !tsearch(kept, &tally->novelty->seen, by_value)) {
        free(kept);
        tally->err = FC_E_NOMEM;
    }
    tally->fresh++;
}

static bool is_one_of(const struct fc_rdf *rdf, fc_rdf_id id, const char *const *iris)
{
    while (*iris && !fc_rdf_is(rdf, id, *iris))
        iris++;
    return *iris != NULL;
}

/* Entries without an IRI are told apart by what the page says about its blank nodes. */
static uint64_t hash_of_unnamed(const struct fc_rdf *rdf)
{
    static const char *const naming[] = {FC_DCT "identifier",   FC_DCT "title",
                                         FC_DCAT "landingPage", FC_DCAT "accessURL",
                                         FC_DCAT "downloadURL", NULL};
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_kind(rdf, all[i].s) == FC_RDF_BLANK &&
            fc_rdf_kind(rdf, all[i].o) != FC_RDF_BLANK && is_one_of(rdf, all[i].p, naming))
            sum += fc_quick_hash(DESCRIBED, fc_rdf_term(rdf, all[i].o).text);
    return sum;
}

static void note_entries(struct tally *tally, const struct fc_rdf *rdf)
{
    static const char *const classes[] = {FC_DCAT "Dataset", FC_DCAT "DataService",
                                          FC_DCAT "DatasetSeries", FC_DCAT "Resource", NULL};
    static const char *const listing[] = {FC_DCAT "dataset", FC_DCAT "service", FC_DCAT "resource",
                                          FC_DCAT "catalog", FC_TREE "member",  NULL};
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE);
    bool unnamed = false;
    for (size_t i = 0; i < count && tally->err == FC_OK; i++) {
        bool typed = all[i].p == type;
        if (typed ? !is_one_of(rdf, all[i].o, classes) : !is_one_of(rdf, all[i].p, listing))
            continue;
        struct fc_rdf_term entry = fc_rdf_term(rdf, typed ? all[i].s : all[i].o);
        if (entry.kind == FC_RDF_BLANK)
            unnamed = true;
        else
            note(tally, fc_quick_hash(typed ? DESCRIBED : LISTED, entry.text));
    }
    if (unnamed)
        note(tally, hash_of_unnamed(rdf));
}

enum fc_err fc_novelty_judge(struct fc_novelty *novelty, const struct fc_harvester *kind,
                             const struct fc_rdf *rdf, struct fc_span body,
                             struct fc_crawl_page *page)
{
    enum { FULL = FC_CRAWL_EMPTY_PAGES_MAX / FC_CRAWL_IDLE_PAGES_MAX };
    struct tally tally = {.novelty = novelty};
    page->waste = 0;
    if (page->link_count == 0 || kind->documents)
        return FC_OK;
    if (rdf)
        note_entries(&tally, rdf);
    if (tally.entries == 0 && kind != &fc_dcat_harvester) {
        note(&tally, fc_quick_hash(BODY, body));
        /* Retention empties many pages of a stream, and a small page may list a few deletions. */
        if (tally.fresh > 0 && (kind->pages_expire || body.len < BARE_PAGE_BYTES))
            page->waste = 1;
    }
    if (tally.fresh == 0)
        page->waste = FULL;
    return tally.err;
}

void fc_novelty_finish(struct fc_novelty *novelty)
{
    tdestroy(novelty->seen, free);
    novelty->seen = NULL;
}
