/* A download has two phases. During the crawl, each page is stored on disk and parsed on its own,
 * only to validate it and find its links (examine_page). Afterwards, unless nothing has changed,
 * the stored pages are parsed into one catalogue (assemble_catalogue). Warnings go to the
 * catalogue's diagnostics, `catalogue.odds`. */
#include "node/ingest/harvest/download.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/schema_org.h"
#include "node/ingest/crawl/bot_check.h"
#include "node/ingest/crawl/crawl.h"
#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/novelty.h"
#include "node/ingest/harvesters/listed_documents.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"
#include "store/util/os/directory.h"

struct crawl_state {
    struct fc_download *download;
    /* the entries of the pages so far, to detect pages that bring nothing new */
    struct fc_hash_map seen;
};

struct link_collector { /* collects the links to following pages */
    bool exact;         /* use the harvester's URLs unchanged */
    struct fc_crawl_page *page;
    const char *from; /* the base URL for relative links */
    enum fc_err err;
};

/* Adds a link to the crawl's page. fc_page_add_link stores the URL unchanged, whereas fc_links_add
 * resolves it first. The URL of a single listed document stays unchanged, because it ends in a "#"
 * that marks it as such. */
static void add_link(void *ctx, const char *address)
{
    struct link_collector *collector = ctx;
    if (collector->err != FC_OK)
        return;
    if (collector->exact || fc_listing_is_document(address))
        collector->err = fc_page_add_link(collector->page, address);
    else
        collector->err = fc_links_add(collector->page, collector->from, address);
}

/* Returns the hash of `digest` and the page. `timestamp_prefix` is the text that precedes the
 * response's timestamp, or NULL if the protocol has none. The timestamp differs in every response,
 * so it is not hashed. The harvester may have copied it into the fragments of URLs, so those are
 * then left out too. */
static uint64_t digest_page(uint64_t digest, const char *timestamp_prefix,
                            const struct fc_source_page *page)
{
    const struct fc_span body = page->body;
    const char *url_end = timestamp_prefix ? "#" : "";
    const uint8_t *at =
        timestamp_prefix && body.len > 0
            ? memmem(body.data, body.len, timestamp_prefix, strlen(timestamp_prefix))
            : nullptr;
    const size_t time_start = at ? (size_t)(at - body.data) + strlen(timestamp_prefix) : body.len;
    size_t time_end = time_start;
    while (time_end < body.len && body.data[time_end] &&
           strchr("0123456789-:.+TZ", body.data[time_end]))
        time_end++;

    struct fc_hasher hasher;
    fc_hasher_init(&hasher, "fedcat.pages.1");
    fc_hasher_add(&hasher, fc_span(&digest, sizeof digest));
    fc_hasher_add(&hasher, fc_span(page->url, strcspn(page->url, url_end)));
    fc_hasher_add(&hasher, fc_span(page->final_url, strcspn(page->final_url, url_end)));
    fc_hasher_add(&hasher, fc_span(page->media_type, strlen(page->media_type) + 1));
    fc_hasher_add(&hasher, fc_span_head(body, time_start));
    fc_hasher_add(&hasher, fc_span_from(body, time_end));
    return fc_get_be64(fc_hasher_end(&hasher).b);
}

/* The crawler's callback: validates a page and collects its links.
 *
 * A page is normally parsed into a scratch catalogue here, and parsed again by assemble_catalogue.
 * But the first page is usually the only one, and large. To parse it only once, it goes straight
 * into the download's catalogue. */
static enum fc_err examine_page(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                                struct fc_crawl_page *page, struct fc_error *error)
{
    struct fc_download *download = ((struct crawl_state *)ctx)->download;
    const bool first = !download->catalogue.rdf && strcmp(page->url, download->url) == 0;
    struct fc_catalogue scratch = {.contexts = download->catalogue.contexts,
                                   .list = &download->list};
    /* A harvester without `find_next_pages` converts nothing during the crawl: its `read` only
     * validates the page and reports the links. So even its first page goes to the scratch
     * catalogue. */
    struct fc_catalogue *target =
        first && download->harvester->find_next_pages ? &download->catalogue : &scratch;
    /* A harvester with `build_post_body` keeps state in its URLs' fragments, so it needs exact
     * links. */
    struct link_collector collector = {download->harvester->build_post_body != nullptr, page,
                                       fc_crawl_page_base(page), FC_OK};
    const struct fc_source_link_sink next_pages = {&collector, add_link};
    const struct fc_source_page response = {
        page->url,   fc_crawl_page_base(page), head->type,       head->next, body,
        &next_pages, download->given_url,      head->total_count};

    /* If this page alone has the last harvest's digest, it is the whole catalogue, and need not be
     * parsed for links. */
    if (first && download->known_digest && !head->next[0] &&
        digest_page(download->digest_seed, download->harvester->timestamp_prefix, &response) ==
            download->known_digest)
        return FC_OK;

