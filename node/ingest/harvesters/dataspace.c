/* Harvester for Dataspace Protocol connectors (EDC, Tractus-X and others), acting as a consumer.
 *
 * The first page is the connector's version document, so it may change versions at any time. Next
 * comes a catalogue request in the newest version that both sides support. A connector in several
 * data spaces lists an endpoint for each, and only the one that the operator gave is read. Further
 * pages come from the Link header. If there is none and the page is full (50 datasets for EDC),
 * they are requested by offset and limit, which is a guess because a connector may not support
 * those. A nested catalogue that has only an endpoint is followed.
 *
 * The URL fragment of a request's page holds the protocol version, the number of preceding
 * datasets, the hash of the last of them, and the nesting depth. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/dsp_to_dcat.h"
#include "node/formats/dsp/message.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/ingest/harvesters/offer_ids.h"
#include "store/util/crypto.h"
#include "store/util/url.h"

enum {
    PAGE = 50,
    DEPTH_MAX = 3,      /* nesting of remote sub-catalogues */
    ELSEWHERE_MAX = 50, /* remote sub-catalogues followed per page, to limit fan-out */
    MARK_DIGITS = 16,
};
static const char *const places[] = {".well-known/dspace-version", NULL};
static const char well_known[] = "/.well-known/dspace-version";

/* Supported versions, newest first. */
static const struct version {
    const char *name, *context, *prefix; /* prefix: of its terms */
} versions[] = {
    {"2025-1", "[\"https://w3id.org/dspace/2025/1/context.jsonld\"]", ""},
    {"2024-1", "\"https://w3id.org/dspace/2024/1/context.json\"", "dspace:"},
    {"0.8", "{\"dspace\":\"https://w3id.org/dspace/v0.8/\"}", "dspace:"},
};
enum { VERSIONS = sizeof versions / sizeof versions[0] };

/* -- pages ------------------------------------------------------------------------------------- */

struct place {
    const struct version *version; /* NULL: the page is a version document */
    uint64_t offset;
    char last[MARK_DIGITS + 1]; /* hash of the last preceding dataset */
    unsigned depth;
    size_t address; /* length of the page's URL without the fragment */
};

static struct place place_of(const char *url)
{
    const char *mark = strchr(url, '#');
    struct place place = {.address = mark ? (size_t)(mark - url) : strlen(url)};
    for (size_t i = 0; mark && i < VERSIONS; i++) {
        size_t len = strlen(versions[i].name);
        if (strncmp(mark + 1, versions[i].name, len) != 0 || mark[1 + len] != ',')
            continue;
        char *end;
        place.version = &versions[i];
        place.depth = (unsigned)strtoul(mark + len + 2, &end, 10);
        place.offset = end[0] ? strtoull(end + 1, &end, 10) : 0;
        snprintf(place.last, sizeof place.last, "%s", end[0] ? end + 1 : "");
    }
    return place;
}

static void lead_to(const struct fc_source_leads *leads, const char *address, size_t len,
                    const struct place *place)
{
    char url[FC_FETCH_URL_BYTES];
    int size = snprintf(url, sizeof url, "%.*s#%s,%u,%" PRIu64 ",%s", (int)len, address,
                        place->version->name, place->depth, place->offset, place->last);
    if (size > 0 && (size_t)size < sizeof url)
        leads->add(leads->ctx, url);
}

static enum fc_err ask(const char *url, struct fc_buf *body)
{
    static const char edc[] = "https://w3id.org/edc/v0.0.1/ns/";
    struct place place = place_of(url);
    const struct version *version = place.version;
    if (!version)
        return FC_OK;
    fc_buf_format(body, "{\"@context\":%s,\"@type\":\"%sCatalogRequestMessage\"", version->context,
                  version->prefix);
    if (place.offset > 0) {
        fc_buf_format(body,
                      ",\"%sfilter\":[{\"@type\":\"%sQuerySpec\",\"%soffset\":%" PRIu64
                      ",\"%slimit\":%d}]",
                      version->prefix, edc, edc, place.offset, edc, PAGE);
    }
    fc_buf_append(body, "}", 1);
    return fc_buf_check(body);
}

static enum fc_source_lack without(const char *url)
{
    struct place place = place_of(url);
    bool first = place.depth == 0 && !strchr(url, '?');
    return place.offset > 0 ? FC_SOURCE_LACKS_NONE
           : first          ? FC_SOURCE_LACKS_ALL
                            : FC_SOURCE_LACKS_PART;
}

/* -- versions ---------------------------------------------------------------------------------- */

/* All releases use a list, but older ones prefix each term, and a single item may appear without
 * the array. */
static const struct fc_json_value *versions_in(const struct fc_json_value *answer)
{
    return fc_json_kind(answer) == FC_JSON_OBJECT ? fc_dsp_member(answer, "protocolVersions")
                                                  : NULL;
}

