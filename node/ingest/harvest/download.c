#include "node/ingest/harvest/download.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/schema_org.h"
#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/input/diagnostics.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/listed_documents.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"
#include "store/util/os/directory.h"
#include "store/util/quick_hash.h"

/* Whether a page brings new entries. Some portals name a next page for ever, and the crawl ends a
 * chain of pages that bring none (node/ingest/crawl/crawl.h). */

/* A larger response without entries may have records that are deleted or are not datasets. */
enum { BARE_PAGE_BYTES = 2048 };
enum seed { DESCRIBED = 1, LISTED, BODY };

struct tally {
    struct fc_hash_map *seen; /* digests of the entries and pages so far */
    size_t entries, fresh;
    enum fc_err err;
};

static void note(struct tally *tally, uint64_t hash)
{
    const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span(&hash, sizeof hash));
    const struct fc_span key = fc_span(digest.b, sizeof hash);
    const bool fresh = !fc_hash_map_get(tally->seen, key);
    tally->entries++;
    tally->fresh += fresh;
    if (fresh && tally->err == FC_OK)
        tally->err = fc_hash_map_add(tally->seen, key, NULL, 0);
}

static bool is_one_of(const struct fc_rdf *rdf, fc_rdf_id id, const char *const *iris)
{
    return fc_rdf_kind(rdf, id) == FC_RDF_IRI && fc_span_is_one_of(fc_rdf_term(rdf, id).text, iris);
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

/* Sets `page->waste`. The catalogue has only this page. FC_E_NOMEM. */
static enum fc_err novelty_judge(struct fc_hash_map *seen, const struct fc_harvester *kind,
                                 const struct fc_catalogue *catalogue, struct fc_span body,
                                 struct fc_crawl_page *page)
{
    enum { FULL = FC_CRAWL_EMPTY_PAGES_MAX / FC_CRAWL_IDLE_PAGES_MAX };
    struct tally tally = {.seen = seen};
    page->waste = 0;
    if (page->link_count == 0 || kind->documents)
        return FC_OK;
    if (catalogue->rdf)
        note_entries(&tally, catalogue->rdf);
    for (size_t i = 0; !kind->next && i < catalogue->inventory.records.count; i++)
        note(&tally, fc_get_be64(catalogue->inventory.records.list[i].id.b));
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

struct work {
    struct fc_download *gather;
    struct fc_hash_map seen;
};

struct leading { /* collects the links to following pages */
    bool exact;  /* use the harvester's URLs unchanged */
    struct fc_crawl_page *page;
    const char *from;
    enum fc_err err;
};

static void lead_on(void *ctx, const char *address)
{
    struct leading *leading = ctx;
    bool exact = leading->exact || fc_listing_is_document(address);
    if (leading->err == FC_OK)
        leading->err = exact ? fc_page_list_link(leading->page, address)
                             : fc_links_add(leading->page, leading->from, address);
}

/* Extends a digest by a page, without its time stamp. The crawl may copy that into the fragments of
 * later URLs, so they are left out with it. */
static uint64_t digest_page(uint64_t digest, const char *stamp, const struct fc_source_page *page)
{
    const struct fc_span body = page->body;
    const char *end = stamp ? "#" : "";
    const uint8_t *at =
        stamp && body.len > 0 ? memmem(body.data, body.len, stamp, strlen(stamp)) : NULL;
    const size_t time = at ? (size_t)(at - body.data) + strlen(stamp) : body.len;
    size_t rest = time;
    while (rest < body.len && body.data[rest] && strchr("0123456789-:.+TZ", body.data[rest]))
        rest++;
    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.pages.1");
    fc_hasher_add(&hasher, fc_span(&digest, sizeof digest));
    fc_hasher_add(&hasher, fc_span(page->url, strcspn(page->url, end)));
    fc_hasher_add(&hasher, fc_span(page->from, strcspn(page->from, end)));
    fc_hasher_add(&hasher, fc_span(page->type, strlen(page->type) + 1));
    fc_hasher_add(&hasher, fc_span_head(body, time));
    fc_hasher_add(&hasher, fc_span_from(body, rest));
    return fc_get_be64(fc_hasher_end(&hasher).b);
}

/* The first page is usually the only one, and large, so it is parsed only once. */
static enum fc_err look(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                        struct fc_crawl_page *page, struct fc_error *fault)
{
    struct fc_download *gather = ((struct work *)ctx)->gather;
    const bool first = !gather->catalogue.rdf && strcmp(page->url, gather->url) == 0;
    struct fc_catalogue other = {.contexts = gather->catalogue.contexts},
                        *to = first && gather->kind->next ? &gather->catalogue : &other;
    struct leading leading = {gather->kind->ask != NULL, page, fc_crawl_page_base(page), FC_OK};
    const struct fc_source_leads leads = {&leading, lead_on};
    const struct fc_source_page answer = {
        page->url, fc_crawl_page_base(page), head->type, head->next, body, &leads, gather->given};
    if (first && gather->known && !head->next[0] &&
        digest_page(gather->seed, gather->kind->stamp, &answer) == gather->known)
        return FC_OK; /* it was the whole catalogue, so it has no next page */
    enum fc_err err = gather->kind->read(to, &answer, fault);
    if (err == FC_E_FORMAT && fc_cause_bot_check(body))
        fc_error_set(fault, err, "%s", fc_cause_bot_check(body));
    if (err == FC_OK && gather->kind->next)
        gather->kind->next(to, &answer, &leads);
    if (err == FC_OK)
        err = novelty_judge(&((struct work *)ctx)->seen, gather->kind, to, body, page);
    gather->first_read = gather->first_read || (first && err == FC_OK);
    fc_catalogue_finish(&other);
    return err == FC_OK ? leading.err : err;
}

static void show_pages(void *ctx, uint64_t pages, uint64_t bytes)
{
    struct work *work = ctx;
    (void)bytes;
    fc_report_step(work->gather->reporter, pages, 0);
}

/* Reports an unavailable document, unless another form of it was fetched from the same URL. */
static void tell_lost(struct fc_download *gather, const struct fc_crawl_page *lost)
{
    const struct fc_crawl *visit = &gather->visit;
    size_t len = strcspn(lost->url, "#");
    bool had = !gather->kind->documents;
    for (size_t i = 0; i < visit->count && !had; i++)
        had = !visit->pages[i].lost && strcspn(visit->pages[i].url, "#") == len &&
              memcmp(visit->pages[i].url, lost->url, len) == 0;
    if (!had)
        (void)fc_rdf_diagnostics_add(
            &gather->catalogue.odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span(lost->url, len),
            fc_span_str("it cannot be downloaded, or is not what was announced"));
}

static void tell_failed(struct fc_download *gather, const struct fc_crawl_page *page)
{
    char text[300];
    fc_rdf_format(text, sizeof text, "%s: %s", page->lost ? "not read" : "its last copy is used",
                  page->problem);
    gather->catalogue.odds.file = gather->url;
    (void)fc_rdf_diagnostics_add(&gather->catalogue.odds, FC_RDF_DIAGNOSTIC_PLACE,
                                 fc_span(page->url, strcspn(page->url, "#")), fc_span_str(text));
}

/* A page that describes itself as <> gets its URL after redirects, while the page before it links
 * to the URL that was requested. Unless the two are joined, the page seems to be missing. */

/* Renames such Hydra pages to the requested URL. `rdf` may be NULL. FC_E_NOMEM. */
static enum fc_err redirected_pages_join(const struct fc_crawl *visit, struct fc_rdf *rdf)
{
    fc_rdf_id *names = NULL;
    for (size_t i = 0; rdf && i < visit->count; i++) {
        const struct fc_crawl_page *page = &visit->pages[i];
        fc_rdf_id linked = page->from ? fc_rdf_find_iri(rdf, page->url) : FC_RDF_NONE;
        fc_rdf_id own = page->from ? fc_rdf_find_iri(rdf, page->from) : FC_RDF_NONE;
        if (linked == FC_RDF_NONE || own == FC_RDF_NONE)
            continue;
        if (!names) {
            uint32_t terms = fc_rdf_term_count(rdf);
            names = calloc(terms, sizeof *names);
            if (!names)
                return FC_E_NOMEM;
            for (uint32_t id = 0; id < terms; id++)
                names[id] = FC_RDF_NONE;
            fc_rdf_sort(rdf);
        }
        if (fc_rdf_has_type(rdf, own, FC_HYDRA "PagedCollection") ||
            fc_rdf_has_type(rdf, own, FC_HYDRA "PartialCollectionView"))
            names[own] = linked;
    }
    if (names)
        fc_rdf_rename(rdf, names);
    free(names);
    return FC_OK;
}

static enum fc_err put_together(struct fc_download *gather, struct fc_error *fault)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < gather->visit.count && err == FC_OK; i++) {
        const struct fc_crawl_page *page = &gather->visit.pages[i];
        struct fc_spill_text body = {0};
        if (page->problem)
            tell_failed(gather, page);
        else if (page->lost)
            tell_lost(gather, page);
        if (page->file == 0 || (i == 0 && gather->first_read && gather->kind->next))
            continue;
        err = fc_crawl_body(&gather->visit, page, &body);
        const struct fc_source_page answer = {page->url,    fc_crawl_page_base(page),  page->type,
                                              "",           fc_spill_text_span(&body), NULL,
                                              gather->given};
        if (err == FC_OK)
            err = gather->kind->read(&gather->catalogue, &answer, fault);
        fc_spill_text_finish(&body);
    }
    fc_source_contexts_report(&gather->fetched, &gather->catalogue.odds);
    if (err == FC_OK)
        err = redirected_pages_join(&gather->visit, gather->catalogue.rdf);
    if (err == FC_OK && gather->kind->settle)
        err = gather->kind->settle(&gather->catalogue);
    if (err == FC_OK && gather->kind->recall)
        err = gather->kind->recall(&gather->catalogue, gather->folder);
    if (err == FC_OK)
        err = fc_schema_org_to_dcat(&gather->catalogue);
    if (err == FC_OK)
        err = fc_catalogue_close(&gather->catalogue);
    if (err == FC_OK && gather->keep_keys)
        err = gather->keep_keys(gather->ctx, &gather->catalogue);
    return err;
}