    enum fc_err err = download->harvester->read(target, &response, error);
    /* If the page is a bot protection's challenge, report that instead of the parse error. */
    if (err == FC_E_FORMAT && fc_bot_check_explain(body))
        (void)fc_error_set(error, err, "%s", fc_bot_check_explain(body));
    if (err == FC_OK && download->harvester->find_next_pages)
        download->harvester->find_next_pages(target, &response, &next_pages);
    if (err == FC_OK)
        err = fc_novelty_assess_page(&((struct crawl_state *)ctx)->seen, download->harvester,
                                     target, body, page);
    download->first_page_read = download->first_page_read || (first && err == FC_OK);
    fc_catalogue_finish(&scratch);
    return err == FC_OK ? collector.err : err;
}

static void report_progress(void *ctx, uint64_t pages, uint64_t bytes)
{
    struct crawl_state *crawl_state = ctx;
    (void)bytes;
    fc_report_step(crawl_state->download->reporter, pages, 0);
}

/* Warns about an unavailable page, if the source consists of signed documents. A document may be
 * queued several times, with different expected hashes in the URL's fragment. There is no warning
 * if one of those requests succeeded. */
static void report_lost(struct fc_download *download, const struct fc_crawl_page *lost)
{
    const struct fc_crawl *crawl = &download->crawl;
    size_t len = strcspn(lost->url, "#");
    bool skip_report =
        !download->harvester->publishes_documents || download->harvester->convert_list;
    for (size_t i = 0; i < crawl->count && !skip_report; i++)
        skip_report = !crawl->pages[i].lost && strcspn(crawl->pages[i].url, "#") == len &&
                      memcmp(crawl->pages[i].url, lost->url, len) == 0;
    if (!skip_report)
        (void)fc_rdf_diagnostics_add(
            &download->catalogue.odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span(lost->url, len),
            fc_span_str("it cannot be downloaded, or is not what was announced"));
}

/* Tells the deletion rule whether a document that could not be downloaded was withdrawn. If not, it
 * counts as an unreadable record, whose entries stay. */
static void record_lost(struct fc_inventory *inventory, const struct fc_crawl_page *lost)
{
    char id[FC_FETCH_URL_BYTES];
    (void)snprintf(id, sizeof id, "%.*s", (int)strcspn(lost->url, "#"), lost->url);
    if (lost->gone)
        fc_inventory_report_deletion(inventory, id);
    else
        fc_inventory_record(inventory, id, nullptr);
}

/* Warns that a document that the catalogue lists could not be downloaded or parsed. */
static void report_failed(struct fc_download *download, const struct fc_crawl_page *page)
{
    char text[300];
    fc_rdf_snprintf(text, sizeof text, "%s: %s", page->lost ? "not read" : "its last copy is used",
                    page->problem);
    download->catalogue.odds.file = download->url;
    (void)fc_rdf_diagnostics_add(&download->catalogue.odds, FC_RDF_DIAGNOSTIC_PLACE,
                                 fc_span(page->url, strcspn(page->url, "#")), fc_span_str(text));
}

/* A page of a Hydra collection may refer to itself by the empty relative IRI, which resolves to its
 * URL after redirects. But the previous page links to it by the URL that was requested, so the
 * linked page would seem to be missing. This renames such pages to the requested URL. `rdf` may be
 * NULL. */
static enum fc_err rename_redirected_pages(const struct fc_crawl *crawl, struct fc_rdf *rdf)
{
    fc_rdf_id *renames = nullptr; /* the new id for each term id; allocated on first use */
    for (size_t i = 0; rdf && i < crawl->count; i++) {
        const struct fc_crawl_page *page = &crawl->pages[i];
        fc_rdf_id linked_id = page->redirected_url ? fc_rdf_find_iri(rdf, page->url) : FC_RDF_NONE;
        fc_rdf_id self_id =
            page->redirected_url ? fc_rdf_find_iri(rdf, page->redirected_url) : FC_RDF_NONE;
        if (linked_id == FC_RDF_NONE || self_id == FC_RDF_NONE)
            continue;
        if (!renames) {
            uint32_t terms = fc_rdf_term_count(rdf);
            renames = calloc(terms, sizeof *renames);
            if (!renames)
                return FC_E_NOMEM;
            for (uint32_t id = 0; id < terms; id++)
                renames[id] = FC_RDF_NONE;
            fc_rdf_sort(rdf);
        }
        if (fc_rdf_has_type(rdf, self_id, FC_HYDRA "PagedCollection") ||
            fc_rdf_has_type(rdf, self_id, FC_HYDRA "PartialCollectionView"))
            renames[self_id] = linked_id;
    }
    if (renames)
        fc_rdf_rename(rdf, renames);
    free(renames);
    return FC_OK;
}

