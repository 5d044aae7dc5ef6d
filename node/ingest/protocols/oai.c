/* Harvester for OAI-PMH 2.0 repositories, as run by libraries, archives and some data portals.
 *
 * It first asks whether the repository reports deletions, then which metadata formats it has. The
 * record list arrives in pages linked by resumption tokens. If deletions are reported persistently,
 * the pages form a history: they are kept, and later harvests request only the changes since the
 * previous day, since records may reach the repository's index late. Otherwise the whole list is
 * requested each time, and records missing from it are deleted.
 *
 * The URL fragment of a list page, which is not sent, holds: whether it is a history, the metadata
 * format, the start day of the next list, and the start day of its own. */
#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/upstream.h"
#include "node/ingest/protocols/harvesters.h"
#include "node/ingest/protocols/newest.h"
#include "node/ingest/protocols/oai_record.h"
#include "node/ingest/protocols/oai_response.h"
#include "store/base/date.h"
#include "store/base/percent.h"
#include "store/document/text.h"

static const char *const places[] = {"oai?verb=Identify", "?verb=Identify", NULL};
static const char listing[] = "verb=ListRecords";
enum { DAY_BYTES = 11, DAY_MS = 24 * 60 * 60 * 1000 };

struct place {
    bool history;
    char format[FC_OAI_TEXT_BYTES];
    char next[DAY_BYTES], from[DAY_BYTES]; /* 2026-12-24; "": from the beginning */
};

static struct place place_of(const char *url)
{
    struct place place = {.history = false};
    const char *mark = strchr(url, '#');
    struct {
        char *out;
        size_t size;
    } texts[] = {{place.format, sizeof place.format},
                 {place.next, sizeof place.next},
                 {place.from, sizeof place.from}};
    place.history = mark && strncmp(mark, "#history", 8) == 0;
    mark = mark ? strchr(mark, ',') : NULL;
    for (size_t i = 0; mark && i < sizeof texts / sizeof texts[0]; i++) {
        size_t len = strcspn(mark + 1, ",");
        if (len < texts[i].size)
            memcpy(texts[i].out, mark + 1, len); /* the rest is zero */
        mark = mark[1 + len] ? mark + 1 + len : NULL;
    }
    return place;
}

/* The day before a response's date; empty if it has no date. */
static void day_before(const char *date, char out[DAY_BYTES])
{
    uint64_t ms;
    char text[FC_DATE_TEXT_BYTES];
    if (fc_time_read(date, &ms) && ms > DAY_MS)
        snprintf(out, DAY_BYTES, "%.10s", fc_date_text(ms - DAY_MS, text));
}

static void lead(const struct fc_source_leads *leads, const char *from, const char *query,
                 const struct place *place)
{
    char url[FC_FETCH_URL_BYTES];
    int len =
        snprintf(url, sizeof url, "%.*s?%s#%s,%s,%s,%s", (int)strcspn(from, "?#"), from, query,
                 place->history ? "history" : "whole", place->format, place->next, place->from);
    if (len > 0 && (size_t)len < sizeof url)
        leads->add(leads->ctx, url);
}

/* -- pages ------------------------------------------------------------------------------------- */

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

static bool read_answer(const struct fc_source_page *page, struct fc_oai_response *answer,
                        struct place *place)
{
    struct fc_rdf_diagnostics odds = {0};
    struct fc_rdf_fault fault = {0};
    enum fc_err err = fc_oai_response_read(page->body, answer, &odds, &fault);
    fc_rdf_diagnostics_finish(&odds);
    *place = place_of(page->url);
    if (!place->next[0])
        day_before(answer->date, place->next);
    return err == FC_OK;
}

/* Links to the next page of the list, then to the changes since the list was started. */
static void lead_on(const struct fc_source_page *page, const struct fc_oai_response *answer,
                    const struct place *place, const struct fc_source_leads *leads)
{
    struct fc_buf query = {0};
    struct place next = *place;
    static const char by_token[] = "verb=ListRecords&resumptionToken=";
    static const char by_day[] = "verb=ListRecords&metadataPrefix=";
    if (answer->token[0]) {
        fc_buf_append(&query, by_token, sizeof by_token - 1);
        fc_percent_encode(fc_span_str(answer->token), &query);
    } else if (place->history && place->next[0] && answer->records > 0) {
        memcpy(next.from, place->next, sizeof next.from);
        next.next[0] = 0;
        fc_buf_append(&query, by_day, sizeof by_day - 1);
        fc_buf_append(&query, place->format, strlen(place->format));
        fc_buf_append(&query, "&from=", 6);
        fc_buf_append(&query, next.from, strlen(next.from));
    }
    fc_buf_append(&query, "", 1);
    if (!query.failed && query.len > 1)
        lead(leads, page->url, (const char *)query.data, &next);
    fc_buf_finish(&query);
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    struct fc_oai_response answer = {.records = 0};
    struct place place;
    char query[sizeof "verb=ListRecords&metadataPrefix=" + FC_OAI_TEXT_BYTES];
    (void)catalogue;
    if (!read_answer(page, &answer, &place))
        return;
    if (strstr(page->url, listing)) {
        lead_on(page, &answer, &place, leads);
        return;
    }
    place.next[0] = 0;
    if (answer.format[0]) {
        memcpy(place.format, answer.format, sizeof place.format);
        snprintf(query, sizeof query, "verb=ListRecords&metadataPrefix=%s", answer.format);
        lead(leads, page->url, query, &place);
    } else if (answer.deleted[0]) {
        place.history = strcmp(answer.deleted, "persistent") == 0;
        lead(leads, page->url, "verb=ListMetadataFormats", &place);
    } else if (!strstr(page->url, "verb=Identify")) {
        lead(leads, page->url, "verb=Identify", &place);
    }
}

