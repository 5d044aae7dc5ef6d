/* Harvester for OGC Catalogue Services for the Web (CSW) 2.0.2, such as GeoNetwork and pycsw. */
#include "node/ingest/harvesters/harvesters.h"

#include "node/formats/convert/iso/record.h"
#include "node/ingest/harvesters/csw_request.h"
#include "node/ingest/harvesters/csw_response.h"
#include "store/util/ascii.h"
#include "store/util/url.h"

#define CAPABILITIES "?service=CSW&version=2.0.2&request=GetCapabilities"
static const char *const places[] = {"csw" CAPABILITIES, /* pycsw; GeoNetwork's search page */
                                     "srv/eng/csw" CAPABILITIES,
                                     "geonetwork/srv/eng/csw" CAPABILITIES, CAPABILITIES, NULL};

/* Other OGC services send the same exception reports, and a saved response is only a file. */
static bool is(const struct fc_source_page *page)
{
    char request[32];
    bool asked = fc_csw_parameter(page->url, "request", request, sizeof request);
    bool lists = strcasecmp(request, "GetRecords") == 0;
    enum fc_csw_response_kind kind = fc_csw_response_kind(page->body);
    if (kind == FC_CSW_IS_RECORDS_BY_ID) /* as a source, it stands for that record alone */
        return strstr(page->url, FC_CSW_RECORD_MARK) != NULL;
    if (kind == FC_CSW_IS_EXCEPTION)
        return lists || (!asked && strcasestr(page->url, "csw"));
    return kind == FC_CSW_IS_CAPABILITIES || (kind == FC_CSW_IS_RECORDS && lists);
}