/* A crawl in which anything failed has no digest. */
static enum fc_err recognise(struct fc_download *gather)
{
    const struct fc_crawl *visit = &gather->visit;
    uint64_t digest = visit->missing[0] ? 0 : gather->seed;
    for (size_t i = 0; i < visit->count && digest; i++) {
        const struct fc_crawl_page *page = &visit->pages[i];
        struct fc_spill_text body = {0};
        const bool has =
            !page->lost && !page->problem && fc_crawl_body(visit, page, &body) == FC_OK;
        const struct fc_source_page answer = {page->url, fc_crawl_page_base(page), page->type, "",
                                              fc_spill_text_span(&body)};
        digest = has ? digest_page(digest, gather->kind->stamp, &answer) : 0;
        fc_spill_text_finish(&body);
    }
    gather->digest = digest;
    gather->repeated = digest && digest == gather->known;
    return gather->repeated ? gather->confirm(gather->ctx, &gather->repeated) : FC_OK;
}

enum fc_err fc_download_reject(struct fc_download *gather, enum fc_err err)
{
    enum fc_err dropped = fc_crawl_drop(&gather->visit);
    return dropped == FC_OK ? err : dropped;
}

/* Unchanged pages are downloaded again, unless their bodies are stored. Taking "not modified" as a
 * repeat of the last harvest would also repeat the effect of a truncated response. */
