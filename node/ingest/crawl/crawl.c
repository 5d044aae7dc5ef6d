/* A breadth-first crawl. `crawl->pages` is both the queue and the result: it starts with the
 * source's URL, and each page appends the links that are not queued yet.
 *
 * Two lists from earlier runs save requests. The "previous" list (seen.ndjson) is that of the last
 * finished harvest, and supplies the ETag and date for a conditional request. The "resumed" list
 * (pages/got.ndjson) grows with every download, so that the run after an interruption can reuse
 * those bodies without asking the server.
 *
 * Some catalogues only list the URLs of their documents. These "listed documents" are queued like
 * pages. If one of them fails, its stored copy from an earlier harvest is used, so such a source
 * keeps its bodies on disk. A stored copy may have been erased since, which report_erased
 * handles. */
#include "node/ingest/crawl/crawl.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "node/ingest/crawl/page_download.h"
#include "node/ingest/crawl/page_files.h"
#include "node/ingest/crawl/page_list.h"
#include "store/util/hash_map.h"

enum {
    TIMEOUT_MS = 6 * 60 * 60 * 1000, /* a national catalogue over a slow link */
    STALL_MS = 2 * 60 * 1000,
    LONGEST_PAUSE_MS = 1000,    /* limit for the pause between two requests */
    RESUMABLE_S = 12 * 60 * 60, /* how long an interrupted harvest's pages can be reused */
};

const char fc_crawl_accept_header[] =
    "text/turtle, application/ld+json;q=0.9, application/rdf+xml;q=0.8, "
    "application/n-triples;q=0.7, application/trig;q=0.6, */*;q=0.3";

struct crawler {
    const struct fc_crawl_setup *setup;
    struct fc_crawl *crawl;
    struct fc_fetch *fetch;
    struct fc_page_list previous;   /* pages of the last harvest */
    struct fc_page_list resumed;    /* pages of an interrupted harvest */
    struct fc_hash_map queued_urls; /* digests of the URLs of this crawl's pages */
    unsigned last_file;             /* the highest number of a stored body */
    size_t documents;               /* number of listed documents among the pages */
    uint64_t took_ms;               /* duration of the last response */
    unsigned status;                /* of the last response */
    struct fc_error *error;
};

/* -- one page ---------------------------------------------------------------------------------- */

/* Copies what was learnt from an earlier response: its links, redirect and penalty (`waste`). */
static enum fc_err copy_links(struct fc_crawl_page *page, const struct fc_crawl_page *from)
{
    enum fc_err err = fc_page_set_redirect(page, from->redirected_url);
    page->waste = from->waste;
    for (size_t i = 0; i < from->link_count && err == FC_OK; i++)
        err = fc_page_add_link(page, from->links[i]);
    return err;
}

/* Reuses a page from an interrupted harvest. */
static enum fc_err reuse_resumed(struct fc_crawl_page *page, const struct fc_crawl_page *resumed)
{
    page->file = resumed->file;
    page->fresh = true;
    enum fc_err err = fc_page_set_headers(page, resumed->type, resumed->etag, resumed->modified);
    if (err != FC_OK)
        return err;
    return copy_links(page, resumed);
}

/* Reuses an unchanged page, and its body if the source keeps bodies. */
static enum fc_err reuse_previous(const struct crawler *crawler, struct fc_crawl_page *page,
                                  const struct fc_crawl_page *previous)
{
    page->file = crawler->crawl->keeps_bodies ? previous->file : 0;
    page->final = previous->final;
    enum fc_err err = fc_page_set_headers(page, previous->type, previous->etag, previous->modified);
    if (err != FC_OK)
        return err;
    return copy_links(page, previous);
}