static enum fc_err ask(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

static enum fc_source_lack without(const char *url)
{
    return fc_csw_request_of(url).start > 1 ? FC_SOURCE_LACKS_PART : FC_SOURCE_LACKS_ALL;
}

struct reading {
    struct fc_catalogue *catalogue;
    struct fc_iso_origin origin;
    bool fallback; /* Dublin Core in place of ISO; records that came as ISO are ignored */
    struct fc_csw_response *response;
};

static enum fc_err add_record(void *ctx, const struct fc_xml_node *record)
{
    struct reading *reading = ctx;
    struct fc_catalogue *catalogue = reading->catalogue;
    size_t before, after;
    (void)fc_rdf_all(catalogue->rdf, &before);
    enum fc_err err = fc_iso_add(catalogue, record, &reading->origin);
    (void)fc_rdf_all(catalogue->rdf, &after);
    if (reading->fallback && after > before) {
        (void)fc_rdf_diagnostics_add(
            &catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
            fc_span_str(fc_xml_text(record, "identifier")),
            fc_span_str(
                "read as Dublin Core, with fewer details: the server fails to send it as ISO"));
    }
    return err;
}

/* Its first records show the crawl whether a page repeats another; the rest are only counted. */
static enum fc_err list_record(void *ctx, const struct fc_xml_node *record)
{
    enum { LISTED = 4 };
    const struct reading *reading = ctx;
    const char *id = fc_iso_identifier(record);
    if (id[0])
        fc_inventory_record(&reading->catalogue->inventory, id, NULL);
    if (reading->catalogue->inventory.records.count == LISTED)
        reading->response->record = NULL;
    return FC_OK;
}

static enum fc_err read_records(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                                struct fc_csw_response *response)
{
    const struct fc_csw_request request = fc_csw_request_of(page->url);
    unsigned schema = request.step == FC_CSW_FALLBACK ? FC_CSW_DUBLIN_CORE : request.schema;
    char service[FC_FETCH_URL_BYTES];
    struct reading reading = {catalogue,
                              {.service = service, .schema = fc_csw_schema_iri(schema)},
                              request.step == FC_CSW_FALLBACK,
                              response};
    bool listed = request.step >= FC_CSW_PAGE;
    fc_rdf_format(service, sizeof service, "%.*s", (int)strcspn(page->url, "?#"), page->url);
    if (listed && schema != FC_CSW_DCAT)
        response->record = page->leads ? list_record : add_record;
    response->ctx = &reading;
    catalogue->odds.file = "GetRecords"; /* the URLs are long, and diagnostics name the record */
    enum fc_err err = fc_csw_response_read(page->body, response, listed ? &catalogue->odds : NULL);
    response->ctx = NULL;
    return err;
}

static void take_counts(struct fc_inventory *inventory, const struct fc_csw_request *request,
                        const struct fc_csw_response *response)
{
    if (response->has_total && request->step == FC_CSW_SIZE)
        fc_inventory_size(inventory, response->total);
    else if (response->has_total && request->step >= FC_CSW_PAGE)
        fc_inventory_total(inventory, response->total);
    if (response->time_ms > 0)
        fc_inventory_time(inventory, response->time_ms);
}

/* The RDF parser looks inside the envelope itself. */
static enum fc_err add_dcat(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                            struct fc_error *fault)
{
    struct fc_error found = {0};
    enum fc_err err =
        fc_catalogue_add(catalogue, page->url, FC_RDF_XML, page->body, page->from, &found);
    if (err != FC_OK)
        fc_error_set(fault, err, "line %u: %s", found.line, found.text);
    return err;
}

/* Decides the next request of a CSW harvest from the last one and its response. */

struct fc_csw_move {
    enum { FC_CSW_GO_ON, FC_CSW_DONE, FC_CSW_GIVE_UP } outcome;
    bool skips; /* the record at the last request's start cannot be read */
    struct fc_csw_request next;
};

enum { FAILURES_IN_A_ROW = 5 }; /* then the server is failing, not its records */

static bool has_failed(const struct fc_csw_response *response)
{
    return response->kind != FC_CSW_IS_RECORDS || response->problem[0];
}

/* Capabilities that list no schema may still serve ISO; the trial shows it. */
static unsigned best_schema(unsigned offered)
{
    unsigned schema = 0;
    while (schema < FC_CSW_SCHEMAS && !(offered & (1U << schema)))
        schema++;
    return schema < FC_CSW_SCHEMAS ? schema : FC_CSW_ISO19139;
}

/* A schema that the source's URL asks for is kept. */
static void after_source(const char *url, struct fc_csw_request *next)
{
    char asked[100];
    (void)fc_csw_parameter(url, "outputSchema", asked, sizeof asked);
    unsigned schema = fc_csw_schema_of(asked);
    next->step = schema < FC_CSW_SCHEMAS ? FC_CSW_TRIAL : FC_CSW_CAPABILITIES;
    next->schema = schema < FC_CSW_SCHEMAS ? schema : 0;
}

/* Gives up the order first, then the filter for changes, then the schema. */
static void after_trial(const struct fc_csw_response *response, struct fc_csw_move *move)
{
    struct fc_csw_request *next = &move->next;
    if (!has_failed(response)) {
        next->step = FC_CSW_PAGE;
        next->start = 1;
        next->size = FC_CSW_PAGE_RECORDS;
        next->total = response->total;
    } else if (next->sort < FC_CSW_UNSORTED) {
        next->sort++;
    } else if (next->since > 0) {
        next->sort = next->since = 0;
    } else if (next->schema != FC_CSW_DUBLIN_CORE) {
        next->sort = 0;
        next->schema = FC_CSW_DUBLIN_CORE;
    } else {
        move->outcome = FC_CSW_GIVE_UP;
    }
}

/* The server's own DCAT has other keys than its Dublin Core. */
static bool can_fall_back(const struct fc_csw_request *request)
{
    return request->step == FC_CSW_PAGE && request->schema < FC_CSW_DCAT;
}

static void advance(struct fc_csw_move *move, unsigned records)
{
    struct fc_csw_request *next = &move->next;
    next->step = FC_CSW_PAGE;
    next->start += records;
    next->size = next->size < FC_CSW_PAGE_RECORDS / 2 ? 2 * next->size : FC_CSW_PAGE_RECORDS;
    next->received = 0;
    if (next->total > 0 && next->start > next->total)
        move->outcome = FC_CSW_DONE;
}

/* One record can fail a whole page, so the page is halved until that record is alone. */
static void after_failure(struct fc_csw_move *move)
{
    struct fc_csw_request *next = &move->next;
    if (next->received > 0) {
        advance(move, next->received);
    } else if (next->size > 1) {
        next->step = FC_CSW_PAGE;
        next->size /= 2;
    } else if (can_fall_back(next)) {
        next->step = FC_CSW_FALLBACK;
    } else if (++next->failures > FAILURES_IN_A_ROW) {
        move->outcome = FC_CSW_GIVE_UP;
    } else {
        move->skips = true;
        advance(move, 1);
    }
}

/* The position moves by the records that arrived. Servers cap maxRecords, and some compute
 * nextRecord from the request or always say 0, so it only hints that records were left out. */
static void after_page(const struct fc_csw_response *response, struct fc_csw_move *move)
{
    struct fc_csw_request *next = &move->next;
    unsigned count = response->count;
    if (next->schema == FC_CSW_DCAT && count > 0 && response->returned > 0)
        count = response->returned; /* one rdf:RDF may hold them all */
    next->total = response->total;
    unsigned end = next->start + count;
    bool more = response->has_total ? end <= next->total : response->next > next->start;
    bool left_out = more && (count == 0 || (count < next->size && response->next != end));
    if (!more) {
        move->outcome = FC_CSW_DONE;
    } else if (left_out && can_fall_back(next)) {
        next->step = FC_CSW_FALLBACK;
        next->received = count;
    } else if (count == 0) {
        after_failure(move);
    } else {
        next->failures = 0;
        advance(move, count);
    }
}

static struct fc_csw_move csw_move_after(const char *url, const struct fc_csw_response *response)
{
    struct fc_csw_move move = {.outcome = FC_CSW_GO_ON, .next = fc_csw_request_of(url)};
    struct fc_csw_request *next = &move.next;
    if (next->step == FC_CSW_SOURCE) {
        after_source(url, next);
    } else if (next->step == FC_CSW_CAPABILITIES) {
        next->schema = best_schema(response->offered);
        next->step = next->since > 0 ? FC_CSW_SIZE : FC_CSW_TRIAL;
    } else if (next->step == FC_CSW_SIZE) {
        next->step = FC_CSW_TRIAL;
    } else if (next->step == FC_CSW_TRIAL) {
        after_trial(response, &move);
    } else if (has_failed(response)) {
        after_failure(&move);
    } else {
        after_page(response, &move);
    }
    return move;
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *fault)
{
    const struct fc_csw_request request = fc_csw_request_of(page->url);
    struct fc_csw_response response = {0};
    char text[FC_FETCH_URL_BYTES];
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = read_records(catalogue, page, &response);
    if (err != FC_OK)
        return err;
    const struct fc_csw_move move = csw_move_after(page->url, &response);
    const char *problem = response.problem[0] ? response.problem : "the server returns no records";
    if (response.kind == FC_CSW_IS_OTHER || move.outcome == FC_CSW_GIVE_UP)
        return fc_error_set(fault, FC_E_FORMAT, "%s", problem);
    if (move.outcome == FC_CSW_GO_ON && !fc_csw_request_url(page->url, &move.next, text)) {
        return fc_error_set(fault, FC_E_FORMAT,
                            "the URL is too long for a request: shorten its constraint");
    }
    if (move.outcome == FC_CSW_GO_ON && page->leads)
        page->leads->add(page->leads->ctx, text);
    if (move.skips) {
        fc_rdf_format(text, sizeof text, "record %u of the list", request.start);
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(text),
                                     fc_span_str(problem));
    }
    take_counts(&catalogue->inventory, &request, &response);
    bool dcat = request.step == FC_CSW_PAGE && request.schema == FC_CSW_DCAT;
    return dcat && response.count > 0 && !response.problem[0] ? add_dcat(catalogue, page, fault)
                                                              : FC_OK;
}

