/* Harvester for Dataspace Protocol connectors, such as the Eclipse Dataspace Connector (EDC) and
 * Tractus-X. It acts as a consumer.
 *
 * Every harvest starts at the connector's version document, which lists an endpoint for each
 * protocol version. So a connector may change its versions at any time. Next comes a catalogue
 * request in the newest version that both sides support. A connector in several data spaces lists
 * endpoints for each, and only the data space that the operator gave is read.
 *
 * Further pages come from the Link header. If there is none and the page is full (50 datasets for
 * EDC), the next is requested by offset and limit. That is a guess, because a connector may not
 * support those. A nested catalogue that has only an endpoint is followed.
 *
 * Catalogue requests are POSTs, and many go to the same URL. So their parameters are kept in the
 * URL's fragment, which is not sent (struct position). */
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
    PAGE_DATASETS = 50,
    DEPTH_MAX = 3,           /* nesting of remote sub-catalogues */
    SUB_CATALOGUES_MAX = 50, /* remote sub-catalogues followed per page, to limit fan-out */
    HASH_DIGITS = 16,
};

static const char *const conventional_paths[] = {".well-known/dspace-version", nullptr};
static const char well_known[] = "/.well-known/dspace-version";

/* Supported versions, newest first. The exception is "2024/1", EDC's name for 2024-1. It is the
 * last resort, because its endpoint is part of the datasets' keys: a connector that also lists 0.8
 * has always been read with that, and its entries would all get new keys. */
static const struct version {
    const char *name, *context, *prefix; /* `prefix` precedes the protocol's terms */
} versions[] = {
    {"2025-1", "[\"https://w3id.org/dspace/2025/1/context.jsonld\"]", ""},
    {"2024-1", "\"https://w3id.org/dspace/2024/1/context.json\"", "dspace:"},
    {"0.8", "{\"dspace\":\"https://w3id.org/dspace/v0.8/\"}", "dspace:"},
    {"2024/1", "\"https://w3id.org/dspace/2024/1/context.json\"", "dspace:"},
};

enum { VERSIONS = sizeof versions / sizeof versions[0] };

/* -- pages ------------------------------------------------------------------------------------- */

/* The state in a page's URL: URL#VERSION,DEPTH,OFFSET,HASH. */
struct position {
    const struct version *version;   /* NULL: the page is a version document */
    uint64_t offset;                 /* the number of items on the preceding pages */
    char last_hash[HASH_DIGITS + 1]; /* of the previous page's last dataset, to detect a repeat */
    unsigned depth; /* 0 for the top catalogue, 1 for its sub-catalogues, and so on */
    size_t url_len; /* without the fragment */
};

/* Parses the fragment that add_link writes, such as "#2025-1,0,50,9f86d081884c7d65". */
static struct position position_of(const char *url)
{
    const char *fragment = strchr(url, '#');
    struct position position = {.url_len = fragment ? (size_t)(fragment - url) : strlen(url)};
    for (size_t i = 0; fragment && i < VERSIONS; i++) {
        size_t len = strlen(versions[i].name);
        if (strncmp(fragment + 1, versions[i].name, len) != 0 || fragment[1 + len] != ',')
            continue;
        char *end;
        position.version = &versions[i];
        position.depth = (unsigned)strtoul(fragment + len + 2, &end, 10);
        position.offset = end[0] ? strtoull(end + 1, &end, 10) : 0;
        snprintf(position.last_hash, sizeof position.last_hash, "%s", end[0] ? end + 1 : "");
    }
    return position;
}

/* Asks the crawl to fetch the first `len` bytes of `address`, with `position` as the fragment. A
 * URL that is too long is dropped. */
static void add_link(const struct fc_source_link_sink *link_sink, const char *address, size_t len,
                     const struct position *position)
{
    char url[FC_FETCH_URL_BYTES];
    int size =
        snprintf(url, sizeof url, "%.*s#%s,%u,%" PRIu64 ",%s", (int)len, address,
                 position->version->name, position->depth, position->offset, position->last_hash);
    if (size > 0 && (size_t)size < sizeof url)
        link_sink->add(link_sink->ctx, url);
}

/* Writes the CatalogRequestMessage to POST to `url`. The version document is fetched with GET, so
 * its body stays empty. */