/* Examines a newly received body, and keeps it if it is a valid page. */
static enum fc_err accept_body(struct crawler *crawler, struct fc_crawl_page *page,
                               const struct fc_page_download *download)
{
    const struct fc_crawl_setup *setup = crawler->setup;
    const struct fc_fetch_head *head = &download->head;
    struct fc_spill_text body = {};
    enum fc_err err = fc_page_set_headers(page, head->type, head->etag, head->modified);
    if (err == FC_OK)
        err = fc_page_set_redirect(page, head->url);
    if (err == FC_OK)
        err = fc_page_file_read(setup->folder, download->file, &body);
    crawler->crawl->bytes += body.len;

    const struct fc_source_page response = {page->url, fc_crawl_page_base(page), head->type,
                                            head->next, fc_spill_text_span(&body)};
    if (err == FC_OK)
        err = setup->examine_page(setup->ctx, head, response.body, page, crawler->error);
    page->final = head->final || (err == FC_OK && setup->harvester->is_immutable &&
                                  setup->harvester->is_immutable(&response));
    fc_spill_text_finish(&body);

    if (err != FC_OK) {
        fc_page_file_remove(setup->folder, download->file);
        return err;
    }
    page->file = crawler->last_file = download->file;
    page->fresh = true;
    return fc_page_list_append(setup->folder, "pages/got.ndjson", page);
}

/* Requests a page, conditionally if the last harvest's `previous` is given. */
static enum fc_err download_page(struct crawler *crawler, struct fc_crawl_page *page,
                                 const struct fc_crawl_page *previous)
{
    struct fc_page_download *download = calloc(1, sizeof *download);
    if (!download)
        return FC_E_NOMEM;
    download->fetch = crawler->fetch;
    download->setup = crawler->setup;
    download->url = page->url;
    download->file = crawler->last_file + 1;
    if (previous) {
        (void)snprintf(download->cached.url, sizeof download->cached.url, "%s",
                       fc_crawl_page_base(previous));
        snprintf(download->cached.etag, sizeof download->cached.etag, "%s", previous->etag);
        snprintf(download->cached.modified, sizeof download->cached.modified, "%s",
                 previous->modified);
    }

    enum fc_err err = fc_page_download_run(download, crawler->error);
    crawler->took_ms = download->took_ms;
    crawler->status = download->status;
    crawler->crawl->retry_ms = download->head.retry_ms;
    /* This matters only if access was denied. Only a refusal of the first page, and not by a rate
     * limiter or a bot check, says anything about the need for a credential. */
    crawler->crawl->refusal = download->status == 401 ? FC_REFUSAL_LOGIN : FC_REFUSAL_FORBIDDEN;
    if (download->head.throttled || download->bot_check ||
        strcmp(page->url, crawler->setup->url) != 0)
        crawler->crawl->refusal = FC_REFUSAL_INCONCLUSIVE;

    if (err == FC_OK && download->status == 200)
        err = accept_body(crawler, page, download);
    else if (err == FC_OK && previous) /* 304 Not Modified */
        err = reuse_previous(crawler, page, previous);
    free(download);
    return err;
}

/* Whether the URL is that of a document that a page lists, as opposed to a page. */
static bool is_listed_document(const struct fc_harvester *harvester, const char *url)
{
    return harvester->missing_page_impact &&
           harvester->missing_page_impact(url) == FC_SOURCE_PAGE_LISTED;
}

static enum fc_err queue_page(struct crawler *crawler, const char *url)
{
    struct fc_crawl *crawl = crawler->crawl;
    const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span_str(url));
    bool listed = is_listed_document(crawler->setup->harvester, url);
    /* Listed documents and ordinary pages count towards separate limits. */
    if ((listed ? crawler->documents : crawl->count - crawler->documents) >= FC_CRAWL_PAGES_MAX) {
        return fc_error_set(crawler->error, FC_E_BOUND, "it has more than %d %s",
                            FC_CRAWL_PAGES_MAX, listed ? "listed documents" : "pages");
    }
    if (listed)
        crawler->documents++;
    /* A listed document's last copy stands in when it fails, so such a source keeps its bodies. */
    crawl->keeps_bodies = crawl->keeps_bodies || listed;
    enum fc_err err = fc_page_list_add(&crawl->pages, &crawl->count, &crawl->cap, url);
    if (err != FC_OK)
        return err;
    return fc_hash_map_add(&crawler->queued_urls, fc_span(&digest, sizeof digest), nullptr, 0);
}