static const char *text_in(const struct fc_json_value *object, const char *name)
{
    return fc_json_as_text(fc_dsp_member(object, name));
}

static bool is(const struct fc_source_page *page)
{
    struct fc_json_value *answer = NULL;
    bool is = fc_span_contains(page->body, "protocolVersions") &&
              fc_json_parse(page->body, &answer, NULL) == FC_OK && versions_in(answer);
    fc_json_free(answer);
    return is;
}

/* Also matches "v0.8" and "2024-01". */
static bool is_version(const char *name, const char *known)
{
    size_t year = strcspn(known, "-");
    name += name[0] == 'v';
    bool zero = known[year] && strncmp(name, known, year + 1) == 0 && name[year + 1] == '0';
    return strcmp(zero ? name + year + 2 : name, zero ? known + year + 1 : known) == 0;
}

/* The base URL for a version's requests. A path is relative to the version document's location
 * (EDC), unless it starts with that location's path and so is relative to the host's root. */
static bool base_of(const char *from, const char *path, char base[FC_FETCH_URL_BYTES])
{
    const char *mark = strstr(from, well_known);
    size_t root = mark ? (size_t)(mark - from) : strlen(from);
    size_t own = (size_t)(fc_url_path(from) - from);
    size_t len = strlen(path);
    while (len > 0 && path[len - 1] == '/')
        len--;
    bool whole = strstr(path, "://") != NULL;
    bool from_host = own < root && strncmp(path, from + own, root - own) == 0;
    size_t kept = from_host ? own : root;
    int size = snprintf(base, FC_FETCH_URL_BYTES, "%.*s%s%.*s", whole ? 0 : (int)kept, from,
                        whole || len == 0 || path[0] == '/' ? "" : "/", (int)len, path);
    return size > 0 && size < FC_FETCH_URL_BYTES;
}

bool fc_dataspace_lists_endpoint(const char *from, struct fc_span body, const char *url)
{
    struct fc_json_value *answer = NULL;
    size_t len = strcspn(url, "?#");
    bool listed = false;
    len -= len > 0 && url[len - 1] == '/';
    if (fc_json_parse(body, &answer, NULL) != FC_OK)
        return false;
    const struct fc_json_value *list = versions_in(answer);
    for (size_t i = 0; i < fc_dsp_item_count(list) && !listed; i++) {
        char base[FC_FETCH_URL_BYTES];
        const char *path = text_in(fc_dsp_item(list, i), "path");
        listed = path && base_of(from, path, base) && strlen(base) == len &&
                 strncmp(base, url, len) == 0;
    }
    fc_json_free(answer);
    return listed;
}

/* The path of a URL, with or without a scheme, and without a trailing slash. */
static struct fc_span path_of(const char *url)
{
    const char *path = strstr(url, "://") ? fc_url_path(url) : url + strcspn(url, "/");
    size_t len = strcspn(path, "?#");
    while (len > 0 && path[len - 1] == '/')
        len--;
    return fc_span(path, len);
}

/* The part of an endpoint's path that is the same for all versions of one data space. */
static struct fc_span data_space_of(const char *endpoint)
{
    static const char *const older_versions[] = {"/2024/1", "/2025/1", "/v0.8"};
    const struct fc_span path = path_of(endpoint);
    char text[FC_FETCH_URL_BYTES];
    for (size_t i = 0; i < sizeof older_versions / sizeof older_versions[0]; i++)
        if (fc_span_ends(path, older_versions[i]))
            return fc_span_head(path, path.len - strlen(older_versions[i]));
    (void)snprintf(text, sizeof text, "%.*s", (int)path.len, (const char *)path.data);
    return fc_span_head(path, fc_offered_connector(text));
}

/* Whether the operator gave an endpoint below the version document, and not the whole connector. */
static bool is_endpoint_given(const struct fc_source_page *page)
{
    const struct fc_span document = path_of(page->url);
    if (!page->given || !fc_span_ends(document, well_known))
        return false;
    const struct fc_span given = path_of(page->given);
    const struct fc_span root = fc_span_head(document, document.len - strlen(well_known) + 1);
    return fc_span_begins(given, root) && !fc_span_eq(given, document);
}

struct endpoint {
    const struct version *version; /* NULL: there is none */
    char base[FC_FETCH_URL_BYTES];
};

/* Reads an item of the version document; false if the node cannot use it. */
static bool read_endpoint(const struct fc_source_page *page, const struct fc_json_value *item,
                          struct endpoint *out)
{
    const char *name = text_in(item, "version"), *path = text_in(item, "path");
    const char *binding = text_in(item, "binding");
    out->version = NULL;
    for (size_t i = 0; name && i < VERSIONS; i++)
        if (is_version(name, versions[i].name))
            out->version = &versions[i];
    return out->version && path && (!binding || strncasecmp(binding, "http", 4) == 0) &&
           base_of(page->from, path, out->base);
}