static enum fc_err request_body(const char *url, struct fc_buf *body)
{
    static const char edc[] = "https://w3id.org/edc/v0.0.1/ns/";
    struct position position = position_of(url);
    const struct version *version = position.version;
    if (!version)
        return FC_OK;
    fc_buf_format(body, "{\"@context\":%s,\"@type\":\"%sCatalogRequestMessage\"", version->context,
                  version->prefix);
    if (position.offset > 0) {
        fc_buf_format(body,
                      ",\"%sfilter\":[{\"@type\":\"%sQuerySpec\",\"%soffset\":%" PRIu64
                      ",\"%slimit\":%d}]",
                      version->prefix, edc, edc, position.offset, edc, PAGE_DATASETS);
    }
    fc_buf_append(body, "}", 1);
    return fc_buf_check(body);
}

/* A request by offset is only a guess, so it may fail. The harvest cannot do without the top
 * catalogue's first request. That one is recognised by having no query, unlike the pages from a
 * Link header. */
static enum fc_source_page_impact missing_page_impact(const char *url)
{
    struct position position = position_of(url);
    if (position.offset > 0)
        return FC_SOURCE_PAGE_OPTIONAL;
    bool first = position.depth == 0 && !strchr(url, '?');
    return first ? FC_SOURCE_PAGE_REQUIRED : FC_SOURCE_PAGE_PARTIAL;
}

/* -- versions ---------------------------------------------------------------------------------- */

/* Returns the list of versions in a version document, or NULL. Older releases prefix each term, and
 * may write a single item without the array. fc_dsp_member and fc_dsp_item allow for that. */
static const struct fc_json_value *versions_in(const struct fc_json_value *response)
{
    if (fc_json_kind(response) != FC_JSON_OBJECT)
        return nullptr;
    return fc_dsp_member(response, "protocolVersions");
}

static const char *text_in(const struct fc_json_value *object, const char *name)
{
    return fc_json_as_text(fc_dsp_member(object, name));
}

static bool recognises(const struct fc_source_page *page)
{
    struct fc_json_value *response = nullptr;
    bool has_versions = fc_span_contains(page->body, "protocolVersions") &&
                        fc_json_parse(page->body, &response, nullptr) == FC_OK &&
                        versions_in(response);
    fc_json_free(response);
    return has_versions;
}

/* Whether `name` is a spelling of the version `known`. "v0.8" matches "0.8", and "2024-01" matches
 * "2024-1". */
static bool is_version(const char *name, const char *known)
{
    if (name[0] == 'v')
        name++;
    size_t dash = strcspn(known, "-");
    bool has_leading_zero =
        known[dash] && strncmp(name, known, dash + 1) == 0 && name[dash + 1] == '0';
    if (has_leading_zero)
        return strcmp(name + dash + 2, known + dash + 1) == 0;
    return strcmp(name, known) == 0;
}

/* Resolves a version's `path` against the version document's URL `document_url`, giving the base
 * URL for requests. A path is relative to the document's location (EDC), unless it starts with that
 * location's path. So for https://h/dsp/.well-known/dspace-version, both "/2025-1" and
 * "/dsp/2025-1" give https://h/dsp/2025-1. An absolute URL is used as it is. */
static bool resolve_endpoint(const char *document_url, const char *path,
                             char base[FC_FETCH_URL_BYTES])
{
    const char *document = strstr(document_url, well_known);
    size_t root_len = document ? (size_t)(document - document_url) : strlen(document_url);
    size_t origin_len = (size_t)(fc_url_path(document_url) - document_url);
    size_t len = strlen(path);
    while (len > 0 && path[len - 1] == '/')
        len--;
    bool is_absolute = strstr(path, "://") != nullptr;
    bool from_host = origin_len < root_len &&
                     strncmp(path, document_url + origin_len, root_len - origin_len) == 0;
    /* The result starts with `kept` bytes of the document's URL: the origin (https://h), the root
     * (https://h/dsp), or nothing. */
    size_t kept = from_host ? origin_len : root_len;
    if (is_absolute)
        kept = 0;
    bool needs_slash = !is_absolute && len > 0 && path[0] != '/';
    int size = snprintf(base, FC_FETCH_URL_BYTES, "%.*s%s%.*s", (int)kept, document_url,
                        needs_slash ? "/" : "", (int)len, path);
    return size > 0 && size < FC_FETCH_URL_BYTES;
}