/* Queues the page's links that are not queued yet. If the page ends too long a chain of pages
 * without new entries, the catalogue is marked as incomplete instead. */
static enum fc_err queue_links(struct crawler *crawler, const struct fc_crawl_page *page)
{
    struct fc_crawl *crawl = crawler->crawl;
    /* A page without new entries adds its penalty to that of the chain that led to it. A page with
     * new entries resets the sum. */
    unsigned chain_penalty = page->waste > 0 ? page->chain_waste + page->waste : 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < page->link_count && err == FC_OK; i++) {
        const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span_str(page->links[i]));
        /* Pages also link back. */
        if (fc_hash_map_get(&crawler->queued_urls, fc_span(&digest, sizeof digest)))
            continue;
        if (chain_penalty < FC_CRAWL_EMPTY_PAGES_MAX) {
            err = queue_page(crawler, page->links[i]);
            if (err == FC_OK)
                crawl->pages[crawl->count - 1].chain_waste = chain_penalty;
        } else if (!crawl->missing[0]) {
            (void)snprintf(
                crawl->missing, sizeof crawl->missing,
                "%.160s was not read: the source keeps naming a next page, but its last %u "
                "pages brought no new entries",
                page->links[i], chain_penalty / page->waste);
        }
    }
    return err;
}

/* Fills in the page at `index` and queues its links. The page is taken from the first of these that
 * applies:
 * 1. the interrupted harvest, if that downloaded it;
 * 2. the last harvest, if the page never changes and the harvester keeps pages;
 * 3. the server.
 *
 * With `ignore_cache`, the last harvest is disregarded, so even an unchanged body is downloaded. */
static enum fc_err crawl_page(struct crawler *crawler, size_t index, bool ignore_cache)
{
    struct fc_crawl *crawl = crawler->crawl;
    /* Work on a copy, because queueing the links may move the array. */
    struct fc_crawl_page page = crawl->pages[index];
    const struct fc_crawl_page *resumed = fc_page_list_find(&crawler->resumed, page.url);
    const struct fc_crawl_page *previous =
        ignore_cache ? nullptr : fc_page_list_find(&crawler->previous, page.url);
    enum fc_err err = FC_OK;
    if (previous && crawl->keeps_bodies &&
        !fc_page_file_exists(crawler->setup->folder, previous->file))
        previous = nullptr; /* its body was lost */

    if (resumed) {
        err = reuse_resumed(&page, resumed);
    } else if (previous && previous->final && crawler->setup->harvester->keeps_pages) {
        err = reuse_previous(crawler, &page, previous);
    } else {
        /* To spare the server, sleep for as long as its last response took. */
        if (index > 0)
            fc_answer_rest(crawler->took_ms < LONGEST_PAUSE_MS ? crawler->took_ms
                                                               : LONGEST_PAUSE_MS);
        err = download_page(crawler, &page, previous);
    }

    crawl->pages[index] = page;
    if (err == FC_OK)
        err = queue_links(crawler, &page);
    crawler->setup->progress(crawler->setup->ctx, index + 1, crawl->bytes);
    return err;
}

/* -- the whole crawl --------------------------------------------------------------------------- */

/* Uses the last harvest's copy of a page that cannot be fetched now. If there is no copy, the page
 * is marked `lost`. It is also marked `erased` if there once was a copy. */
static enum fc_err fall_back_to_stored(struct crawler *crawler, struct fc_crawl_page *page)
{
    const struct fc_crawl_page *previous = fc_page_list_find(&crawler->previous, page->url);
    page->lost = !previous || !fc_page_file_exists(crawler->setup->folder, previous->file);
    page->erased = page->lost && previous && (previous->file > 0 || previous->erased);
    if (page->lost)
        return FC_OK;
    return reuse_previous(crawler, page, previous);
}

