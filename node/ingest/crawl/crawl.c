#include "node/ingest/crawl/crawl.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "node/ingest/crawl/fetch_retry.h"
#include "node/ingest/crawl/page_files.h"
#include "node/ingest/crawl/page_list.h"
#include "store/util/hash_map.h"

enum {
    TIMEOUT_MS = 6 * 60 * 60 * 1000, /* a national catalogue over a slow link */
    STALL_MS = 2 * 60 * 1000,
    REST_MS = 1000,       /* maximum pause between pages; else the last page's duration */
    GOT_S = 12 * 60 * 60, /* how long an interrupted harvest's pages can be reused */
};
const char fc_crawl_accepted[] =
    "text/turtle, application/ld+json;q=0.9, application/rdf+xml;q=0.8, "
    "application/n-triples;q=0.7, application/trig;q=0.6, */*;q=0.3";

struct walk {
    const struct fc_crawl_setup *setup;
    struct fc_crawl *visit;
    struct fc_fetch *fetch;
    struct fc_page_list before; /* pages of the last harvest */
    struct fc_page_list got;    /* pages of an interrupted harvest */
    struct fc_hash_map known;   /* digests of the URLs of this crawl's pages */
    unsigned files;             /* number of stored bodies */
    size_t documents;           /* number of listed documents among the pages */
    uint64_t took_ms;           /* duration of the last response */
    unsigned status;            /* of the last response */
    struct fc_error *fault;
};

/* -- one page ---------------------------------------------------------------------------------- */

static enum fc_err take_links(struct fc_crawl_page *page, const struct fc_crawl_page *from)
{
    enum fc_err err = fc_page_list_from(page, from->from);
    page->waste = from->waste;
    for (size_t i = 0; i < from->link_count && err == FC_OK; i++)
        err = fc_page_list_link(page, from->links[i]);
    return err;
}

/* Reuses a page from an interrupted harvest, if possible. */
static enum fc_err take_got(struct fc_crawl_page *page, const struct fc_crawl_page *got)
{
    page->file = got->file;
    page->fresh = true;
    enum fc_err err = fc_page_list_copy(page, got->type, got->etag, got->modified);
    return err == FC_OK ? take_links(page, got) : err;
}

/* Reuses an unchanged page, and its body if the source keeps bodies. */
static enum fc_err take_before(const struct walk *walk, struct fc_crawl_page *page,
                               const struct fc_crawl_page *before)
{
    page->file = walk->visit->keeps ? before->file : 0;
    page->final = before->final;
    enum fc_err err = fc_page_list_copy(page, before->type, before->etag, before->modified);
    return err == FC_OK ? take_links(page, before) : err;
}

/* Examines a newly received body, and keeps it if it is a valid page. */
static enum fc_err take_new(struct walk *walk, struct fc_crawl_page *page,
                            const struct fc_answer *answer)
{
    const struct fc_crawl_setup *setup = walk->setup;
    const struct fc_fetch_head *head = &answer->head;
    struct fc_spill_text body = {0};
    enum fc_err err = fc_page_list_copy(page, head->type, head->etag, head->modified);
    if (err == FC_OK)
        err = fc_page_list_from(page, head->url);
    if (err == FC_OK)
        err = fc_page_file_read(setup->folder, answer->file, &body);
    walk->visit->bytes += body.len;
    const struct fc_source_page seen = {page->url, fc_crawl_page_base(page), head->type, head->next,
                                        fc_spill_text_span(&body)};
    if (err == FC_OK)
        err = setup->look(setup->ctx, head, seen.body, page, walk->fault);
    page->final = head->final ||
                  (err == FC_OK && setup->kind->is_finished && setup->kind->is_finished(&seen));
    fc_spill_text_finish(&body);
    if (err != FC_OK) {
        fc_page_file_remove(setup->folder, answer->file);
        return err;
    }
    page->file = walk->files = answer->file;
    page->fresh = true;
    return fc_page_list_note(setup->folder, "pages/got.ndjson", page);
}