bool fc_dataspace_lists_endpoint(const char *document_url, struct fc_span body, const char *url)
{
    struct fc_json_value *response = nullptr;
    size_t len = strcspn(url, "?#");
    bool listed = false;
    if (len > 0 && url[len - 1] == '/')
        len--;
    if (fc_json_parse(body, &response, nullptr) != FC_OK)
        return false;
    const struct fc_json_value *list = versions_in(response);
    for (size_t i = 0; i < fc_dsp_item_count(list) && !listed; i++) {
        char base[FC_FETCH_URL_BYTES];
        const char *path = text_in(fc_dsp_item(list, i), "path");
        listed = path && resolve_endpoint(document_url, path, base) && strlen(base) == len &&
                 strncmp(base, url, len) == 0;
    }
    fc_json_free(response);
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

/* Returns an endpoint's path without the protocol version at its end. The rest identifies the data
 * space: "/dsp/2025-1" and "/dsp/2024/1" both give "/dsp". */
static struct fc_span data_space_of(const char *endpoint)
{
    static const char *const older_versions[] = {"/2024/1", "/2025/1", "/v0.8"};
    const struct fc_span path = path_of(endpoint);
    char text[FC_FETCH_URL_BYTES];
    for (size_t i = 0; i < sizeof older_versions / sizeof older_versions[0]; i++)
        if (fc_span_ends(path, older_versions[i]))
            return fc_span_head(path, path.len - strlen(older_versions[i]));
    (void)snprintf(text, sizeof text, "%.*s", (int)path.len, (const char *)path.data);
    return fc_span_head(path, fc_dsp_to_dcat_connector_len(text));
}

/* Whether the operator gave one endpoint, and not the whole connector. `page` is the version
 * document, and its `discovery_url` is what the operator entered. An endpoint lies below the folder
 * that holds ".well-known". */
static bool is_endpoint_given(const struct fc_source_page *page)
{
    const struct fc_span document = path_of(page->url);
    if (!page->discovery_url || !fc_span_ends(document, well_known))
        return false;
    const struct fc_span given = path_of(page->discovery_url);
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
    out->version = nullptr;
    for (size_t i = 0; name && i < VERSIONS; i++)
        if (is_version(name, versions[i].name))
            out->version = &versions[i];
    return out->version && path && (!binding || strncasecmp(binding, "http", 4) == 0) &&
           resolve_endpoint(page->final_url, path, out->base);
}

/* Chooses the endpoint with the newest supported version. If the operator gave an endpoint, only
 * those of its data space are considered, and the given one wins a tie. */
static void choose_endpoint(const struct fc_source_page *page, const struct fc_json_value *list,
                            struct endpoint *best)
{
    const bool is_given = is_endpoint_given(page);
    struct endpoint listed;
    best->version = nullptr;
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        if (!read_endpoint(page, fc_dsp_item(list, i), &listed) ||
            (is_given &&
             !fc_span_eq(data_space_of(listed.base), data_space_of(page->discovery_url))))
            continue;
        const bool is_exact =
            is_given && fc_span_eq(path_of(listed.base), path_of(page->discovery_url));
        /* Both point into `versions`, so the lower address is the newer version. */
        if (!best->version || listed.version < best->version ||
            (listed.version == best->version && is_exact))
            *best = listed;
    }
}

static void link_first_request(const struct fc_source_page *page,
                               const struct fc_json_value *response,
                               const struct fc_source_link_sink *link_sink)
{
    char address[FC_FETCH_URL_BYTES + 20];
    struct endpoint chosen;
    choose_endpoint(page, versions_in(response), &chosen);
    if (chosen.version) {
        int len = snprintf(address, sizeof address, "%s/catalog/request", chosen.base);
        add_link(link_sink, address, (size_t)len, &(struct position){.version = chosen.version});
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
        fc_rdf_snprintf(text, sizeof text,
                        "the data space at %.*s, which needs a source of its own", (int)path.len,
                        (const char *)path.data);
        fc_catalogue_report_omission(catalogue, text);
    }
}

/* Checks that the version document lists a usable endpoint. If the operator gave the whole
 * connector, the data spaces that will not be read are reported. */