/* Handles "410 Gone" from a source that removes old pages, such as a Linked Data Event Stream. The
 * removal deletes none of the page's entries, so a stored copy is still used. Without a copy, the
 * page counts as empty and does not make the catalogue incomplete. */
static enum fc_err handle_expired(struct crawler *crawler, size_t index)
{
    enum fc_err err = fall_back_to_stored(crawler, &crawler->crawl->pages[index]);
    crawler->crawl->pages[index].erased = false;
    const struct fc_crawl_page page = crawler->crawl->pages[index];
    if (err != FC_OK)
        return err;
    return queue_links(crawler, &page);
}

/* Uses the last copy of a listed document that failed, and records the error in `problem`. The ETag
 * and date are dropped, so that the next successful request downloads the document again. That
 * counts as a change, which clears the reported failure. */
static enum fc_err handle_failed_document(struct crawler *crawler, size_t index)
{
    struct fc_crawl_page *failed = &crawler->crawl->pages[index];
    enum fc_err err = fall_back_to_stored(crawler, failed);
    failed->etag[0] = failed->modified[0] = 0;
    char problem[FC_SOURCE_TEXT_BYTES];
    fc_error_copy_text(crawler->error, problem, sizeof problem);
    free(failed->problem);
    failed->problem = strdup(problem);
    if (!failed->problem)
        return FC_E_NOMEM;
    fc_error_clear(crawler->error);
    const struct fc_crawl_page page = *failed;
    if (err != FC_OK)
        return err;
    return queue_links(crawler, &page);
}

/* Takes the result `err` of fetching a page, and returns FC_OK if the crawl can continue. A failure
 * is permanent if the page is missing, refused or malformed, and temporary if it is FC_E_AGAIN.
 * What follows depends on the page's impact, which the harvester gives:
 *
 * - REQUIRED, such as the first page: the crawl fails.
 * - PARTIAL: a permanent failure leaves the catalogue incomplete. A temporary one ends the crawl.
 * - OPTIONAL, a guessed URL: a permanent failure only means that the guess was wrong. A temporary
 *   one leaves the catalogue incomplete.
 * - DOCUMENT: if it is missing or refused, it is left out. Otherwise its stored copy is used.
 * - LISTED: its stored copy is used, and the failure is reported. */
static enum fc_err handle_page_result(struct crawler *crawler, size_t index, enum fc_err err)
{
    struct fc_crawl *crawl = crawler->crawl;
    const struct fc_harvester *harvester = crawler->setup->harvester;
    enum fc_source_page_impact impact = FC_SOURCE_PAGE_PARTIAL;
    if (index == 0)
        impact = FC_SOURCE_PAGE_REQUIRED;
    else if (harvester->missing_page_impact)
        impact = harvester->missing_page_impact(crawl->pages[index].url);
    const bool is_permanent = err == FC_E_MISSING || err == FC_E_DENIED || err == FC_E_FORMAT;

    if (index > 0 && harvester->pages_expire && err == FC_E_MISSING && crawler->status == 410)
        return handle_expired(crawler, index);

    /* If the server sent Retry-After, the crawl ends here instead, and resumes later. */
    if (impact == FC_SOURCE_PAGE_LISTED &&
        (is_permanent || err == FC_E_ARG || (err == FC_E_AGAIN && crawl->retry_ms == 0)))
        return handle_failed_document(crawler, index);
    if (impact == FC_SOURCE_PAGE_DOCUMENT && (err == FC_E_AGAIN || err == FC_E_FORMAT))
        return fall_back_to_stored(crawler, &crawl->pages[index]);

    /* A guessed page that fails temporarily may exist, but does not hold up the rest. */
    if (impact == FC_SOURCE_PAGE_OPTIONAL && err == FC_E_AGAIN)
        impact = FC_SOURCE_PAGE_PARTIAL;
    else if (impact == FC_SOURCE_PAGE_REQUIRED || !is_permanent)
        return err; /* includes FC_OK */