static enum fc_err get(struct walk *walk, struct fc_crawl_page *page,
                       const struct fc_crawl_page *before)
{
    struct fc_answer *answer = calloc(1, sizeof *answer);
    if (!answer)
        return FC_E_NOMEM;
    answer->fetch = walk->fetch;
    answer->setup = walk->setup;
    answer->url = page->url;
    answer->file = walk->files + 1;
    if (before) {
        (void)snprintf(answer->known.url, sizeof answer->known.url, "%s",
                       fc_crawl_page_base(before));
        snprintf(answer->known.etag, sizeof answer->known.etag, "%s", before->etag);
        snprintf(answer->known.modified, sizeof answer->known.modified, "%s", before->modified);
    }
    enum fc_err err = fc_answer_get(answer, walk->fault);
    walk->took_ms = answer->took_ms;
    walk->status = answer->status;
    walk->visit->retry_ms = answer->head.retry_ms;
    walk->visit->refusal = answer->status == 401 ? FC_REFUSAL_LOGIN : FC_REFUSAL_FORBIDDEN;
    if (answer->head.throttled || answer->bot_check || strcmp(page->url, walk->setup->url) != 0)
        walk->visit->refusal = FC_REFUSAL_PASSING;
    if (err == FC_OK && answer->status == 200)
        err = take_new(walk, page, answer);
    else if (err == FC_OK && before)
        err = take_before(walk, page, before);
    free(answer);
    return err;
}

static bool is_listed(const struct fc_harvester *kind, const char *url)
{
    return kind->without && kind->without(url) == FC_SOURCE_LACKS_LISTED;
}

static enum fc_err add(struct walk *walk, const char *url)
{
    struct fc_crawl *visit = walk->visit;
    const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span_str(url));
    bool listed = is_listed(walk->setup->kind, url);
    if ((listed ? walk->documents : visit->count - walk->documents) >= FC_CRAWL_PAGES_MAX) {
        return fc_error_set(walk->fault, FC_E_BOUND, "it has more than %d %s", FC_CRAWL_PAGES_MAX,
                            listed ? "listed documents" : "pages");
    }
    walk->documents += listed;
    visit->keeps = visit->keeps || listed;
    enum fc_err err = fc_page_list_add(&visit->pages, &visit->count, &visit->cap, url);
    return err == FC_OK ? fc_hash_map_add(&walk->known, fc_span(&digest, sizeof digest), NULL, 0)
                        : err;
}

/* Queues the pages that follow one, unless it ends a long chain without new entries. */
static enum fc_err add_links(struct walk *walk, const struct fc_crawl_page *page)
{
    struct fc_crawl *visit = walk->visit;
    unsigned wasted = page->waste > 0 ? page->wasted + page->waste : 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < page->link_count && err == FC_OK; i++) {
        const struct fc_hash digest = fc_hash("fedcat.seen.1", fc_span_str(page->links[i]));
        if (fc_hash_map_get(&walk->known,
                            fc_span(&digest, sizeof digest))) /* pages also link back */
            continue;
        if (wasted < FC_CRAWL_EMPTY_PAGES_MAX) {
            err = add(walk, page->links[i]);
            if (err == FC_OK)
                visit->pages[visit->count - 1].wasted = wasted;
        } else if (!visit->missing[0]) {
            (void)snprintf(
                visit->missing, sizeof visit->missing,
                "%.160s was not read: the source keeps naming a next page, but its last %u "
                "pages brought no new entries",
                page->links[i], wasted / page->waste);
        }
    }
    return err;
}

/* Fetches a page and queues its links. `anew`: download the body even if it is unchanged. */
static enum fc_err see(struct walk *walk, size_t index, bool anew)
{
    struct fc_crawl *visit = walk->visit;
    struct fc_crawl_page page = visit->pages[index];
    const struct fc_crawl_page *got = fc_page_list_find(&walk->got, page.url);
    const struct fc_crawl_page *before = anew ? NULL : fc_page_list_find(&walk->before, page.url);
    enum fc_err err = FC_OK;
    if (before && visit->keeps && !fc_page_file_is(walk->setup->folder, before->file))
        before = NULL; /* its body was lost */
    if (got) {
        err = take_got(&page, got);
    } else if (before && before->final && walk->setup->kind->keeps_pages) {
        err = take_before(walk, &page, before);
    } else {
        if (index > 0)
            fc_answer_rest(walk->took_ms < REST_MS ? walk->took_ms : REST_MS);
        err = get(walk, &page, before);
    }
    visit->pages[index] = page;
    if (err == FC_OK)
        err = add_links(walk, &page);
    walk->setup->progress(walk->setup->ctx, index + 1, visit->bytes);
    return err;
}

/* -- the whole crawl --------------------------------------------------------------------------- */

/* Keeps the previous state of a document that is currently unavailable, unless it was erased. */
static enum fc_err leave_as_it_was(struct walk *walk, struct fc_crawl_page *page)
{
    const struct fc_crawl_page *before = fc_page_list_find(&walk->before, page->url);
    page->lost = !before || !fc_page_file_is(walk->setup->folder, before->file);
    page->erased = page->lost && before && (before->file > 0 || before->erased);
    return page->lost ? FC_OK : take_before(walk, page, before);
}

/* A page that a retention policy removed counts as empty (LDES, "410 Gone"). That deletes none of
 * its entries, so a stored copy still counts. */
