/* Harvester for OGC Catalogue Services for the Web (CSW) 2.0.2, such as GeoNetwork and pycsw.
 * csw_paging.c decides the sequence of requests, whose state travels in the URL's fragment.
 *
 * Each page is read twice: during the crawl, with `page->link_sink` set, to find the next request,
 * and afterwards to convert its records. */
#include "node/ingest/harvesters/harvesters.h"

#include "node/formats/convert/iso/record.h"
#include "node/ingest/harvesters/csw_paging.h"
#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/csw_response.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

#define CAPABILITIES "?service=CSW&version=2.0.2&request=GetCapabilities"

static const char *const conventional_paths[] = {
    "csw" CAPABILITIES, /* pycsw; GeoNetwork's search page */
    "srv/eng/csw" CAPABILITIES, "geonetwork/srv/eng/csw" CAPABILITIES, CAPABILITIES, nullptr};

/* Decides by the URL as well as the body. Other OGC services send the same exception reports, and a
 * list of records at a URL that is not a GetRecords request is a saved file, which cannot be
 * paged. */
static bool recognises(const struct fc_source_page *page)
{
    char request[32];
    bool has_request = fc_csw_parameter(page->url, "request", request, sizeof request);
    bool is_get_records = strcasecmp(request, "GetRecords") == 0;
    enum fc_csw_response_kind kind = fc_csw_response_kind(page->body);
    /* Our own requests for one record end in the fragment FC_CSW_RECORD_MARK. Without it, the URL
     * came from an operator, who means that record alone and not the whole service. */
    if (kind == FC_CSW_IS_RECORDS_BY_ID)
        return strstr(page->url, FC_CSW_RECORD_MARK) != nullptr;
    if (kind == FC_CSW_IS_EXCEPTION)
        return is_get_records || (!has_request && strcasestr(page->url, "csw"));
    return kind == FC_CSW_IS_CAPABILITIES || (kind == FC_CSW_IS_RECORDS && is_get_records);
}

/* Having this callback makes the crawl keep the fragments of URLs, which hold the harvest's
 * state. */
