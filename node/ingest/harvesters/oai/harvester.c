#include "node/ingest/harvesters/oai/harvester.h"

#include <string.h>

#include "node/ingest/harvesters/oai/history.h"
#include "node/ingest/harvesters/oai/paging.h"

/* Dataverse, OJS and most others; Invenio; DSpace 7 and later, and earlier; EPrints. */
static const char *const places[] = {"oai?verb=Identify",
                                     "?verb=Identify",
                                     "oai2d?verb=Identify",
                                     "server/oai/request?verb=Identify",
                                     "oai/request?verb=Identify",
                                     "cgi/oai2?verb=Identify",
                                     NULL};

static bool is(const struct fc_source_page *page)
{
    return fc_oai_is_answer(page->body);
}

static enum fc_err ask(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

static enum fc_source_lack without(const char *url)
{
    (void)url;
    return FC_SOURCE_LACKS_ALL; /* a missing page breaks the token chain */
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    struct fc_oai_step step;
    char fault[FC_OAI_TEXT_BYTES];
    (void)catalogue;
    if (fc_oai_step(page, &step, fault, sizeof fault) != FC_OK)
        return;
    if (step.sets[0])
        leads->add(leads->ctx, step.sets);
    if (step.next[0])
        leads->add(leads->ctx, step.next);
}

static bool is_finished(const struct fc_source_page *page)
{
    struct fc_oai_step step;
    char fault[FC_OAI_TEXT_BYTES];
    return strstr(page->url, "#history") &&
           fc_oai_step(page, &step, fault, sizeof fault) == FC_OK && step.final;
}

struct reading {
    struct fc_catalogue *catalogue;
    const struct fc_oai_request *request;
    uint64_t records;
};

static enum fc_err keep(void *ctx, const struct fc_oai_record *record)
{
    struct reading *reading = ctx;
    reading->catalogue->inventory.unidentified += !record->id[0];
    return fc_oai_history_add(reading->catalogue, reading->request, record, ++reading->records);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             char *fault, size_t fault_bytes)
{
    struct fc_oai_step step;
    struct reading reading = {catalogue, &step.request, 0};
    struct fc_oai_response answer = {.ctx = &reading, .record = keep};
    struct fc_rdf_fault found = {0};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    err = err == FC_OK ? fc_oai_step(page, &step, fault, fault_bytes) : err;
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
    if (step.answer.error[0] && !step.request.from[0] &&
        fc_oai_parameter(page->url, "resumptionToken").len > 0) {
        catalogue->inventory.broke_off = true;
    }
    if (step.answer.total > 0 && !step.request.from[0])
        fc_inventory_total(&catalogue->inventory, step.answer.total);
    return fc_oai_response_read(page->body, &answer, &catalogue->odds, &found);
}

static enum fc_err note_deleted(void *ctx, const struct fc_oai_record *record)
{
    *(bool *)ctx = record->deleted;
    return FC_OK;
}

/* Of a response to GetRecord. */
static bool is_gone(const struct fc_source_page *page)
{
    bool deleted = false;
    struct fc_oai_response answer = {.ctx = &deleted, .record = note_deleted};
    struct fc_rdf_diagnostics odds = {0};
    struct fc_rdf_fault fault = {0};
    bool valid = is(page) && fc_oai_response_read(page->body, &answer, &odds, &fault) == FC_OK;
    fc_rdf_diagnostics_finish(&odds);
    return valid && (deleted || strcmp(answer.error, "idDoesNotExist") == 0);
}

static bool is_live(const struct fc_source_page *page)
{
    bool deleted = true;
    struct fc_oai_response answer = {.ctx = &deleted, .record = note_deleted};
    struct fc_rdf_diagnostics odds = {0};
    struct fc_rdf_fault fault = {0};
    bool valid = is(page) && fc_oai_response_read(page->body, &answer, &odds, &fault) == FC_OK;
    fc_rdf_diagnostics_finish(&odds);
    return valid && !deleted && strcmp(answer.verb, "GetRecord") == 0;
}

static bool is_filtered(const char *url)
{
    struct fc_oai_request request;
    fc_oai_request_read(url, &request);
    return request.selection[0] != 0;
}

const struct fc_harvester fc_oai_harvester = {.name = "oai-pmh",
                                              .places = places,
                                              .is = is,
                                              .read = read_page,
                                              .next = next,
                                              .settle = fc_oai_history_settle,
                                              .keeps_pages = true,
                                              .reads_errors = true,
                                              .is_finished = is_finished,
                                              .ask = ask,
                                              .without = without,
                                              .address = fc_oai_history_address,
                                              .is_gone = is_gone,
                                              .is_live = is_live,
                                              .is_filtered = is_filtered};
