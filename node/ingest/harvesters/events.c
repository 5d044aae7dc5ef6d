/* Harvester for credentials event services, such as those of Gaia-X clearing houses
 * (node/ingest/harvesters/event_list.h).
 *
 * The service lists events oldest first, in pages of any size. Each following page is requested by
 * the id of the last event, until one is empty. A v2 event contains the credential; a v1 event has
 * the URLs and hashes of credentials, each of which is crawled as a page.
 *
 * There is no event for withdrawal. A credential counts as withdrawn when the service no longer
 * lists it, after a year at most, or when its URL is gone. So the whole list is read each time.
 * Referenced credentials are downloaded only if they changed, and are kept while temporarily
 * unavailable. */
#include <stdio.h>
#include <string.h>

#include "node/ingest/harvesters/event_list.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/signed_documents.h"

enum { PAGE = 200 }; /* events per request */
static const char path[] = "credentials-events";
static const char *const places[] = {"v2/credentials-events", "credentials-events", NULL};

/* URL fragments, which are not sent, carry the hash from the event: #sha256:<64 digits> for the raw
 * bytes, #jcs:<64 digits> for their canonical form. */
static const char *const marks[] = {"#sha256:", "#jcs:"};
enum { DIGITS = 64 };

static bool read_mark(const char *url, struct fc_ces_pointer *pointer, size_t *address)
{
    const char *mark = strrchr(url, '#');
    for (size_t i = 0; mark && i < 2; i++) {
        size_t len = strlen(marks[i]);
        if (strncmp(mark, marks[i], len) == 0 && strlen(mark + len) == DIGITS &&
            fc_unhex(mark + len, pointer->sha256.b, DIGITS / 2) == FC_OK) {
            pointer->canonical = i == 1;
            *address = (size_t)(mark - url);
            return true;
        }
    }
    return false;
}

static bool is_pointed_at(const char *url)
{
    struct fc_ces_pointer pointer;
    size_t address;
    return read_mark(url, &pointer, &address);
}

/* -- pages ------------------------------------------------------------------------------------- */

static bool is(const struct fc_source_page *page)
{
    struct fc_json_value *list = NULL;
    bool named = strstr(page->url, path) != NULL;
    bool perhaps = named || memmem(page->body.data, page->body.len, "specversion", 11);
    if (!perhaps || fc_json_parse(page->body, &list, NULL) != FC_OK)
        return false;
    bool is =
        fc_json_kind(list) == FC_JSON_ARRAY &&
        (fc_json_count(list) > 0 ? fc_json_get_text(fc_json_at(list, 0), "specversion") != NULL
                                 : named);
    fc_json_free(list);
    return is;
}

static void lead_behind(const char *url, const char *last, const struct fc_source_leads *leads)
{
    struct fc_buf next = {0};
    fc_event_list_url(url, PAGE, NULL, last, &next);
    if (!next.failed && next.len <= FC_FETCH_URL_BYTES && strcmp((char *)next.data, url) != 0)
        leads->add(leads->ctx, (const char *)next.data);
    fc_buf_finish(&next);
}

static enum fc_err lead_to_credential(void *ctx, const char *id, const struct fc_ces_pointer *to)
{
    const struct fc_source_leads *leads = ctx;
    char url[FC_FETCH_URL_BYTES], digits[DIGITS + 1];
    (void)id;
    fc_hex(to->sha256.b, DIGITS / 2, digits);
    int len = snprintf(url, sizeof url, "%s%s%s", to->iri, marks[to->canonical], digits);
    if (len > 0 && (size_t)len < sizeof url)
        leads->add(leads->ctx, url);
    return FC_OK;
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    struct fc_source_leads target = *leads;
    const struct fc_event_visitor visitor = {.ctx = &target, .pointer = lead_to_credential};
    struct fc_event_list list;
    (void)catalogue;
    if (is_pointed_at(page->url))
        return;
    if (fc_event_list_parse(page->body, &list, NULL) == FC_OK &&
        fc_event_list_walk(&list, &visitor) == FC_OK && list.last)
        lead_behind(page->url, list.last, leads);
    fc_json_free(list.events);
}

static enum fc_err ask(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

static enum fc_source_lack without(const char *url)
{
    return is_pointed_at(url) ? FC_SOURCE_LACKS_ITSELF : FC_SOURCE_LACKS_PART;
}

/* -- reading ----------------------------------------------------------------------------------- */

static const char *place_of(const char *id)
{
    return id ? id : "an event without an id";
}

static void report_invalid(void *ctx, const char *id, const char *iri, const char *why)
{
    struct fc_catalogue *catalogue = ctx;
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                 fc_span_str(iri ? iri : place_of(id)), fc_span_str(why));
}

static enum fc_err add_document(void *ctx, const char *id, struct fc_span bytes)
{
    return fc_signed_add(ctx, place_of(id), bytes);
}

static enum fc_err read_events(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                               struct fc_error *fault)
{
    const struct fc_event_visitor visitor = {
        .ctx = catalogue, .document = add_document, .invalid = report_invalid};
    struct fc_event_list list;
    enum fc_err err = fc_event_list_parse(page->body, &list, fault);
    if (err == FC_OK)
        err = fc_event_list_walk(&list, &visitor);
    fc_json_free(list.events);
    return err;
}

/* Reads a referenced credential. If it was announced again, its hash has changed, so matching any
 * one of the announced hashes is enough. */
static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *fault)
{
    struct fc_ces_pointer pointer;
    size_t address;
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = page->url;
    if (err != FC_OK)
        return err;
    if (!read_mark(page->url, &pointer, &address))
        return read_events(catalogue, page, fault);
    err = fc_ces_pointer_check(&pointer, page->body, fault);
    return err == FC_OK        ? fc_signed_add(catalogue, page->url, page->body)
           : err == FC_E_NOMEM ? err
                               : FC_E_FORMAT;
}

const struct fc_harvester fc_events_harvester = {.name = "events",
                                                 .places = places,
                                                 .is = is,
                                                 .read = read_page,
                                                 .next = next,
                                                 .ask = ask,
                                                 .without = without,
                                                 .keeps_pages = true,
                                                 .documents = true};