/* The newest version in the data space that the operator gave, or else in any. */
static void choose(const struct fc_source_page *page, const struct fc_json_value *list,
                   struct endpoint *best)
{
    const bool is_given = is_endpoint_given(page);
    struct endpoint listed;
    best->version = NULL;
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        if (!read_endpoint(page, fc_dsp_item(list, i), &listed) ||
            (is_given && !fc_span_eq(data_space_of(listed.base), data_space_of(page->given))))
            continue;
        const bool is_exact = is_given && fc_span_eq(path_of(listed.base), path_of(page->given));
        if (!best->version || listed.version < best->version ||
            (listed.version == best->version && is_exact))
            *best = listed;
    }
}

static void lead_to_request(const struct fc_source_page *page, const struct fc_json_value *answer,
                            const struct fc_source_leads *leads)
{
    char address[FC_FETCH_URL_BYTES + 20];
    struct endpoint chosen;
    choose(page, versions_in(answer), &chosen);
    if (chosen.version) {
        int len = snprintf(address, sizeof address, "%s/catalog/request", chosen.base);
        lead_to(leads, address, (size_t)len, &(struct place){.version = chosen.version});
    }
}

static void report_other_data_spaces(struct fc_catalogue *catalogue,
                                     const struct fc_source_page *page,
                                     const struct fc_json_value *list,
                                     const struct endpoint *chosen)
{
    struct endpoint listed;
    char text[200];
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        if (!read_endpoint(page, fc_dsp_item(list, i), &listed) ||
            listed.version != chosen->version ||
            fc_span_eq(data_space_of(listed.base), data_space_of(chosen->base)))
            continue;
        const struct fc_span path = path_of(listed.base);
        fc_rdf_format(text, sizeof text, "the data space at %.*s, which needs a source of its own",
                      (int)path.len, (const char *)path.data);
        fc_catalogue_leave_out(catalogue, text);
    }
}

static enum fc_err read_versions(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                                 struct fc_error *fault)
{
    struct fc_json_value *answer = NULL;
    struct endpoint chosen = {.version = NULL};
    enum fc_err err = fc_json_parse(page->body, &answer, NULL);
    if (err == FC_OK)
        choose(page, versions_in(answer), &chosen);
    if (chosen.version && !is_endpoint_given(page))
        report_other_data_spaces(catalogue, page, versions_in(answer), &chosen);
    fc_json_free(answer);
    if (chosen.version || (err != FC_OK && err != FC_E_JSON))
        return err;
    return fc_error_set(fault, FC_E_FORMAT,
                        "it offers no supported version of the Dataspace Protocol (2025-1, 2024-1 "
                        "or 0.8, over HTTPS)%s",
                        is_endpoint_given(page) ? " at the endpoint that was given" : "");
}

/* -- following pages --------------------------------------------------------------------------- */

static void mark(const struct fc_json_value *dataset, char out[MARK_DIGITS + 1])
{
    const char *id = fc_json_get_text(dataset, "@id");
    struct fc_hash hash = fc_hash("fedcat.offered.1", fc_span_str(id ? id : ""));
    fc_hex(hash.b, MARK_DIGITS / 2, out);
}

/* Connectors behind a proxy link to their internal host, so only the query is used. */
static void lead_by_link(const struct fc_source_page *page, const struct place *place,
                         const struct fc_source_leads *leads)
{
    char address[2 * FC_FETCH_URL_BYTES];
    size_t own = strcspn(page->url, "?#");
    const char *query = strchr(page->next, '?');
    static const char request[] = "/catalog/request";
    size_t path = strcspn(page->next, "?#"), len = sizeof request - 1;
    bool same = query && path > len && memcmp(page->next + path - len, request, len) == 0;
    struct place next = {.version = place->version, .depth = place->depth};
    int size = same ? snprintf(address, sizeof address, "%.*s%s", (int)own, page->url, query)
                    : snprintf(address, sizeof address, "%s", page->next);
    lead_to(leads, address, (size_t)size, &next);
}

/* Requests the next page if this one looks full and does not repeat the previous one. */
static void lead_by_offset(const struct fc_source_page *page, const struct fc_json_value *answer,
                           const struct place *place, const struct fc_source_leads *leads)
{
    const struct fc_json_value *datasets = fc_dsp_member(answer, "dataset");
    size_t count = fc_dsp_item_count(datasets);
    size_t all = count + fc_dsp_item_count(fc_dsp_member(answer, "catalog"));
    struct place next = *place;
    if (count == 0 || all % PAGE != 0)
        return;
    mark(fc_dsp_item(datasets, count - 1), next.last);
    next.offset += all;
    if (strcmp(next.last, place->last) != 0)
        lead_to(leads, page->url, place->address, &next);
}

