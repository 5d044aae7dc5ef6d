#include "node/ingest/harvest/download.h"

#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/control/cli/cli.h"
#include "node/formats/convert/schema_org.h"
#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvest/novelty.h"
#include "node/ingest/harvest/redirected_pages.h"
#include "node/ingest/harvesters/listed_documents.h"

struct work {
    struct fc_download *gather;
    struct fc_progress progress;
    struct fc_novelty novelty;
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

/* The first page is usually the only one, and large, so it is parsed only once. */
static enum fc_err look(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                        struct fc_crawl_page *page, char *fault, size_t fault_bytes)
{
    struct fc_download *gather = ((struct work *)ctx)->gather;
    bool first = !gather->catalogue.rdf && strcmp(page->url, gather->url) == 0;
    struct fc_catalogue other = {.contexts = gather->catalogue.contexts},
                        *to = first ? &gather->catalogue : &other;
    struct leading leading = {gather->kind->ask != NULL, page, fc_crawl_page_base(page), FC_OK};
    const struct fc_source_leads leads = {&leading, lead_on};
    const struct fc_source_page answer = {page->url, fc_crawl_page_base(page), head->type,
                                          head->next, body};
    enum fc_err err = gather->kind->read(to, &answer, fault, fault_bytes);
    if (err == FC_OK)
        gather->kind->next(to, &answer, &leads);
    if (err == FC_OK)
        err = fc_novelty_judge(&((struct work *)ctx)->novelty, gather->kind, to->rdf, body, page);
    gather->first_read = gather->first_read || (first && err == FC_OK);
    fc_catalogue_finish(&other);
    return err == FC_OK ? leading.err : err;
}

static void show_pages(void *ctx, uint64_t pages, uint64_t bytes)
{
    struct work *work = ctx;
    (void)bytes;
    fc_progress_show(&work->progress, pages, 0);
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

static enum fc_err put_together(struct fc_download *gather, char *fault, size_t fault_bytes)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < gather->visit.count && err == FC_OK; i++) {
        const struct fc_crawl_page *page = &gather->visit.pages[i];
        struct fc_spill_text body = {0};
        if (page->problem)
            tell_failed(gather, page);
        else if (page->lost)
            tell_lost(gather, page);
        if (page->file == 0 || (i == 0 && gather->first_read))
            continue;
        err = fc_crawl_body(&gather->visit, page, &body);
        const struct fc_source_page answer = {page->url, fc_crawl_page_base(page), page->type, "",
                                              fc_spill_text_span(&body)};
        if (err == FC_OK)
            err = gather->kind->read(&gather->catalogue, &answer, fault, fault_bytes);
        fc_spill_text_finish(&body);
    }
    fc_source_contexts_report(&gather->fetched, &gather->catalogue.odds);
    if (err == FC_OK)
        err = fc_redirected_pages_join(&gather->visit, gather->catalogue.rdf);
    if (err == FC_OK && gather->kind->settle)
        err = gather->kind->settle(&gather->catalogue);
    if (err == FC_OK && gather->kind->recall)
        err = gather->kind->recall(&gather->catalogue, gather->folder);
    if (err == FC_OK)
        err = fc_schema_org_to_dcat(&gather->catalogue);
    return err == FC_OK ? fc_catalogue_close(&gather->catalogue) : err;
}

enum fc_err fc_download_reject(struct fc_download *gather, enum fc_err err)
{
    enum fc_err dropped = fc_crawl_drop(&gather->visit);
    return dropped == FC_OK ? err : dropped;
}

/* Unchanged pages are downloaded again, unless their bodies are stored. Taking "not modified" as a
 * repeat of the last harvest would also repeat the effect of a truncated response. */
static enum fc_err reread(struct fc_download *gather, struct fc_crawl_setup setup, char *fault,
                          size_t fault_bytes)
{
    gather->was_reread = true;
    gather->visit.unchanged = false;
    if (gather->visit.keeps)
        return FC_OK;
    fc_crawl_finish(&gather->visit);
    setup.anew = true;
    return fc_crawl_run(&setup, &gather->visit, fault, fault_bytes);
}

enum fc_err fc_download_run(struct fc_download *gather, char *fault, size_t fault_bytes)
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
    fc_progress_start(&work.progress, gather->cli, "pages:");
    enum fc_err err = fc_crawl_run(&setup, &gather->visit, fault, fault_bytes);
    if (err == FC_OK && gather->visit.unchanged && gather->reread)
        err = reread(gather, setup, fault, fault_bytes);
    fc_progress_end(&work.progress);
    fc_novelty_finish(&work.novelty);
    if (err != FC_OK || gather->visit.unchanged)
        return err;
    err = put_together(gather, fault, fault_bytes);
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

static int remove_one(const char *path, const struct stat *status, int type, struct FTW *place)
{
    (void)status, (void)type, (void)place;
    (void)remove(path); /* on failure it stays in the temporary folder */
    return 0;
}

void fc_download_folder_remove(const char *folder)
{
    enum { OPEN_FOLDERS = 4 };
    (void)nftw(folder, remove_one, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}