static enum fc_err assemble_catalogue(struct fc_download *download, struct fc_error *error)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < download->crawl.count && err == FC_OK; i++) {
        const struct fc_crawl_page *page = &download->crawl.pages[i];
        struct fc_spill_text body = {};
        if (page->problem)
            report_failed(download, page);
        else if (page->lost)
            report_lost(download, page);
        if (page->lost && download->harvester->records_expire)
            record_lost(&download->catalogue.inventory, page);
        /* Skip pages without a body, and the first page if examine_page has already added it. */
        if (page->file == 0 ||
            (i == 0 && download->first_page_read && download->harvester->find_next_pages))
            continue;
        err = fc_crawl_read_body(&download->crawl, page, &body);
        const struct fc_source_page response = {
            page->url, fc_crawl_page_base(page), page->type, "", fc_spill_text_span(&body),
            nullptr,   download->given_url};
        if (err == FC_OK)
            err = download->harvester->read(&download->catalogue, &response, error);
        fc_spill_text_finish(&body);
    }

    fc_source_contexts_report(&download->fetched_contexts, &download->catalogue.odds);
    if (err == FC_OK)
        err = rename_redirected_pages(&download->crawl, download->catalogue.rdf);
    if (err == FC_OK && download->harvester->reduce_history)
        err = download->harvester->reduce_history(&download->catalogue);
    if (err == FC_OK && download->harvester->load_state)
        err = download->harvester->load_state(&download->catalogue, download->folder);
    if (err == FC_OK)
        err = fc_schema_org_to_dcat(&download->catalogue);
    if (err == FC_OK)
        err = fc_catalogue_close(&download->catalogue);
    if (err == FC_OK && download->harvester->convert_list)
        err = download->harvester->convert_list(&download->catalogue, error);
    if (err == FC_OK && download->keep_keys)
        err = download->keep_keys(download->ctx, &download->catalogue);
    return err;
}

/* Computes the digest of the pages, and sets `download->repeated`. A crawl in which anything failed
 * has no digest. */
static enum fc_err detect_repeat(struct fc_download *download)
{
    const struct fc_crawl *crawl = &download->crawl;
    uint64_t digest = crawl->missing[0] ? 0 : download->digest_seed;
    for (size_t i = 0; i < crawl->count && digest; i++) {
        const struct fc_crawl_page *page = &crawl->pages[i];
        struct fc_spill_text body = {};
        const bool has_body =
            !page->lost && !page->problem && fc_crawl_read_body(crawl, page, &body) == FC_OK;
        const struct fc_source_page response = {page->url, fc_crawl_page_base(page), page->type, "",
                                                fc_spill_text_span(&body)};
        digest =
            has_body ? digest_page(digest, download->harvester->timestamp_prefix, &response) : 0;
        fc_spill_text_finish(&body);
    }

    download->digest = digest;
    download->repeated = digest && digest == download->known_digest;
    if (!download->repeated)
        return FC_OK;
    return download->confirm_repeat(download->ctx, &download->repeated);
}

enum fc_err fc_download_reject(struct fc_download *download, enum fc_err err)
{
    enum fc_err drop_err = fc_crawl_discard(&download->crawl);
    return drop_err == FC_OK ? err : drop_err;
}

/* Makes the pages available although the server has answered "not modified". They are downloaded
 * again, unless their bodies are cached. The last harvest's result is not reused, because it may
 * have come from a truncated response. */
static enum fc_err reread(struct fc_download *download, struct fc_crawl_setup setup,
                          struct fc_error *error)
{
    download->was_reread = true;
    download->crawl.unchanged = false;
    if (download->crawl.keeps_bodies)
        return FC_OK;
    fc_crawl_finish(&download->crawl);
    setup.ignore_cache = true;
    return fc_crawl_run(&setup, &download->crawl, error);
}

enum fc_err fc_download_run(struct fc_download *download, struct fc_error *error)
{
    struct crawl_state crawl_state = {.download = download};
    const struct fc_crawl_setup setup = {.harvester = download->harvester,
                                         .url = download->url,
                                         .credential = download->credential,
                                         .folder = download->folder,
                                         .any_address = download->any_address,
                                         .ignore_cache = download->ignore_cache,
                                         .ctx = &crawl_state,
                                         .examine_page = examine_page,
                                         .progress = report_progress};
    download->catalogue.list = &download->list;
    download->fetched_contexts.folder = download->folder;
    download->fetched_contexts.any_address = download->any_address;
    download->catalogue.contexts = (struct fc_contexts){.folder = download->context_folder,
                                                        .entry = fc_source_contexts_get,
                                                        .ctx = &download->fetched_contexts};

    fc_report_begin(download->reporter, "pages:");
    enum fc_err err = fc_crawl_run(&setup, &download->crawl, error);
    if (err == FC_OK && download->crawl.unchanged && download->reread)
        err = reread(download, setup, error);
    fc_report_end(download->reporter);
    fc_hash_map_finish(&crawl_state.seen);

    if (err == FC_OK && !download->crawl.unchanged)
        err = detect_repeat(download);
    if (err != FC_OK || download->crawl.unchanged || download->repeated)
        return err;
    err = assemble_catalogue(download, error);
    if (err != FC_E_FORMAT)
        return err;
    return fc_download_reject(download, err);
}

void fc_download_finish(struct fc_download *download)
{
    fc_price_list_finish(&download->list);
    fc_catalogue_finish(&download->catalogue);
    fc_crawl_finish(&download->crawl);
    fc_source_contexts_finish(&download->fetched_contexts);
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