/* The endpoint of a nested catalogue that has no content of its own. */
static const char *elsewhere(const struct fc_json_value *catalogue)
{
    const struct fc_json_value *service = fc_dsp_item(fc_dsp_member(catalogue, "service"), 0);
    const struct fc_json_value *distribution =
        fc_dsp_item(fc_dsp_member(catalogue, "distribution"), 0);
    const char *endpoint = fc_offered_endpoint(service);
    if (fc_dsp_member(catalogue, "dataset") || fc_dsp_member(catalogue, "catalog"))
        return NULL;
    service = fc_dsp_item(fc_dsp_member(distribution, "accessService"), 0);
    return endpoint ? endpoint : fc_offered_endpoint(service);
}

/* Adds links to the sub-catalogues at other connectors, unless `leads` is NULL. Returns how many of
 * them are beyond the limits. */
static size_t lead_inside(const struct fc_source_page *page, const struct fc_json_value *answer,
                          const struct place *place, const struct fc_source_leads *leads)
{
    const struct fc_json_value *list = fc_dsp_member(answer, "catalog");
    const struct place next = {.version = place->version, .depth = place->depth + 1};
    size_t room = place->depth < DEPTH_MAX ? ELSEWHERE_MAX : 0, found = 0;
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        char address[FC_FETCH_URL_BYTES];
        const char *endpoint = elsewhere(fc_dsp_item(list, i));
        size_t len = endpoint ? strlen(endpoint) : 0;
        while (len > 0 && endpoint[len - 1] == '/')
            len--;
        int size = snprintf(address, sizeof address, "%.*s/catalog/request", (int)len,
                            endpoint ? endpoint : "");
        bool itself =
            (size_t)size == place->address && strncmp(address, page->url, place->address) == 0;
        if (len > 0 && !itself && (size_t)size < sizeof address && found++ < room && leads)
            lead_to(leads, address, (size_t)size, &next);
    }
    return found > room ? found - room : 0;
}

static void report_unfollowed(struct fc_catalogue *catalogue, const struct fc_source_page *page)
{
    const struct place place = place_of(page->url);
    struct fc_json_value *answer = NULL;
    char text[128];
    if (!fc_span_contains(page->body, "catalog\"") ||
        fc_json_parse(page->body, &answer, NULL) != FC_OK)
        return;
    size_t count = lead_inside(page, answer, &place, NULL);
    fc_json_free(answer);
    snprintf(text, sizeof text,
             "%zu sub-catalogues are not followed: the limits are %d on a page and %d levels",
             count, ELSEWHERE_MAX, DEPTH_MAX);
    if (count > 0)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str("catalog"), fc_span_str(text));
}

static void next(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                 const struct fc_source_leads *leads)
{
    const struct place place = place_of(page->url);
    struct fc_json_value *answer = NULL;
    (void)catalogue;
    if (fc_json_parse(page->body, &answer, NULL) != FC_OK)
        return;
    if (!place.version) {
        lead_to_request(page, answer, leads);
    } else {
        if (page->next[0])
            lead_by_link(page, &place, leads);
        else
            lead_by_offset(page, answer, &place, leads);
        lead_inside(page, answer, &place, leads);
    }
    fc_json_free(answer);
}

/* -- the harvester ----------------------------------------------------------------------------- */

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *fault)
{
    char connector[FC_FETCH_URL_BYTES];
    static const char request[] = "/catalog/request";
    if (!place_of(page->url).version)
        return read_versions(catalogue, page, fault);
    size_t len = strcspn(page->url, "?#");
    len -= len > sizeof request ? sizeof request - 1 : 0;
    snprintf(connector, sizeof connector, "%.*s", (int)len, page->url);
    connector[fc_offered_connector(connector)] = 0;
    enum fc_err err = fc_offered_read(catalogue, page->url, connector, page->body, fault);
    if (err == FC_OK)
        report_unfollowed(catalogue, page);
    return err;
}

static enum fc_err recall(struct fc_catalogue *catalogue, const char *folder)
{
    return catalogue->rdf ? fc_offer_ids_recall(catalogue->rdf, folder) : FC_OK;
}

static enum fc_err remember(const struct fc_catalogue *catalogue, const char *folder, bool whole)
{
    return fc_offer_ids_remember(catalogue->rdf, folder, whole);
}

const struct fc_harvester fc_dataspace_harvester = {.name = "dataspace",
                                                    .places = places,
                                                    .is = is,
                                                    .read = read_page,
                                                    .next = next,
                                                    .ask = ask,
                                                    .without = without,
                                                    .recall = recall,
                                                    .remember = remember};