static enum fc_err read_versions(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                                 struct fc_error *error)
{
    struct fc_json_value *response = nullptr;
    struct endpoint chosen = {.version = nullptr};
    enum fc_err err = fc_json_parse(page->body, &response, nullptr);
    if (err == FC_OK)
        choose_endpoint(page, versions_in(response), &chosen);
    if (chosen.version && !is_endpoint_given(page))
        report_other_data_spaces(catalogue, page, versions_in(response), &chosen);
    fc_json_free(response);
    if (chosen.version || (err != FC_OK && err != FC_E_JSON))
        return err;
    return fc_error_set(error, FC_E_FORMAT,
                        "it offers no supported version of the Dataspace Protocol (2025-1, 2024-1 "
                        "or 0.8, over HTTPS)%s",
                        is_endpoint_given(page) ? " at the endpoint that was given" : "");
}

/* -- following pages --------------------------------------------------------------------------- */

static void hash_dataset_id(const struct fc_json_value *dataset, char out[HASH_DIGITS + 1])
{
    const char *id = fc_json_get_text(dataset, "@id");
    struct fc_hash hash = fc_hash("fedcat.offered.1", fc_span_str(id ? id : ""));
    fc_hex(hash.b, HASH_DIGITS / 2, out);
}

/* Follows the Link header. Connectors behind a proxy link to their internal host. So if the link is
 * a catalogue request, only its query is used, with this page's own URL. */
static void link_from_header(const struct fc_source_page *page, const struct position *position,
                             const struct fc_source_link_sink *link_sink)
{
    char address[2 * FC_FETCH_URL_BYTES];
    size_t own_len = strcspn(page->url, "?#");
    const char *query = strchr(page->next_link, '?');
    static const char request[] = "/catalog/request";
    size_t path_len = strcspn(page->next_link, "?#"), len = sizeof request - 1;
    bool is_catalog_request =
        query && path_len > len && memcmp(page->next_link + path_len - len, request, len) == 0;
    struct position next_position = {.version = position->version, .depth = position->depth};
    int size;
    if (is_catalog_request)
        size = snprintf(address, sizeof address, "%.*s%s", (int)own_len, page->url, query);
    else
        size = snprintf(address, sizeof address, "%s", page->next_link);
    add_link(link_sink, address, (size_t)size, &next_position);
}

/* Requests the next page if this one looks full and does not repeat the previous one. */
static void link_by_offset(const struct fc_source_page *page, const struct fc_json_value *response,
                           const struct position *position,
                           const struct fc_source_link_sink *link_sink)
{
    const struct fc_json_value *datasets = fc_dsp_member(response, "dataset");
    size_t count = fc_dsp_item_count(datasets);
    size_t items = count + fc_dsp_item_count(fc_dsp_member(response, "catalog"));
    struct position next_position = *position;
    if (count == 0 || items % PAGE_DATASETS != 0)
        return;
    hash_dataset_id(fc_dsp_item(datasets, count - 1), next_position.last_hash);
    next_position.offset += items;
    if (strcmp(next_position.last_hash, position->last_hash) != 0)
        add_link(link_sink, page->url, position->url_len, &next_position);
}

/* Returns the endpoint of a nested catalogue that has no content of its own, or else NULL. It comes
 * from the catalogue's first service, or failing that, from its first distribution's. */
static const char *remote_endpoint(const struct fc_json_value *catalogue)
{
    const struct fc_json_value *service = fc_dsp_item(fc_dsp_member(catalogue, "service"), 0);
    const struct fc_json_value *distribution =
        fc_dsp_item(fc_dsp_member(catalogue, "distribution"), 0);
    const char *endpoint = fc_dsp_to_dcat_endpoint(service);
    if (fc_dsp_member(catalogue, "dataset") || fc_dsp_member(catalogue, "catalog"))
        return nullptr;
    service = fc_dsp_item(fc_dsp_member(distribution, "accessService"), 0);
    return endpoint ? endpoint : fc_dsp_to_dcat_endpoint(service);
}

/* Finds the sub-catalogues at other connectors, and adds links to those within the limits. Returns
 * how many are beyond the limits. With a NULL `link_sink`, it only counts. */