static enum fc_err reread(struct fc_download *gather, struct fc_crawl_setup setup,
                          struct fc_error *fault)
{
    gather->was_reread = true;
    gather->visit.unchanged = false;
    if (gather->visit.keeps)
        return FC_OK;
    fc_crawl_finish(&gather->visit);
    setup.anew = true;
    return fc_crawl_run(&setup, &gather->visit, fault);
}

enum fc_err fc_download_run(struct fc_download *gather, struct fc_error *fault)
{
    struct work work = {.gather = gather};
    const struct fc_crawl_setup setup = {.kind = gather->kind,
                                         .url = gather->url,
                                         .credential = gather->credential,
                                         .folder = gather->folder,
                                         .any_address = gather->any_address,
                                         .anew = gather->anew,
                                         .ctx = &work,
                                         .look = look,
                                         .progress = show_pages};
    gather->fetched.folder = gather->folder;
    gather->fetched.any_address = gather->any_address;
    gather->catalogue.contexts = (struct fc_contexts){
        .folder = gather->contexts, .entry = fc_source_contexts_get, .ctx = &gather->fetched};
    fc_report_begin(gather->reporter, "pages:");
    enum fc_err err = fc_crawl_run(&setup, &gather->visit, fault);
    if (err == FC_OK && gather->visit.unchanged && gather->reread)
        err = reread(gather, setup, fault);
    fc_report_end(gather->reporter);
    fc_hash_map_finish(&work.seen);
    if (err == FC_OK && !gather->visit.unchanged)
        err = recognise(gather);
    if (err != FC_OK || gather->visit.unchanged || gather->repeated)
        return err;
    err = put_together(gather, fault);
    return err == FC_E_FORMAT ? fc_download_reject(gather, err) : err;
}

void fc_download_finish(struct fc_download *gather)
{
    fc_catalogue_finish(&gather->catalogue);
    fc_crawl_finish(&gather->visit);
    fc_source_contexts_finish(&gather->fetched);
}

enum fc_err fc_download_folder_create(char folder[PATH_MAX])
{
    const char *given = getenv("TMPDIR"); /* as in store/util/os/spill.h */
    snprintf(folder, PATH_MAX, "%s/fedcat-check-XXXXXX", given && *given ? given : "/var/tmp");
    return mkdtemp(folder) ? FC_OK : FC_E_IO;
}

void fc_download_folder_remove(const char *folder)
{
    (void)!fc_directory_remove(folder); /* on failure it stays in the temporary folder */
}
