/* Each page is read twice. During the crawl, with `page->link_sink` set, paging.c decides the next
 * request. Afterwards, the page's records are added to the history (history.c), which converts the
 * newest version of each. */
#include "node/ingest/harvesters/oai/harvester.h"

#include <string.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/harvesters/oai/history.h"
#include "node/ingest/harvesters/oai/paging.h"
#include "node/ingest/harvesters/oai/request.h"
#include "store/util/url.h"

/* The usual places of the endpoint, relative to a site's URL. In this order, they are those of
 * Dataverse, OJS and most others; of Invenio; of DSpace 7 and later; of earlier DSpace; and of
 * EPrints. */
static const char *const conventional_paths[] = {"oai?verb=Identify",
                                                 "?verb=Identify",
                                                 "oai2d?verb=Identify",
                                                 "server/oai/request?verb=Identify",
                                                 "oai/request?verb=Identify",
                                                 "cgi/oai2?verb=Identify",
                                                 nullptr};

static bool recognises(const struct fc_source_page *page)
{
    return fc_oai_is_response(page->body);
}

/* Having this callback makes the crawl keep the fragments of URLs, which hold the harvest's
 * state. */
static enum fc_err build_empty_post_body(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

static enum fc_source_page_impact missing_page_impact(const char *url)
{
    (void)url;
    return FC_SOURCE_PAGE_REQUIRED; /* a missing page breaks the token chain */
}

static enum fc_err report_next_urls(const struct fc_source_page *page, struct fc_error *error)
{
    struct fc_oai_plan step;
    enum fc_err err = fc_oai_plan(page, &step, error);
    if (err == FC_OK && step.sets_url[0])
        page->link_sink->add(page->link_sink->ctx, step.sets_url);
    if (err == FC_OK && step.next_url[0])
        page->link_sink->add(page->link_sink->ctx, step.next_url);
    return err;
}

/* Returns whether a stored page can be reused without requesting it again. That requires a
 * repository that reports deletions, which request.h marks with "#history" in the page's URL. */
static bool is_immutable(const struct fc_source_page *page)
{
    struct fc_oai_plan step;
    return strstr(page->url, "#history") && fc_oai_plan(page, &step, nullptr) == FC_OK &&
           step.is_immutable;
}

struct reader {
    struct fc_catalogue *catalogue;
    const struct fc_oai_request *request;
    uint64_t records;
};

static enum fc_err store_record(void *ctx, const struct fc_oai_record *record)
{
    struct reader *reader = ctx;
    if (!record->id[0])
        reader->catalogue->inventory.unidentified++;
    reader->records++;
    return fc_oai_history_add(reader->catalogue, reader->request, record, reader->records);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    if (page->link_sink)
        return report_next_urls(page, error);
    struct fc_oai_plan step = {.use_records = true};
    struct reader reader = {catalogue, &step.request, 0};
    struct fc_oai_response response = {.ctx = &reader, .record = store_record};
    struct fc_error parse_error = {};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    fc_oai_request_read(page->url, &step.request);
    const bool has_token = fc_oai_parameter(page->url, "resumptionToken").len > 0;

    /* Some pages' records must be ignored, such as those in a metadata format that was tried and
     * rejected. fc_oai_plan tells which, but parses the page once more. It is skipped for the
     * common case, whose records are always used: a later page of ListRecords, with no fallback
     * formats left to try. */
    if (err == FC_OK &&
        (!has_token || step.request.is_source_url || step.request.fallback_formats[0] ||
         !fc_oai_request_has_verb(&step.request, "ListRecords")))
        err = fc_oai_plan(page, &step, error);
    if (err != FC_OK)
        return err;

    /* `odds` collects the diagnostics of the import. */
    catalogue->odds.file = page->url;
    if (step.set_unlisted) {
        (void)fc_rdf_diagnostics_add(
            &catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(step.set),
            fc_span_str("the repository lists no such set, and may have sent all of its records"));
    }
    if (!step.use_records)
        return FC_OK;

    err = fc_oai_response_read(page->body, &response, &catalogue->odds, &parse_error);
    /* The inventory records how many records the repository has announced. Only the complete list
     * gives that total, so a list of changes, which has `from`, is ignored. So is a response with
     * the error badArgument, because that request was repeated in another form. */
    if (step.request.from[0] || strcmp(response.error, "badArgument") == 0)
        return err;
    /* An error on a later page has ended the list early, so records may be missing. */
    catalogue->inventory.interrupted |= response.error[0] && has_token;
    if (response.total > 0)
        fc_inventory_report_total(&catalogue->inventory, response.total);
    return err;
}

/* Writes the GetRecord URL for an entry's key. Returns false unless the key shows the record's
 * identifier, as "oai:..." or as BASE_URL#IDENTIFIER. */
static bool record_url(const char *url, const char *key, char out[FC_FETCH_URL_BYTES])
{
    size_t base = strcspn(url, "?#");
    struct fc_buf id = {};
    if (strncmp(key, "oai:", 4) == 0)
        return fc_oai_record_url(url, "oai_dc", key, out);
    bool has_url = strncmp(key, url, base) == 0 && key[base] == '#' &&
                   fc_percent_decode(fc_span_str(key + base + 1), false, &id) == FC_OK;
    fc_buf_append(&id, "", 1);
    has_url = has_url && !id.failed && fc_oai_record_url(url, "oai_dc", (const char *)id.data, out);
    fc_buf_finish(&id);
    return has_url;
}

static enum fc_err get_deleted_flag(void *ctx, const struct fc_oai_record *record)
{
    *(bool *)ctx = record->deleted;
    return FC_OK;
}

/* Whether a response to GetRecord says that the record is deleted or unknown. */
static bool is_gone(const struct fc_source_page *page)
{
    bool deleted = false;
    struct fc_oai_response response = {.ctx = &deleted, .record = get_deleted_flag};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    bool valid = recognises(page) &&
                 fc_oai_response_read(page->body, &response, &diagnostics, &error) == FC_OK;
    fc_rdf_diagnostics_finish(&diagnostics);
    return valid && (deleted || strcmp(response.error, "idDoesNotExist") == 0);
}

/* Whether a response to GetRecord contains a record that is not deleted. */
static bool is_live(const struct fc_source_page *page)
{
    bool deleted = true;
    struct fc_oai_response response = {.ctx = &deleted, .record = get_deleted_flag};
    struct fc_rdf_diagnostics diagnostics = {};
    struct fc_error error = {};
    bool valid = recognises(page) &&
                 fc_oai_response_read(page->body, &response, &diagnostics, &error) == FC_OK;
    fc_rdf_diagnostics_finish(&diagnostics);
    return valid && !deleted && strcmp(response.verb, "GetRecord") == 0;
}

/* Whether the URL selects only some records, by set or by date. */
static bool is_filtered(const char *url)
{
    struct fc_oai_request request;
    fc_oai_request_read(url, &request);
    return request.selection[0] != 0;
}

const struct fc_harvester fc_oai_harvester = {.name = "oai-pmh",
                                              .discovery_urls = conventional_paths,
                                              .recognises = recognises,
                                              .read = read_page,
                                              .reduce_history = fc_oai_history_convert,
                                              .keeps_pages = true,
                                              .reads_errors = true,
                                              .timestamp_prefix = "responseDate>",
                                              .is_immutable = is_immutable,
                                              .build_post_body = build_empty_post_body,
                                              .missing_page_impact = missing_page_impact,
                                              .record_url = record_url,
                                              .is_gone = is_gone,
                                              .is_live = is_live,
                                              .is_filtered = is_filtered};