static enum fc_err take_expired(struct walk *walk, size_t index)
{
    enum fc_err err = leave_as_it_was(walk, &walk->visit->pages[index]);
    walk->visit->pages[index].erased = false;
    const struct fc_crawl_page page = walk->visit->pages[index];
    return err == FC_OK ? add_links(walk, &page) : err;
}

/* Uses the last copy of a listed document. Its validators are dropped, so that its return counts as
 * a change and ends the report of the failure. */
static enum fc_err take_failed(struct walk *walk, size_t index)
{
    struct fc_crawl_page *failed = &walk->visit->pages[index];
    enum fc_err err = leave_as_it_was(walk, failed);
    failed->etag[0] = failed->modified[0] = 0;
    char problem[FC_SOURCE_TEXT_BYTES];
    fc_error_copy_text(walk->fault, problem, sizeof problem);
    free(failed->problem);
    failed->problem = strdup(problem);
    if (!failed->problem)
        return FC_E_NOMEM;
    fc_error_clear(walk->fault);
    const struct fc_crawl_page page = *failed;
    return err == FC_OK ? add_links(walk, &page) : err;
}

/* A later page that is permanently gone is skipped; the pages already read form a partial
 * catalogue. */
static enum fc_err go_on_without(struct walk *walk, size_t index, enum fc_err err)
{
    struct fc_crawl *visit = walk->visit;
    const struct fc_harvester *kind = walk->setup->kind;
    enum fc_source_lack lack = index == 0      ? FC_SOURCE_LACKS_ALL
                               : kind->without ? kind->without(visit->pages[index].url)
                                               : FC_SOURCE_LACKS_PART;
    if (index > 0 && kind->pages_expire && err == FC_E_MISSING && walk->status == 410)
        return take_expired(walk, index);
    /* A server that asks for a pause gets it: the harvest resumes later. */
    if (lack == FC_SOURCE_LACKS_LISTED &&
        (err == FC_E_AGAIN
             ? visit->retry_ms == 0
             : err == FC_E_MISSING || err == FC_E_DENIED || err == FC_E_FORMAT || err == FC_E_ARG))
        return take_failed(walk, index);
    if (lack == FC_SOURCE_LACKS_ITSELF && (err == FC_E_AGAIN || err == FC_E_FORMAT))
        return leave_as_it_was(walk, &visit->pages[index]);
    /* A guessed page that fails temporarily may exist, but does not hold up the rest. */
    if (lack == FC_SOURCE_LACKS_NONE && err == FC_E_AGAIN)
        lack = FC_SOURCE_LACKS_PART;
    else if (lack == FC_SOURCE_LACKS_ALL ||
             (err != FC_E_MISSING && err != FC_E_DENIED && err != FC_E_FORMAT))
        return err;
    visit->pages[index].lost = true;
    if (!visit->missing[0] && lack == FC_SOURCE_LACKS_PART)
        snprintf(visit->missing, sizeof visit->missing, "%.160s: %.120s", visit->pages[index].url,
                 walk->fault->text);
    return FC_OK;
}

/* Whether another version of the document was fetched from the same URL. */
static bool is_superseded(const struct fc_crawl *visit, const char *url)
{
    size_t len = strcspn(url, "#");
    for (size_t i = 0; i < visit->count; i++)
        if (!visit->pages[i].lost && strncmp(visit->pages[i].url, url, len) == 0 &&
            strcspn(visit->pages[i].url, "#") == len)
            return true;
    return false;
}

/* An unavailable document whose stored copy was erased makes the catalogue partial: otherwise it
 * would be taken for deleted. */
static void note_erased(struct fc_crawl *visit)
{
    for (size_t i = 0; i < visit->count; i++) {
        struct fc_crawl_page *page = &visit->pages[i];
        page->erased = page->erased && !is_superseded(visit, page->url);
        if (page->erased && !visit->missing[0])
            snprintf(visit->missing, sizeof visit->missing,
                     "%.160s: it is unavailable or has changed, and its stored copy was erased",
                     page->url);
    }
}

static enum fc_err see_all(struct walk *walk)
{
    struct fc_crawl *visit = walk->visit;
    enum fc_err err = add(walk, walk->setup->url);
    bool changed = false;
    for (size_t i = 0; i < visit->count && err == FC_OK; i++) {
        err = go_on_without(walk, i, see(walk, i, walk->setup->anew));
        changed = changed || visit->pages[i].fresh || visit->pages[i].problem;
    }
    for (size_t i = 0; i < visit->count && err == FC_OK && changed; i++)
        if (visit->pages[i].file == 0 && !visit->pages[i].lost)
            err = go_on_without(walk, i, see(walk, i, true));
    note_erased(visit);
    visit->unchanged = err == FC_OK && !changed;
    return err;
}