    /* The crawl continues without this page. Only a PARTIAL page makes the catalogue incomplete. */
    const struct fc_crawl_page *previous =
        fc_page_list_find(&crawler->previous, crawl->pages[index].url);
    crawl->pages[index].lost = true;
    /* One such answer is not enough, because servers give it for everything during an upgrade. */
    crawl->pages[index].gone = harvester->records_expire && impact == FC_SOURCE_PAGE_DOCUMENT &&
                               err == FC_E_MISSING && previous && previous->file == 0;
    if (!crawl->missing[0] && impact == FC_SOURCE_PAGE_PARTIAL)
        snprintf(crawl->missing, sizeof crawl->missing, "%.160s: %.120s", crawl->pages[index].url,
                 crawler->error->text);
    return FC_OK;
}

/* Whether another version of the document was fetched from the same URL. The URLs of versions
 * differ only in their fragment. */
static bool is_superseded(const struct fc_crawl *crawl, const char *url)
{
    size_t len = strcspn(url, "#");
    for (size_t i = 0; i < crawl->count; i++)
        if (!crawl->pages[i].lost && strncmp(crawl->pages[i].url, url, len) == 0 &&
            strcspn(crawl->pages[i].url, "#") == len)
            return true;
    return false;
}

/* Marks the catalogue as incomplete if a document is unavailable and its stored copy was erased.
 * Otherwise the harvest would take the document for deleted. */
static void report_erased(struct fc_crawl *crawl)
{
    for (size_t i = 0; i < crawl->count; i++) {
        struct fc_crawl_page *page = &crawl->pages[i];
        page->erased = page->erased && !is_superseded(crawl, page->url);
        if (page->erased && !crawl->missing[0])
            snprintf(crawl->missing, sizeof crawl->missing,
                     "%.160s: it is unavailable or has changed, and its stored copy was erased",
                     page->url);
    }
}

static enum fc_err crawl_all_pages(struct crawler *crawler)
{
    struct fc_crawl *crawl = crawler->crawl;
    enum fc_err err = queue_page(crawler, crawler->setup->url);
    bool changed = false;
    for (size_t i = 0; i < crawl->count && err == FC_OK; i++) {
        err = handle_page_result(crawler, i, crawl_page(crawler, i, crawler->setup->ignore_cache));
        changed =
            changed || crawl->pages[i].fresh || crawl->pages[i].problem || crawl->pages[i].gone;
    }

    /* If any page changed, the catalogue is assembled again from all pages. So download,
     * unconditionally, the unchanged pages whose bodies are not stored. */
    for (size_t i = 0; i < crawl->count && err == FC_OK && changed; i++)
        if (crawl->pages[i].file == 0 && !crawl->pages[i].lost)
            err = handle_page_result(crawler, i, crawl_page(crawler, i, true));

    report_erased(crawl);
    crawl->unchanged = err == FC_OK && !changed;
    return err;
}

/* Loads the pages of an interrupted harvest, unless they are too old. */
static enum fc_err load_resumable(struct crawler *crawler)
{
    struct stat status;
    char *path;
    enum fc_err err =
        fc_page_list_read(crawler->setup->folder, "pages/got.ndjson", &crawler->resumed);
    if (err != FC_OK)
        return err;
    if (asprintf(&path, "%s/pages/got.ndjson", crawler->setup->folder) < 0)
        return FC_E_NOMEM;
    bool old = stat(path, &status) == 0 && time(nullptr) - status.st_mtime > RESUMABLE_S;
    free(path);
    /* If there is nothing to resume, delete the bodies that the last finished harvest does not
     * use. */
    if (old || crawler->resumed.count == 0 || crawler->setup->ignore_cache) {
        err = fc_page_files_keep_only(crawler->setup->folder, crawler->previous.pages,
                                      crawler->previous.count);
        fc_page_list_finish(&crawler->resumed);
    }