static size_t link_sub_catalogues(const struct fc_source_page *page,
                                  const struct fc_json_value *response,
                                  const struct position *position,
                                  const struct fc_source_link_sink *link_sink)
{
    const struct fc_json_value *list = fc_dsp_member(response, "catalog");
    const struct position next_position = {.version = position->version,
                                           .depth = position->depth + 1};
    size_t limit = position->depth < DEPTH_MAX ? SUB_CATALOGUES_MAX : 0, found = 0;
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        char address[FC_FETCH_URL_BYTES];
        const char *endpoint = remote_endpoint(fc_dsp_item(list, i));
        size_t len = endpoint ? strlen(endpoint) : 0;
        while (len > 0 && endpoint[len - 1] == '/')
            len--;
        int size = snprintf(address, sizeof address, "%.*s/catalog/request", (int)len,
                            endpoint ? endpoint : "");
        bool is_this_page = (size_t)size == position->url_len &&
                            strncmp(address, page->url, position->url_len) == 0;
        if (len == 0 || is_this_page || (size_t)size >= sizeof address)
            continue;
        found++;
        if (found <= limit && link_sink)
            add_link(link_sink, address, (size_t)size, &next_position);
    }
    return found > limit ? found - limit : 0;
}

static void report_unfollowed(struct fc_catalogue *catalogue, const struct fc_source_page *page)
{
    const struct position position = position_of(page->url);
    struct fc_json_value *response = nullptr;
    char text[128];
    /* A text search for the member "catalog", with any prefix, avoids parsing most pages again. */
    if (!fc_span_contains(page->body, "catalog\"") ||
        fc_json_parse(page->body, &response, nullptr) != FC_OK)
        return;
    size_t count = link_sub_catalogues(page, response, &position, nullptr);
    fc_json_free(response);
    snprintf(text, sizeof text,
             "%zu sub-catalogues are not followed: the limits are %d on a page and %d levels",
             count, SUB_CATALOGUES_MAX, DEPTH_MAX);
    if (count > 0)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str("catalog"), fc_span_str(text));
}

static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_link_sink *link_sink)
{
    const struct position position = position_of(page->url);
    struct fc_json_value *response = nullptr;
    (void)catalogue;
    if (fc_json_parse(page->body, &response, nullptr) != FC_OK)
        return;
    if (!position.version) {
        link_first_request(page, response, link_sink);
    } else {
        if (page->next_link[0])
            link_from_header(page, &position, link_sink);
        else
            link_by_offset(page, response, &position, link_sink);
        link_sub_catalogues(page, response, &position, link_sink);
    }
    fc_json_free(response);
}

/* -- the harvester ----------------------------------------------------------------------------- */

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    char connector[FC_FETCH_URL_BYTES];
    static const char request[] = "/catalog/request";
    if (!position_of(page->url).version)
        return read_versions(catalogue, page, error);
    size_t len = strcspn(page->url, "?#");
    /* The connector is the URL without the request's path and the version. */
    if (len > sizeof request)
        len -= sizeof request - 1;
    snprintf(connector, sizeof connector, "%.*s", (int)len, page->url);
    connector[fc_dsp_to_dcat_connector_len(connector)] = 0;
    enum fc_err err = fc_dsp_to_dcat_read(catalogue, page->url, connector, page->body, error);
    if (err == FC_OK)
        report_unfollowed(catalogue, page);
    return err;
}

/* Some connectors invent new offer ids for every response. The first ids are saved and restored, so
 * that unchanged datasets are not signed again. */
static enum fc_err load_offer_ids(struct fc_catalogue *catalogue, const char *folder)
{
    if (!catalogue->rdf)
        return FC_OK;
    return fc_offer_ids_restore(catalogue->rdf, folder);
}

static enum fc_err save_offer_ids(const struct fc_catalogue *catalogue, const char *folder,
                                  bool all_published)
{
    return fc_offer_ids_save(catalogue->rdf, folder, all_published);
}

const struct fc_harvester fc_dataspace_harvester = {.name = "dataspace",
                                                    .discovery_urls = conventional_paths,
                                                    .recognises = recognises,
                                                    .read = read_page,
                                                    .find_next_pages = next_pages,
                                                    .build_post_body = request_body,
                                                    .missing_page_impact = missing_page_impact,
                                                    .load_state = load_offer_ids,
                                                    .save_state = save_offer_ids};