/* A request has only one constraint, and the operator's is not rewritten. The day before is
 * included because records are stamped in unknown time zones. */
static bool changes(const char *url, uint64_t since_ms, char out[FC_FETCH_URL_BYTES])
{
    char text[100];
    unsigned day = (unsigned)(since_ms / 1000 / 60 / 60 / 24);
    if (day < 2 || fc_csw_parameter(url, "constraint", text, sizeof text))
        return false;
    (void)fc_csw_parameter(url, "outputSchema", text, sizeof text);
    struct fc_csw_request request = {
        .step = FC_CSW_SIZE, .schema = fc_csw_schema_of(text), .since = day - 1};
    if (request.schema == FC_CSW_SCHEMAS) {
        request.step = FC_CSW_CAPABILITIES;
        request.schema = 0;
    }
    return fc_csw_request_url(url, &request, out);
}

/* Reverses the key of node/formats/convert/iso/record.h. A UUID may be listed with or without
 * "urn:uuid:", so both are requested. Keys in a server's own DCAT need not be identifiers. */
static bool address(const char *url, const char *key, char out[FC_FETCH_URL_BYTES])
{
    static const char uuid[] = "urn:uuid:";
    char schema[100];
    struct fc_buf ids = {0};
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
    bool has = !ids.failed && fc_csw_record_url(url, (const char *)ids.data, out);
    fc_buf_finish(&ids);
    return has;
}

/* For an unknown identifier, GetRecordById answers 200 with no record. */
static bool is_gone(const struct fc_source_page *page)
{
    struct fc_csw_response response = {0};
    return fc_csw_response_read(page->body, &response, NULL) == FC_OK &&
           response.kind == FC_CSW_IS_RECORDS_BY_ID && !response.problem[0] && response.count == 0;
}

static bool is_live(const struct fc_source_page *page)
{
    struct fc_csw_response response = {0};
    return fc_csw_response_read(page->body, &response, NULL) == FC_OK &&
           response.kind == FC_CSW_IS_RECORDS_BY_ID && !response.problem[0] && response.count > 0;
}

static bool is_filtered(const char *url)
{
    char text[100];
    return fc_csw_parameter(url, "constraint", text, sizeof text);
}

const struct fc_harvester fc_csw_harvester = {.name = "csw",
                                              .places = places,
                                              .is = is,
                                              .read = read_page,
                                              .ask = ask,
                                              .reads_errors = true,
                                              .may_cap_total = true,
                                              .stamp = "SearchStatus timestamp=\"",
                                              .without = without,
                                              .changes = changes,
                                              .address = address,
                                              .is_gone = is_gone,
                                              .is_live = is_live,
                                              .is_filtered = is_filtered};
