#include "node/ingest/harvesters/oai/harvester.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/oai_dc.h"
#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/harvesters/oai/paging.h"
#include "node/ingest/harvesters/oai/record.h"
#include "node/ingest/harvesters/oai/request.h"
#include "store/util/text.h"
#include "store/util/url.h"

/* Dataverse, OJS and most others; Invenio; DSpace 7 and later, and earlier; EPrints. */
static const char *const conventional_paths[] = {"oai?verb=Identify",
                                                 "?verb=Identify",
                                                 "oai2d?verb=Identify",
                                                 "server/oai/request?verb=Identify",
                                                 "oai/request?verb=Identify",
                                                 "cgi/oai2?verb=Identify",
                                                 NULL};

static bool recognises(const struct fc_source_page *page)
{
    return fc_oai_is_answer(page->body);
}

/* Having this callback makes the crawl keep the fragments of URLs, which hold the harvest's
 * state. */
static enum fc_err request_body(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

static enum fc_source_lack impact_of_loss(const char *url)
{
    (void)url;
    return FC_SOURCE_LACKS_ALL; /* a missing page breaks the token chain */
}

static enum fc_err report_next(const struct fc_source_page *page, struct fc_error *fault)
{
    struct fc_oai_step step;
    enum fc_err err = fc_oai_step(page, &step, fault);
    if (err == FC_OK && step.sets[0])
        page->leads->add(page->leads->ctx, step.sets);
    if (err == FC_OK && step.next[0])
        page->leads->add(page->leads->ctx, step.next);
    return err;
}

static bool is_final(const struct fc_source_page *page)
{
    struct fc_oai_step step;
    return strstr(page->url, "#history") && fc_oai_step(page, &step, NULL) == FC_OK && step.final;
}

struct reader {
    struct fc_catalogue *catalogue;
    const struct fc_oai_request *request;
    uint64_t records;
};

/* A version is stored as text: a letter from each of these two enums, the record's URL, a newline,
 * and the content. The content is the metadata if LIVE, nothing if DELETED, and the problem if
 * UNUSABLE. Metadata that is too large for one term is LIVE_IN_PIECES, and the content lists the
 * term ids of the pieces, each after a space. */
enum { LIVE = 'l', LIVE_IN_PIECES = 'p', DELETED = 'd', UNUSABLE = 'u' };
enum { COMPLETE_LIST = 'c', LIST_OF_CHANGES = 'n' };

/* The GetRecord URL for an entry's key; false if the key does not show the record's identifier. */
static bool record_url(const char *url, const char *key, char out[FC_FETCH_URL_BYTES])
{
    size_t base = strcspn(url, "?#");
    struct fc_buf id = {0};
    if (strncmp(key, "oai:", 4) == 0)
        return fc_oai_record_url(url, "oai_dc", key, out);
    bool parse_error = strncmp(key, url, base) == 0 && key[base] == '#' &&
                       fc_percent_decode(fc_span_str(key + base + 1), false, &id) == FC_OK;
    fc_buf_append(&id, "", 1);
    parse_error =
        parse_error && !id.failed && fc_oai_record_url(url, "oai_dc", (const char *)id.data, out);
    fc_buf_finish(&id);
    return parse_error;
}

static enum fc_err put_pieces(struct fc_rdf *rdf, struct fc_span content, struct fc_buf *version)
{
    while (content.len > 0) {
        size_t len = fc_utf8_fit(content, FC_RDF_TERM_BYTES_MAX);
        const struct fc_rdf_term piece = {.kind = FC_RDF_LITERAL,
                                          .text = fc_span(content.data, len)};
        fc_rdf_id id;
        enum fc_err err = len > 0 ? fc_rdf_intern(rdf, &piece, &id) : FC_E_FORMAT;
        if (err != FC_OK)
            return err;
        fc_buf_format(version, " %u", id);
        content = fc_span(content.data + len, content.len - len);
    }
    return FC_OK;
}

static enum fc_err put_version(struct fc_rdf *rdf, const struct fc_oai_request *request,
                               const char *key, const struct fc_oai_record *record)
{
    char url[FC_FETCH_URL_BYTES] = "";
    uint8_t tags[] = {record->deleted ? DELETED : LIVE,
                      request->from[0] ? LIST_OF_CHANGES : COMPLETE_LIST};
    struct fc_span content = record->metadata;
    struct fc_buf version = {0};
    if (record->problem) {
        tags[0] = UNUSABLE;
        content = fc_span_str(record->problem);
    } else if (request->format[0]) {
        (void)fc_oai_record_url(request->url, request->format, record->id, url);
    }

    bool large = sizeof tags + strlen(url) + 1 + content.len > FC_RDF_TERM_BYTES_MAX;
    large = large && tags[0] == LIVE;
    tags[0] = large ? LIVE_IN_PIECES : tags[0];

    fc_buf_append(&version, tags, sizeof tags);
    fc_buf_append(&version, url, strlen(url));
    fc_buf_append(&version, "\n", 1);
    enum fc_err err = large ? put_pieces(rdf, content, &version) : FC_OK;
    if (!large && content.len > 0 && tags[0] != DELETED)
        fc_buf_append(&version, content.data, content.len);
    err = err == FC_OK ? fc_buf_check(&version) : err;
    if (err == FC_OK)
        err = fc_newest_put(rdf, key, fc_buf_span(&version));
    fc_buf_finish(&version);
    return err;
}

/* Adds a record of a response; `number` tells apart records without an identifier. The graph must
 * exist. Fails with FC_E_BOUND or FC_E_NOMEM. */
static enum fc_err oai_history_add(struct fc_catalogue *catalogue,
                                   const struct fc_oai_request *request,
                                   const struct fc_oai_record *record, uint64_t number)
{
    struct fc_buf key = {0};
    char place[FC_OAI_TEXT_BYTES];
    struct fc_span token = fc_oai_parameter(request->url, "resumptionToken");
    fc_rdf_format(place, sizeof place, "record-%" PRIu64 "-of-page-%.*s", number, (int)token.len,
                  (const char *)token.data);
    fc_oai_key(&key, request->url, record->id[0] ? record->id : place);
    enum fc_err err = fc_buf_check(&key);
    if (err == FC_OK)
        err = put_version(catalogue->rdf, request, (const char *)key.data, record);
    if (err == FC_E_FORMAT) {
        const struct fc_oai_record unusable = {.problem = "it is not text"};
        err = put_version(catalogue->rdf, request, (const char *)key.data, &unusable);
    }
    if (err == FC_E_FORMAT) {
        fc_oai_record_skip(catalogue, place, "its identifier cannot be a key");
        err = FC_OK;
    }
    fc_buf_finish(&key);
    return err;
}

struct conversion {
    struct fc_catalogue *catalogue;
    const struct fc_rdf *history;
};

static enum fc_err add_pieces(const struct conversion *conversion, const char *key, const char *url,
                              const char *ids)
{
    struct fc_buf metadata = {0};
    for (char *end; *ids; ids = end) {
        fc_rdf_id id = (fc_rdf_id)strtoul(ids, &end, 10);
        struct fc_span piece = fc_rdf_term(conversion->history, id).text;
        fc_buf_append(&metadata, piece.data, piece.len);
    }
    enum fc_err err = fc_buf_check(&metadata);
    if (err == FC_OK)
        err = fc_oai_record_add(conversion->catalogue, key, url, fc_buf_span(&metadata));
    fc_buf_finish(&metadata);
    return err;
}

static enum fc_err add_newest(void *ctx, const char *key, struct fc_span version)
{
    const struct conversion *conversion = ctx;
    struct fc_catalogue *catalogue = conversion->catalogue;
    char url[FC_FETCH_URL_BYTES];
    const char *text = (const char *)version.data;
    size_t len = strcspn(text, "\n");
    fc_rdf_format(url, sizeof url, "%.*s", (int)len - 2, text + 2);

    if (text[0] == LIVE) {
        return fc_oai_record_add(catalogue, key, url,
                                 fc_span(text + len + 1, version.len - len - 1));
    }
    if (text[0] == LIVE_IN_PIECES)
        return add_pieces(conversion, key, url, text + len + 1);
    if (text[0] == DELETED) {
        fc_inventory_deleted(&catalogue->inventory, key);
    } else {
        catalogue->odds.file = "ListRecords";
        fc_oai_record_skip(catalogue, key, text + len + 1);
    }
    return FC_OK;
}

/* The announced total is that of the complete list, so records that came later are added to it. A
 * list that repeats records and falls short of its total has shifted while it was read: no list of
 * changes will bring the records that it skipped. */
static void check_total(struct fc_inventory *inventory, const struct fc_rdf *history)
{
    size_t count;
    uint64_t listed = 0, later = 0, repeated = 0;
    const struct fc_rdf_triple *triples = fc_rdf_all(history, &count);
    for (size_t i = 0; i < count; i++) {
        bool first = i == 0 || triples[i].s != triples[i - 1].s;
        bool complete = fc_rdf_term(history, triples[i].o).text.data[1] == COMPLETE_LIST;
        if (first && complete)
            listed++;
        else if (first)
            later++;
        else if (complete)
            repeated++;
    }
    if (inventory->has_total) {
        inventory->complete_only = listed < inventory->total_max &&
                                   (repeated > 0 || inventory->total_min < inventory->total_max);
        inventory->total_min += later;
        inventory->total_max += later;
    } else {
        inventory->complete_only = inventory->broke_off;
    }
}

/* Replaces the history with the statements of each record's newest version. Fails with FC_E_BOUND
 * or FC_E_NOMEM. */
static enum fc_err oai_history_settle(struct fc_catalogue *catalogue)
{
    struct fc_rdf *history = catalogue->rdf;
    enum fc_err err = FC_OK;
    catalogue->rdf = NULL;
    if (history) {
        fc_rdf_sort(history);
        check_total(&catalogue->inventory, history);
        struct conversion conversion = {catalogue, history};
        err = fc_newest_each(history, &conversion, add_newest);
    }
    fc_rdf_destroy(history);
    return err;
}

static enum fc_err store_record(void *ctx, const struct fc_oai_record *record)
{
    struct reader *reader = ctx;
    if (!record->id[0])
        reader->catalogue->inventory.unidentified++;
    reader->records++;
    return oai_history_add(reader->catalogue, reader->request, record, reader->records);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *fault)
{
    if (page->leads)
        return report_next(page, fault);
    struct fc_oai_step step = {.counts = true};
    struct reader reader = {catalogue, &step.request, 0};
    struct fc_oai_response response = {.ctx = &reader, .record = store_record};
    struct fc_error parse_error = {0};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    fc_oai_request_read(page->url, &step.request);
    const bool continued = fc_oai_parameter(page->url, "resumptionToken").len > 0;

    /* The crawl has validated the page, so one that only continues the list is parsed once. */
    if (err == FC_OK && (!continued || step.request.first || step.request.spares[0] ||
                         !fc_oai_request_is(&step.request, "ListRecords")))
        err = fc_oai_step(page, &step, fault);
    if (err != FC_OK)
        return err;

    catalogue->odds.file = page->url;
    if (step.set_unlisted) {
        (void)fc_rdf_diagnostics_add(
            &catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(step.set),
            fc_span_str("the repository lists no such set, and may have sent all of its records"));
    }
    if (!step.counts)
        return FC_OK;

    err = fc_oai_response_read(page->body, &response, &catalogue->odds, &parse_error);
    /* Only the complete list has the total. A request refused as badArgument was repeated in
     * another form. */
    if (step.request.from[0] || strcmp(response.error, "badArgument") == 0)
        return err;
    catalogue->inventory.broke_off |= response.error[0] && continued;
    if (response.total > 0)
        fc_inventory_total(&catalogue->inventory, response.total);
    return err;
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
    struct fc_rdf_diagnostics diagnostics = {0};
    struct fc_error fault = {0};
    bool valid = recognises(page) &&
                 fc_oai_response_read(page->body, &response, &diagnostics, &fault) == FC_OK;
    fc_rdf_diagnostics_finish(&diagnostics);
    return valid && (deleted || strcmp(response.error, "idDoesNotExist") == 0);
}

static bool is_live(const struct fc_source_page *page)
{
    bool deleted = true;
    struct fc_oai_response response = {.ctx = &deleted, .record = get_deleted_flag};
    struct fc_rdf_diagnostics diagnostics = {0};
    struct fc_error fault = {0};
    bool valid = recognises(page) &&
                 fc_oai_response_read(page->body, &response, &diagnostics, &fault) == FC_OK;
    fc_rdf_diagnostics_finish(&diagnostics);
    return valid && !deleted && strcmp(response.verb, "GetRecord") == 0;
}

static bool is_filtered(const char *url)
{
    struct fc_oai_request request;
    fc_oai_request_read(url, &request);
    return request.selection[0] != 0;
}

const struct fc_harvester fc_oai_harvester = {.name = "oai-pmh",
                                              .places = conventional_paths,
                                              .is = recognises,
                                              .read = read_page,
                                              .settle = oai_history_settle,
                                              .keeps_pages = true,
                                              .reads_errors = true,
                                              .stamp = "responseDate>",
                                              .is_finished = is_final,
                                              .ask = request_body,
                                              .without = impact_of_loss,
                                              .address = record_url,
                                              .is_gone = is_gone,
                                              .is_live = is_live,
                                              .is_filtered = is_filtered};