static enum fc_err request_body(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

/* A harvest fails without the requests up to the first page of records. If a later page is
 * unavailable, the earlier ones are still usable. */
static enum fc_source_page_impact missing_page_impact(const char *url)
{
    return fc_csw_request_of(url).start > 1 ? FC_SOURCE_PAGE_PARTIAL : FC_SOURCE_PAGE_REQUIRED;
}

struct reader {
    struct fc_catalogue *catalogue;
    struct fc_iso_origin origin; /* the service and schema that the records came from */
    /* The page was requested again in Dublin Core, because the server failed to send all of it as
     * ISO. The converter ignores the records that it already has. */
    bool fallback;
    struct fc_csw_response *response;
};

/* Converts an ISO or Dublin Core record. Warns if it came only from the fallback, which shows in
 * that it adds statements to the graph. */
static enum fc_err add_record(void *ctx, const struct fc_xml_node *record)
{
    struct reader *reader = ctx;
    struct fc_catalogue *catalogue = reader->catalogue;
    size_t before, after;
    (void)fc_rdf_all(catalogue->rdf, &before);
    enum fc_err err = fc_iso_add(catalogue, record, &reader->origin);
    (void)fc_rdf_all(catalogue->rdf, &after);
    if (reader->fallback && after > before) {
        (void)fc_rdf_diagnostics_add(
            &catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
            fc_span_str(fc_xml_text(record, "identifier")),
            fc_span_str(
                "read as Dublin Core, with fewer details: the server fails to send it as ISO"));
    }
    return err;
}

/* During the crawl, lists a page's first few records, which is enough to show whether it repeats
 * another page. The callback then removes itself, so the rest are only counted. */
static enum fc_err list_record(void *ctx, const struct fc_xml_node *record)
{
    enum { LISTED_RECORDS_MAX = 4 };
    const struct reader *reader = ctx;
    const char *id = fc_iso_identifier(record);
    if (id[0])
        fc_inventory_record(&reader->catalogue->inventory, id, nullptr);
    if (reader->catalogue->inventory.records.count == LISTED_RECORDS_MAX)
        reader->response->record = nullptr;
    return FC_OK;
}

/* Parses the page into `response`. During the crawl its records are only listed, and afterwards
 * they are converted. Records in DCAT are left to add_dcat. */
static enum fc_err read_records(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                                struct fc_csw_response *response)
{
    const struct fc_csw_request request = fc_csw_request_of(page->url);
    unsigned schema = request.step == FC_CSW_FALLBACK ? FC_CSW_DUBLIN_CORE : request.schema;
    char service[FC_FETCH_URL_BYTES];
    struct reader reader = {catalogue,
                            {.service = service, .schema = fc_csw_schema_iri(schema)},
                            request.step == FC_CSW_FALLBACK,
                            response};
    /* The steps before FC_CSW_PAGE ask only for counts or capabilities. */
    bool has_records = request.step >= FC_CSW_PAGE;
    fc_rdf_snprintf(service, sizeof service, "%.*s", (int)strcspn(page->url, "?#"), page->url);
    if (has_records && schema != FC_CSW_DCAT)
        response->record = page->link_sink ? list_record : add_record;
    response->ctx = &reader;
    catalogue->odds.file = "GetRecords"; /* the URLs are long, and diagnostics name the record */
    enum fc_err err =
        fc_csw_response_read(page->body, response, has_records ? &catalogue->odds : nullptr);
    response->ctx = nullptr;
    return err;
}

/* Reports the announced numbers, which show whether records were missed or deleted. The "size"
 * counts all records of the service, and the "total" those that match the request. */
static void report_counts(struct fc_inventory *inventory, const struct fc_csw_request *request,
                          const struct fc_csw_response *response)
{
    if (response->has_total && request->step == FC_CSW_SIZE)
        fc_inventory_report_size(inventory, response->total);
    else if (response->has_total && request->step >= FC_CSW_PAGE)
        fc_inventory_report_total(inventory, response->total);
    if (response->time_ms > 0)
        fc_inventory_report_time(inventory, response->time_ms);
}

/* Adds a page of records in DCAT. The RDF/XML parser finds them inside the CSW response by
 * itself. */
static enum fc_err add_dcat(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                            struct fc_error *error)
{
    struct fc_error parse_error = {};
    enum fc_err err = fc_catalogue_add(catalogue, page->url, FC_RDF_XML, page->body,
                                       page->final_url, &parse_error);
    if (err != FC_OK)
        (void)fc_error_set(error, err, "line %u: %s", parse_error.line, parse_error.text);
    return err;
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    const struct fc_csw_request request = fc_csw_request_of(page->url);
    struct fc_csw_response response = {};
    char text[FC_FETCH_URL_BYTES];
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = read_records(catalogue, page, &response);
    if (err != FC_OK)
        return err;

    const struct fc_csw_transition transition = fc_csw_paging_next(page->url, &response);
    const char *problem = response.problem[0] ? response.problem : "the server returns no records";
    if (response.kind == FC_CSW_IS_OTHER || transition.outcome == FC_CSW_GIVE_UP)
        return fc_error_set(error, FC_E_FORMAT, "%s", problem);
    if (transition.outcome == FC_CSW_CONTINUE &&
        !fc_csw_request_url(page->url, &transition.next, text)) {
        return fc_error_set(error, FC_E_FORMAT,
                            "the URL is too long for a request: shorten its constraint");
    }
    if (transition.outcome == FC_CSW_CONTINUE && page->link_sink)
        page->link_sink->add(page->link_sink->ctx, text);

    /* Warn about a record that the server cannot send in any schema. */
    if (transition.skips) {
        fc_rdf_snprintf(text, sizeof text, "record %u of the list", request.start);
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(text),
                                     fc_span_str(problem));
    }

    report_counts(&catalogue->inventory, &request, &response);
    bool dcat = request.step == FC_CSW_PAGE && request.schema == FC_CSW_DCAT;
    if (dcat && response.count > 0 && !response.problem[0])
        return add_dcat(catalogue, page, error);
    return FC_OK;
}