    /* New bodies are numbered after all stored ones. */
    const struct fc_page_list *lists[] = {&crawler->previous, &crawler->resumed};
    for (size_t i = 0; i < 2; i++)
        for (size_t k = 0; k < lists[i]->count; k++)
            if (lists[i]->pages[k].file > crawler->last_file)
                crawler->last_file = lists[i]->pages[k].file;
    return err;
}

/* Only an interrupted download is resumed. If a complete one cannot be published, the next harvest
 * must ask the server again. */
static enum fc_err forget_resumable(const char *folder)
{
    char *path;
    if (asprintf(&path, "%s/pages/got.ndjson", folder) < 0)
        return FC_E_NOMEM;
    enum fc_err err = unlink(path) == 0 || errno == ENOENT ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}

enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *crawl,
                         struct fc_error *error)
{
    struct crawler crawler = {.setup = setup, .crawl = crawl, .error = error};
    const struct fc_fetch_setup fetch_setup = {.timeout_ms = TIMEOUT_MS,
                                               .stall_ms = STALL_MS,
                                               .bytes_max = FC_CRAWL_PAGE_BYTES_MAX,
                                               .accept = fc_crawl_accept_header,
                                               .public_only = !setup->any_address};
    fc_error_clear(error);
    *crawl =
        (struct fc_crawl){.folder = setup->folder, .keeps_bodies = setup->harvester->keeps_pages};

    enum fc_err err = fc_page_files_create(setup->folder);
    if (err == FC_OK)
        err = fc_page_list_read(setup->folder, "seen.ndjson", &crawler.previous);
    /* A source that had listed documents last time has kept its bodies. */
    for (size_t i = 0; i < crawler.previous.count && !crawl->keeps_bodies; i++)
        crawl->keeps_bodies = is_listed_document(setup->harvester, crawler.previous.pages[i].url);
    if (err == FC_OK)
        err = load_resumable(&crawler);
    if (err == FC_OK)
        err = fc_fetch_create(&fetch_setup, &crawler.fetch);
    if (err == FC_OK)
        err = crawl_all_pages(&crawler);
    if (err == FC_OK)
        err = forget_resumable(setup->folder);

    fc_fetch_destroy(crawler.fetch);
    fc_hash_map_finish(&crawler.queued_urls);
    fc_page_list_finish(&crawler.previous);
    fc_page_list_finish(&crawler.resumed);
    return err;
}

enum fc_err fc_crawl_read_body(const struct fc_crawl *crawl, const struct fc_crawl_page *page,
                               struct fc_spill_text *body)
{
    return fc_page_file_read(crawl->folder, page->file, body);
}

enum fc_err fc_crawl_commit(const struct fc_crawl *crawl)
{
    enum fc_err err = fc_page_list_write(crawl->folder, "seen.ndjson", crawl->pages, crawl->count);
    if (err != FC_OK)
        return err;
    return fc_page_files_keep_only(crawl->folder, crawl->pages,
                                   crawl->keeps_bodies ? crawl->count : 0);
}

enum fc_err fc_crawl_discard(const struct fc_crawl *crawl)
{
    struct fc_page_list previous = {.count = 0};
    enum fc_err err = FC_OK;
    if (crawl->keeps_bodies)
        err = fc_page_list_read(crawl->folder, "seen.ndjson", &previous);
    if (err == FC_OK)
        err = fc_page_files_keep_only(crawl->folder, previous.pages, previous.count);
    fc_page_list_finish(&previous);
    return err;
}

enum fc_err fc_crawl_forget(const struct fc_crawl *crawl)
{
    enum fc_err err = fc_page_list_write(crawl->folder, "seen.ndjson", nullptr, 0);
    if (err != FC_OK)
        return err;
    return fc_page_files_keep_only(crawl->folder, nullptr, 0);
}

void fc_crawl_finish(struct fc_crawl *crawl)
{
    fc_page_list_free(crawl->pages, crawl->count);
    *crawl = (struct fc_crawl){.count = 0};
}
