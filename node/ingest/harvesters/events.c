/* Harvester for credentials event services, such as those of Gaia-X clearing houses
 * (node/ingest/harvesters/event_list.h).
 *
 * The service lists events oldest first, in pages of any size. Each following page is requested by
 * the id of the last event, until one is empty. A v2 event contains the credential; a v1 event has
 * the URLs and hashes of credentials, each of which is crawled as a page.
 *
 * There is no event for withdrawal, and the service drops old events of valid credentials too. So a
 * credential counts as withdrawn only when its URL is gone, and the whole list is read each time to
 * find that out. Referenced credentials are downloaded only if they changed. */
#include <stdio.h>
#include <string.h>

#include "node/ingest/harvesters/event_list.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/signed_documents.h"

enum { PAGE_EVENTS = 200 }; /* events per request */
static const char list_path[] = "credentials-events";
static const char *const conventional_paths[] = {"v2/credentials-events", "credentials-events",
                                                 nullptr};

/* When a credential's URL is queued, the hash that its event announced is appended as a fragment,
 * which is not sent. "#sha256:" precedes a hash of the raw bytes, and "#jcs:" one of the canonical
 * JSON. The index here is the value of `canonical` in struct fc_ces_pointer. */
static const char *const hash_prefixes[] = {"#sha256:", "#jcs:"};
enum { HASH_DIGITS = 64 };

/* Reads the announced hash from the fragment of `url` into `pointer`, and sets `*url_len` to the
 * length without the fragment. Returns false if there is no such fragment, which means that the URL
 * is a page of the list. */
static bool parse_hash_fragment(const char *url, struct fc_ces_pointer *pointer, size_t *url_len)
{
    const char *fragment = strrchr(url, '#');
    for (size_t i = 0; fragment && i < 2; i++) {
        size_t len = strlen(hash_prefixes[i]);
        if (strncmp(fragment, hash_prefixes[i], len) == 0 &&
            strlen(fragment + len) == HASH_DIGITS &&
            fc_unhex(fragment + len, pointer->sha256.b, HASH_DIGITS / 2) == FC_OK) {
            pointer->canonical = i == 1;
            *url_len = (size_t)(fragment - url);
            return true;
        }
    }
    return false;
}

static bool is_credential_url(const char *url)
{
    struct fc_ces_pointer pointer;
    size_t url_len;
    return parse_hash_fragment(url, &pointer, &url_len);
}

/* -- pages ------------------------------------------------------------------------------------- */

/* A list is a JSON array of CloudEvents, which have a "specversion". An empty array counts only if
 * the URL names the list. */
static bool recognises(const struct fc_source_page *page)
{
    struct fc_json_value *list = nullptr;
    bool url_names_list = strstr(page->url, list_path) != nullptr;
    bool may_be_list = url_names_list || memmem(page->body.data, page->body.len, "specversion", 11);
    if (!may_be_list || fc_json_parse(page->body, &list, nullptr) != FC_OK)
        return false;
    bool is_list = false;
    if (fc_json_kind(list) == FC_JSON_ARRAY && fc_json_count(list) > 0)
        is_list = fc_json_get_text(fc_json_at(list, 0), "specversion") != nullptr;
    else if (fc_json_kind(list) == FC_JSON_ARRAY)
        is_list = url_names_list;
    fc_json_free(list);
    return is_list;
}

static void link_next_page(const char *url, const char *last,
                           const struct fc_source_link_sink *link_sink)
{
    struct fc_buf next_url = {};
    fc_event_list_url(url, PAGE_EVENTS, nullptr, last, &next_url);
    if (!next_url.failed && next_url.len <= FC_FETCH_URL_BYTES &&
        strcmp((char *)next_url.data, url) != 0)
        link_sink->add(link_sink->ctx, (const char *)next_url.data);
    fc_buf_finish(&next_url);
}

static enum fc_err link_credential(void *ctx, const char *id, const struct fc_ces_pointer *pointer)
{
    const struct fc_source_link_sink *link_sink = ctx;
    char url[FC_FETCH_URL_BYTES], digits[HASH_DIGITS + 1];
    (void)id;
    fc_hex(pointer->sha256.b, HASH_DIGITS / 2, digits);
    int len = snprintf(url, sizeof url, "%s%s%s", pointer->iri, hash_prefixes[pointer->canonical],
                       digits);
    if (len > 0 && (size_t)len < sizeof url)
        link_sink->add(link_sink->ctx, url);
    return FC_OK;
}

static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_link_sink *link_sink)
{
    struct fc_source_link_sink target = *link_sink;
    const struct fc_event_visitor visitor = {.ctx = &target, .pointer = link_credential};
    struct fc_event_list list;
    (void)catalogue;
    if (is_credential_url(page->url))
        return;
    if (fc_event_list_parse(page->body, &list, nullptr) == FC_OK &&
        fc_event_list_walk(&list, &visitor) == FC_OK && list.last)
        link_next_page(page->url, list.last, link_sink);
    fc_json_free(list.events);
}

/* Having this callback makes the crawl keep the fragments of URLs, which hold the hashes. */
static enum fc_err request_body(const char *url, struct fc_buf *body)
{
    (void)url, (void)body; /* every request is a GET */
    return FC_OK;
}

/* An unavailable credential affects only its own entry. An unavailable page of the list makes the
 * harvest partial. */
static enum fc_source_page_impact missing_page_impact(const char *url)
{
    return is_credential_url(url) ? FC_SOURCE_PAGE_DOCUMENT : FC_SOURCE_PAGE_PARTIAL;
}

/* -- reading ----------------------------------------------------------------------------------- */

/* Returns the name of an event in diagnostics. */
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
    return fc_signed_documents_add(ctx, place_of(id), nullptr, bytes);
}

static enum fc_err read_events(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                               struct fc_error *error)
{
    const struct fc_event_visitor visitor = {
        .ctx = catalogue, .document = add_document, .invalid = report_invalid};
    struct fc_event_list list;
    enum fc_err err = fc_event_list_parse(page->body, &list, error);
    if (err == FC_OK)
        err = fc_event_list_walk(&list, &visitor);
    fc_json_free(list.events);
    return err;
}

/* Reads a page of events, or a referenced credential, which must match the hash in its URL. A
 * credential that was changed and announced again is queued once for each hash. Only the current
 * hash matches, and that is enough. */
static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    struct fc_ces_pointer pointer;
    size_t url_len;
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = page->url;
    if (err != FC_OK)
        return err;
    if (!parse_hash_fragment(page->url, &pointer, &url_len))
        return read_events(catalogue, page, error);
    err = fc_ces_pointer_check(&pointer, page->body, error);
    if (err != FC_OK)
        return err == FC_E_NOMEM ? err : FC_E_FORMAT;

    char record_id[FC_FETCH_URL_BYTES];
    (void)snprintf(record_id, sizeof record_id, "%.*s", (int)strcspn(page->url, "#"), page->url);
    return fc_signed_documents_add(catalogue, page->url, record_id, page->body);
}

const struct fc_harvester fc_events_harvester = {.name = "events",
                                                 .discovery_urls = conventional_paths,
                                                 .recognises = recognises,
                                                 .read = read_page,
                                                 .find_next_pages = next_pages,
                                                 .build_post_body = request_body,
                                                 .missing_page_impact = missing_page_impact,
                                                 .keeps_pages = true,
                                                 .records_expire = true,
                                                 .publishes_documents = true};
