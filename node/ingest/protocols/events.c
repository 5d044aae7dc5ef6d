/* Harvester for credentials event services, such as those of Gaia-X clearing houses
 * (node/formats/events/ces_event.h).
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
#include <stdlib.h>
#include <string.h>

#include "node/formats/events/ces_event.h"
#include "node/ingest/protocols/harvesters.h"
#include "node/ingest/protocols/signed.h"
#include "store/base/percent.h"
#include "store/document/text.h"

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

/* Links to the list after an event, keeping the URL's other parameters. */
static void lead_behind(const char *url, const char *last, const struct fc_source_leads *leads)
{
    static const char *const own[] = {"page=", "size=", "lastReceivedID="};
    struct fc_buf next = {0};
    char size[40];
    size_t len = strcspn(url, "?#");
    fc_buf_append(&next, url, len);
    fc_buf_append(&next, size, (size_t)snprintf(size, sizeof size, "?page=0&size=%d", PAGE));
    for (const char *at = url + len; *at && *at != '#'; at += len) {
        at++;
        len = strcspn(at, "&#");
        bool mine = len == 0;
        for (size_t i = 0; i < sizeof own / sizeof own[0]; i++)
            mine = mine || strncmp(at, own[i], strlen(own[i])) == 0;
        if (!mine) {
            fc_buf_append(&next, "&", 1);
            fc_buf_append(&next, at, len);
        }
    }
    fc_buf_append(&next, "&lastReceivedID=", 16);
    fc_percent_encode(fc_span_str(last), &next);
    fc_buf_append(&next, "", 1);
    if (!next.failed && next.len <= FC_FETCH_URL_BYTES && strcmp((char *)next.data, url) != 0)
        leads->add(leads->ctx, (const char *)next.data);
    fc_buf_finish(&next);
}

static void lead_to_credentials(const struct fc_json_value *value,
                                const struct fc_source_leads *leads)
{
    struct fc_ces_event event;
    char fault[200], url[FC_FETCH_URL_BYTES], digits[DIGITS + 1];
    enum fc_err err = fc_ces_event_read(value, &event, fault, sizeof fault);
    for (size_t i = 0; err == FC_OK && i < event.pointer_count; i++) {
        struct fc_ces_pointer to;
        if (fc_ces_pointer_read(&event, i, &to, fault, sizeof fault) != FC_OK)
            continue;
        fc_hex(to.sha256.b, DIGITS / 2, digits);
        int len = snprintf(url, sizeof url, "%s%s%s", to.iri, marks[to.canonical], digits);
        if (len > 0 && (size_t)len < sizeof url)
            leads->add(leads->ctx, url);
    }
    fc_ces_event_finish(&event);
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    struct fc_json_value *list = NULL;
    (void)catalogue;
    if (is_pointed_at(page->url) || fc_json_parse(page->body, &list, NULL) != FC_OK)
        return;
    size_t count = fc_json_count(list);
    const char *last = count > 0 ? fc_json_get_text(fc_json_at(list, count - 1), "id") : NULL;
    for (size_t i = 0; i < count; i++)
        lead_to_credentials(fc_json_at(list, i), leads);
    if (last && last[0])
        lead_behind(page->url, last, leads);
    fc_json_free(list);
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

static enum fc_err tell(struct fc_catalogue *catalogue, const char *place, const char *why)
{
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(place),
                                 fc_span_str(why));
    return FC_OK;
}

static enum fc_err read_event(struct fc_catalogue *catalogue, const struct fc_json_value *value)
{
    struct fc_ces_event event;
    struct fc_ces_pointer pointer;
    char fault[200];
    enum fc_err err = fc_ces_event_read(value, &event, fault, sizeof fault);
    const char *place = event.id ? event.id : "an event without an id";
    if (err == FC_E_FORMAT)
        err = tell(catalogue, place, fault);
    else if (err == FC_OK && event.content.len > 0)
        err = fc_signed_add(catalogue, place, fc_buf_span(&event.content));
    for (size_t i = 0; i < event.pointer_count && err == FC_OK; i++)
        if (fc_ces_pointer_read(&event, i, &pointer, fault, sizeof fault) == FC_E_FORMAT)
            err = tell(catalogue, pointer.iri ? pointer.iri : place, fault);
    fc_ces_event_finish(&event);
    return err;
}

static enum fc_err read_events(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                               char *fault, size_t fault_bytes)
{
    struct fc_json_value *list = NULL;
    enum fc_err err = fc_json_parse(page->body, &list, NULL);
    if (err == FC_E_JSON || (err == FC_OK && fc_json_kind(list) != FC_JSON_ARRAY)) {
        snprintf(fault, fault_bytes, "the response is not a list of credentials events");
        err = FC_E_FORMAT;
    }
    for (size_t i = 0; i < fc_json_count(list) && err == FC_OK; i++)
        err = read_event(catalogue, fc_json_at(list, i));
    fc_json_free(list);
    return err;
}

/* Reads a referenced credential. If it was announced again, its hash has changed, so matching any
 * one of the announced hashes is enough. */
static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             char *fault, size_t fault_bytes)
{
    struct fc_ces_pointer pointer;
    size_t address;
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = page->url;
    if (err != FC_OK)
        return err;
    if (!read_mark(page->url, &pointer, &address))
        return read_events(catalogue, page, fault, fault_bytes);
    err = fc_ces_pointer_check(&pointer, page->body, fault, fault_bytes);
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