/* Loads the pages of an interrupted harvest, unless they are too old. */
static enum fc_err read_got(struct walk *walk)
{
    struct stat status;
    char *path;
    enum fc_err err = fc_page_list_read(walk->setup->folder, "pages/got.ndjson", &walk->got);
    if (err != FC_OK || asprintf(&path, "%s/pages/got.ndjson", walk->setup->folder) < 0)
        return err == FC_OK ? FC_E_NOMEM : err;
    bool old = stat(path, &status) == 0 && time(NULL) - status.st_mtime > GOT_S;
    free(path);
    if (old || walk->got.count == 0 || walk->setup->anew) {
        err = fc_page_files_keep(walk->setup->folder, walk->before.pages, walk->before.count);
        fc_page_list_finish(&walk->got);
    }
    const struct fc_page_list *lists[] = {&walk->before, &walk->got};
    for (size_t i = 0; i < 2; i++)
        for (size_t k = 0; k < lists[i]->count; k++)
            if (lists[i]->pages[k].file > walk->files)
                walk->files = lists[i]->pages[k].file;
    return err;
}

/* Only an interrupted download is resumed. If a complete one cannot be published, the next harvest
 * must ask the server again. */
static enum fc_err forget_got(const char *folder)
{
    char *path;
    if (asprintf(&path, "%s/pages/got.ndjson", folder) < 0)
        return FC_E_NOMEM;
    enum fc_err err = unlink(path) == 0 || errno == ENOENT ? FC_OK : fc_file_error(errno);
    free(path);
    return err;
}

enum fc_err fc_crawl_run(const struct fc_crawl_setup *setup, struct fc_crawl *visit,
                         struct fc_error *fault)
{
    struct walk walk = {.setup = setup, .visit = visit, .fault = fault};
    const struct fc_fetch_setup fetching = {.timeout_ms = TIMEOUT_MS,
                                            .stall_ms = STALL_MS,
                                            .bytes_max = FC_CRAWL_PAGE_BYTES_MAX,
                                            .accept = fc_crawl_accepted,
                                            .public_only = !setup->any_address};
    fc_error_clear(fault);
    *visit = (struct fc_crawl){.folder = setup->folder, .keeps = setup->kind->keeps_pages};
    enum fc_err err = fc_page_files_create(setup->folder);
    if (err == FC_OK)
        err = fc_page_list_read(setup->folder, "seen.ndjson", &walk.before);
    for (size_t i = 0; i < walk.before.count && !visit->keeps; i++)
        visit->keeps = is_listed(setup->kind, walk.before.pages[i].url);
    if (err == FC_OK)
        err = read_got(&walk);
    if (err == FC_OK)
        err = fc_fetch_create(&fetching, &walk.fetch);
    if (err == FC_OK)
        err = see_all(&walk);
    if (err == FC_OK)
        err = forget_got(setup->folder);
    fc_fetch_destroy(walk.fetch);
    fc_hash_map_finish(&walk.known);
    fc_page_list_finish(&walk.before);
    fc_page_list_finish(&walk.got);
    return err;
}

enum fc_err fc_crawl_body(const struct fc_crawl *visit, const struct fc_crawl_page *page,
                          struct fc_spill_text *body)
{
    return fc_page_file_read(visit->folder, page->file, body);
}

enum fc_err fc_crawl_done(const struct fc_crawl *visit)
{
    enum fc_err err = fc_page_list_write(visit->folder, "seen.ndjson", visit->pages, visit->count);
    return err == FC_OK
               ? fc_page_files_keep(visit->folder, visit->pages, visit->keeps ? visit->count : 0)
               : err;
}

enum fc_err fc_crawl_drop(const struct fc_crawl *visit)
{
    struct fc_page_list before = {.count = 0};
    enum fc_err err =
        visit->keeps ? fc_page_list_read(visit->folder, "seen.ndjson", &before) : FC_OK;
    if (err == FC_OK)
        err = fc_page_files_keep(visit->folder, before.pages, before.count);
    fc_page_list_finish(&before);
    return err;
}

enum fc_err fc_crawl_forget(const struct fc_crawl *visit)
{
    enum fc_err err = fc_page_list_write(visit->folder, "seen.ndjson", NULL, 0);
    return err == FC_OK ? fc_page_files_keep(visit->folder, NULL, 0) : err;
}

void fc_crawl_finish(struct fc_crawl *visit)
{
    fc_page_list_free(visit->pages, visit->count);
    *visit = (struct fc_crawl){.count = 0};
}