/* A page is final once the start day of the next list is over. */
static bool is_finished(const struct fc_source_page *page)
{
    struct fc_oai_response answer = {.records = 0};
    struct place place;
    return strstr(page->url, listing) && read_answer(page, &answer, &place) && place.history &&
           answer.records > 0 && strcmp(place.next, place.from) != 0;
}

/* -- reading ----------------------------------------------------------------------------------- */

struct reading {
    struct fc_catalogue *catalogue;
    const char *url;
};

/* Identifiers are IRIs or arbitrary strings; the latter are unique only within their repository. */
static enum fc_err keep(void *ctx, const char *id, struct fc_span metadata)
{
    struct reading *reading = ctx;
    struct fc_catalogue *catalogue = reading->catalogue;
    struct fc_buf key = {0};
    bool own = strncmp(id, "oai:", 4) == 0 && fc_iri_ok(id); /* includes the repository's name */
    if (own || fc_dsp_upstream_is_key(id)) {
        fc_buf_append(&key, id, strlen(id));
    } else {
        fc_buf_append(&key, reading->url, strcspn(reading->url, "?#"));
        fc_buf_append(&key, "#", 1);
        fc_dsp_upstream_part(id, &key);
    }
    fc_buf_append(&key, "", 1);
    enum fc_err err = fc_buf_check(&key);
    if (err == FC_OK)
        err = fc_newest_put(catalogue->rdf, (const char *)key.data, metadata);
    if (err == FC_E_FORMAT || (err == FC_E_BOUND && metadata.len > FC_RDF_TERM_BYTES_MAX)) {
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(id),
                                     fc_span_str(err == FC_E_BOUND
                                                     ? "the record is larger than 1 MiB"
                                                     : "the record is not valid text"));
        err = FC_OK;
    }
    fc_buf_finish(&key);
    return err;
}

static enum fc_err judge(const struct fc_source_page *page, const struct fc_oai_response *answer,
                         char *fault, size_t fault_bytes)
{
    bool asked = strstr(page->url, "verb=") != NULL;
    if (!answer->error[0] || !asked || strcmp(answer->error, "noRecordsMatch") == 0)
        return FC_OK;
    bool stale = strcmp(answer->error, "badResumptionToken") == 0;
    snprintf(fault, fault_bytes, "the repository reports %s%s%s%s", answer->error,
             answer->reason[0] ? ": " : "", answer->reason,
             stale ? "; the next harvest restarts from the beginning" : "");
    return stale ? FC_E_STALE : FC_E_FORMAT;
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             char *fault, size_t fault_bytes)
{
    struct reading reading = {catalogue, page->url};
    struct fc_oai_response answer = {.ctx = &reading, .record = keep};
    struct fc_rdf_fault found = {0};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = page->url;
    if (err == FC_OK)
        err = fc_oai_response_read(page->body, &answer, &catalogue->odds, &found);
    if (err == FC_E_FORMAT)
        snprintf(fault, fault_bytes, "not a valid OAI-PMH response: line %u: %s", found.line,
                 found.text);
    return err == FC_OK ? judge(page, &answer, fault, fault_bytes) : err;
}

static enum fc_err add_record(void *ctx, const char *key, struct fc_span metadata)
{
    return metadata.len > 0 ? fc_oai_record_add(ctx, key, metadata) : FC_OK;
}

static enum fc_err settle(struct fc_catalogue *catalogue)
{
    struct fc_rdf *history = catalogue->rdf;
    enum fc_err err = FC_OK;
    catalogue->rdf = NULL;
    if (history) {
        fc_rdf_sort(history);
        err = fc_newest_each(history, catalogue, add_record);
    }
    fc_rdf_destroy(history);
    return err;
}

const struct fc_harvester fc_oai_harvester = {.name = "oai-pmh",
                                              .places = places,
                                              .is = is,
                                              .read = read_page,
                                              .next = next,
                                              .settle = settle,
                                              .keeps_pages = true,
                                              .is_finished = is_finished,
                                              .ask = ask,
                                              .without = without};