/* Builds the first URL of a harvest of changes. A request can have only one constraint, so this
 * fails if the operator's URL has one. The filter starts a day early, because records are stamped
 * in unknown time zones. That day must not be 0, which would mean no filter. */
static bool changes_url(const char *url, uint64_t since_ms, char out[FC_FETCH_URL_BYTES])
{
    char text[100];
    unsigned day = (unsigned)(since_ms / 1000 / 60 / 60 / 24);
    if (day < 2 || fc_csw_parameter(url, "constraint", text, sizeof text))
        return false;
    (void)fc_csw_parameter(url, "outputSchema", text, sizeof text);
    struct fc_csw_request request = {
        .step = FC_CSW_SIZE, .schema = fc_csw_schema_of(text), .since_day = day - 1};
    if (request.schema == FC_CSW_SCHEMAS) { /* the URL names no schema, so ask which are offered */
        request.step = FC_CSW_CAPABILITIES;
        request.schema = 0;
    }
    return fc_csw_request_url(url, &request, out);
}

/* Builds a GetRecordById URL from an entry's key, which is either SERVICE#IDENTIFIER or the
 * identifier as an IRI (node/formats/convert/iso/record.h). A UUID may be listed with or without
 * "urn:uuid:", so both are requested. There is no URL for a server's own DCAT, whose keys need not
 * be identifiers, or for a key with a comma, which separates identifiers. */
static bool record_url(const char *url, const char *key, char out[FC_FETCH_URL_BYTES])
{
    static const char uuid[] = "urn:uuid:";
    char schema[100];
    struct fc_buf ids = {};
    size_t len = strcspn(url, "?#");
    (void)fc_csw_parameter(url, "outputSchema", schema, sizeof schema);
    if (fc_csw_schema_of(schema) == FC_CSW_DCAT || strchr(key, ',') || strstr(key, "%2C"))
        return false;
    if (strncmp(key, url, len) == 0 && key[len] == '#') {
        fc_buf_append(&ids, key + len + 1, strlen(key + len + 1));
    } else {
        if (fc_ascii_begins(fc_span_str(key), uuid)) {
            fc_percent_encode(fc_span_str(key + strlen(uuid)), &ids);
            fc_buf_append(&ids, ",", 1);
        }
        fc_percent_encode(fc_span_str(key), &ids);
    }
    fc_buf_append(&ids, "", 1);
    bool has_url = !ids.failed && fc_csw_record_url(url, (const char *)ids.data, out);
    fc_buf_finish(&ids);
    return has_url;
}

/* For an unknown identifier, GetRecordById answers 200 with no record. */
static bool is_gone(const struct fc_source_page *page)
{
    struct fc_csw_response response = {};
    return fc_csw_response_read(page->body, &response, nullptr) == FC_OK &&
           response.kind == FC_CSW_IS_RECORDS_BY_ID && !response.problem[0] && response.count == 0;
}

static bool is_live(const struct fc_source_page *page)
{
    struct fc_csw_response response = {};
    return fc_csw_response_read(page->body, &response, nullptr) == FC_OK &&
           response.kind == FC_CSW_IS_RECORDS_BY_ID && !response.problem[0] && response.count > 0;
}

static bool is_filtered(const char *url)
{
    char text[100];
    return fc_csw_parameter(url, "constraint", text, sizeof text);
}

const struct fc_harvester fc_csw_harvester = {.name = "csw",
                                              .discovery_urls = conventional_paths,
                                              .recognises = recognises,
                                              .read = read_page,
                                              .build_post_body = request_body,
                                              .reads_errors = true,
                                              .may_cap_total = true,
                                              .timestamp_prefix = "SearchStatus timestamp=\"",
                                              .missing_page_impact = missing_page_impact,
                                              .changes_url = changes_url,
                                              .record_url = record_url,
                                              .is_gone = is_gone,
                                              .is_live = is_live,
                                              .is_filtered = is_filtered};
