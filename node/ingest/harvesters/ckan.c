/* Harvester for CKAN's action API (package_search). CKAN calls a dataset a "package".
 *
 * Packages are listed in the order of their id, and each page asks for the ids after the last one
 * read, so no edit or deletion can shift a later page. A server that ignores the order or the
 * filter is paged by offset. The state of a harvest is in the URL of its next page.
 *
 * A harvest of changes lists only the recently modified packages. It ends with a request for the
 * number of all packages, which reveals whether any were deleted.
 *
 * Each page is read twice: during the crawl, with `page->link_sink` set, to find the next request,
 * and afterwards to convert its packages. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/formats/convert/ckan_package.h"
#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "node/ingest/harvesters/harvesters.h"
#include "store/util/date.h"
#include "store/util/url.h"

/* The clauses that are appended to the operator's Solr filter query ("fq"), in this order. A URL
 * with DATASETS and ORDER is recognised as one of ours. */
#define DATASETS "-dataset_type:harvest -dataset_type:showcase"
#define SINCE    " +metadata_modified:["
#define AFTER    " +id:{\""
#define ORDER    "id asc"
#define ROWS     "200" /* a server may return fewer */

enum { ID_BYTES = 256 };

/* The state that a request's URL encodes. */
struct request {
    enum {
        START, /* the source's own URL, which only leads to the list */
        LIST,  /* a page of packages */
        SIZE,  /* the number of packages, after a list of changes */
    } role;
    char filter[FC_FETCH_URL_BYTES]; /* the operator's own "fq" clauses */
    /* Only packages modified since this time, and only those after this id; "" for no limit. */
    char since[FC_DATE_TEXT_BYTES], after_id[ID_BYTES];
    bool by_offset;
    uint64_t offset;
};

/* Copies the text between `start` and the next of the characters in `end`, or "" if `start` is
 * absent. */
static void copy_clause(const char *clauses, const char *start, const char *end, char *out,
                        size_t size)
{
    const char *at = strstr(clauses, start);
    at = at ? at + strlen(start) : "";
    (void)snprintf(out, size, "%.*s", (int)strcspn(at, end), at);
}

static void parse_request_url(const char *url, struct request *request)
{
    char value[FC_FETCH_URL_BYTES];
    *request = (struct request){.role = START};
    (void)fc_url_query_get(url, "fq", request->filter);
    char *our_clauses = strstr(request->filter, DATASETS);
    if (!our_clauses || !fc_url_query_get(url, "sort", value) || strcmp(value, ORDER) != 0)
        return;

    copy_clause(our_clauses, SINCE, " ", request->since, sizeof request->since);
    copy_clause(our_clauses, AFTER, "\"", request->after_id, sizeof request->after_id);
    /* Cut off our clauses, and the space before them. */
    if (our_clauses > request->filter)
        our_clauses--;
    *our_clauses = 0;

    request->role = fc_url_query_get(url, "rows", value) && strcmp(value, "0") == 0 ? SIZE : LIST;
    request->by_offset = fc_url_query_get(url, "start", value);
    request->offset = strtoull(value, nullptr, 10);
}

/* Builds the URL for `request` on the portal of `url`. The operator's parameters that select
 * packages, such as q and ext_bbox, are kept. Returns false if `url` is not CKAN's, or the result
 * is too long. */
static bool build_request_url(const char *url, const struct request *request,
                              char out[FC_FETCH_URL_BYTES])
{
    static const char *const replaced[] = {
        "fq",    "sort",   "rows", "start",           "fl",
        "limit", "offset", "page", "include_private", "include_drafts",
        nullptr};
    char kept[FC_FETCH_URL_BYTES], filter[2 * FC_FETCH_URL_BYTES], offset[24];
    const struct fc_span site = fc_ckan_site(url);
    fc_url_query_without(url, replaced, kept);

    /* For example: FILTER -dataset_type:... +metadata_modified:[TIME TO *] +id:{"ID" TO *} */
    (void)snprintf(filter, sizeof filter, "%s%s" DATASETS "%s%s%s%s%s%s", request->filter,
                   request->filter[0] ? " " : "", request->since[0] ? SINCE : "", request->since,
                   request->since[0] ? " TO *]" : "", request->after_id[0] ? AFTER : "",
                   request->after_id, request->after_id[0] ? "\" TO *}" : "");
    (void)snprintf(offset, sizeof offset, "%" PRIu64, request->offset);

    if (site.len == 0)
        return false;
    int len = snprintf(out, FC_FETCH_URL_BYTES, "%.*s/api/3/action/package_search%s", (int)site.len,
                       url, kept + strcspn(kept, "?"));
    if (len >= FC_FETCH_URL_BYTES)
        return false;
    return fc_url_query_add(out, "fq", filter) && fc_url_query_add(out, "sort", ORDER) &&
           fc_url_query_add(out, "rows", request->role == SIZE ? "0" : ROWS) &&
           (!request->by_offset || fc_url_query_add(out, "start", offset));
}

/* Summary of one page of results. */
struct listing {
    struct fc_span packages; /* the text of their JSON array */
    /* The number of packages that match the request, and the number on this page. */
    uint64_t matches, count;
    char last_id[ID_BYTES];
    bool ascending; /* the ids rise from the request's `after_id`, and can be quoted in a filter */
};

static bool parse_listing(struct fc_span body, const struct request *request,
                          struct listing *listing)
{
    struct fc_json_skim skim;
    struct fc_span package;
    const struct fc_span result = fc_json_skim_member(body, "result");
    *listing = (struct listing){fc_json_skim_member(result, "results"), .ascending = true};
    memcpy(listing->last_id, request->after_id, ID_BYTES);
    if (!fc_json_skim_count(fc_json_skim_member(result, "count"), &listing->matches) ||
        !fc_json_skim_open(&skim, listing->packages) || skim.is_object) {
        return false;
    }
    for (; fc_json_skim_next(&skim, nullptr, &package); listing->count++) {
        char id[ID_BYTES];
        fc_json_skim_text(fc_json_skim_member(package, "id"), id, sizeof id);
        if (id[0]) {
            listing->ascending &= strcmp(id, listing->last_id) > 0 && !strpbrk(id, "\"\\");
            memcpy(listing->last_id, id, ID_BYTES);
        }
    }
    return true;
}

/* Accepts a result of package_search, or of CKAN's other list of packages. DKAN imitates that other
 * list but has no package_search, so it is left to the DCAT harvester. */
static bool recognises(const struct fc_source_page *page)
{
    const struct fc_span result = fc_json_skim_member(page->body, "result");
    if (fc_ckan_site(page->url).len == 0)
        return false;
    if (strstr(page->url, "/action/current_package_list_with_resources"))
        return result.len > 0 && !fc_ckan_is_dkan(page->body);
    return strstr(page->url, "/action/package_search") &&
           fc_json_skim_member(result, "count").len > 0;
}

/* Detects a server that ignores the filter. Returns true if the operator's whole filter is
 * organization:"NAME", and the package belongs to another organisation. */
static bool is_of_other_organisation(struct fc_json_map *map, const struct request *request,
                                     const struct fc_json_view *package)
{
    const char *name = fc_json_map_text(map, package, "organization.name");
    if (!name || !fc_span_begins(fc_span_str(request->filter), fc_span_str("organization:\"")))
        return false;
    const char *quoted = strchr(request->filter, '"');
    bool is_only_clause = strchr(quoted + 1, '"') == request->filter + strlen(request->filter) - 1;
    return is_only_clause && strcmp(quoted, fc_json_map_sprintf(map, "\"%s\"", name)) != 0;
}

static enum fc_err add_packages(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                                const struct request *request, struct fc_span packages,
                                struct fc_error *error)
{
    struct fc_json_map map = {.catalogue = catalogue};
    struct fc_json_sequence sequence = {catalogue->inventory.records.count};
    struct fc_json_skim skim;
    struct fc_span text;
    catalogue->odds.file = "package"; /* the name in diagnostics; a page's URL would not help */
    (void)fc_json_skim_open(&skim, packages);
    while (map.err == FC_OK && fc_json_skim_next(&skim, nullptr, &text)) {
        const struct fc_json_view *package = fc_json_sequence_load(&sequence, &map, text);
        const char *modified = fc_json_map_text(&map, package, "metadata_modified");
        uint64_t modified_ms;
        if (package && is_of_other_organisation(&map, request, package)) {
            map.err =
                fc_error_set(error, FC_E_FORMAT,
                             "the portal ignores the filter %.100s and lists other organisations' "
                             "datasets: specify its front page if you want all of them",
                             request->filter);
        } else if (package && page->link_sink) {
            /* The crawl only needs the ids, to tell whether the page is new; conversion comes
             * later. */
            const char *id = fc_json_map_text(&map, package, "id|name");
            if (id)
                fc_inventory_record(&catalogue->inventory, id, nullptr);
        } else if (package) {
            fc_ckan_package_add(&map, fc_ckan_site(page->url), package);
        }
        if (modified && fc_time_read(modified, &modified_ms))
            fc_inventory_report_time(&catalogue->inventory, modified_ms);
    }
    return fc_json_map_finish(&map);
}

/* Turns `request`, whose response was `listing`, into the request that follows it. Returns false if
 * the harvest needs no further request.
 *
 * The end of the list is found in the same way for both kinds of paging. When paging by id,
 * `offset` stays 0, and `matches` shrinks because it counts only the packages after `after_id`.
 * When paging by offset, `matches` stays the same and `offset` grows. */
static bool advance_request(struct request *request, const struct listing *listing)
{
    /* If the ids do not rise from the requested one, the server has ignored our filter or order. */
    bool filter_ignored = request->after_id[0] && !listing->ascending;
    /* At its end, a list of changes is followed by a request for the size. */
    if (!filter_ignored &&
        (listing->count == 0 || request->offset + listing->count >= listing->matches)) {
        bool was_changes = request->since[0] != 0;
        request->role = SIZE;
        request->by_offset = false;
        request->since[0] = request->after_id[0] = 0;
        return was_changes;
    }

    /* Continue after the last id if the server keeps the order. Otherwise page by offset, from the
     * start if this request had an id filter. */
    if (!request->by_offset && listing->ascending &&
        strcmp(listing->last_id, request->after_id) != 0) {
        memcpy(request->after_id, listing->last_id, ID_BYTES);
    } else {
        request->offset = request->after_id[0] ? 0 : request->offset + listing->count;
        request->by_offset = true;
        request->after_id[0] = 0;
    }
    return true;
}

/* Gives the crawl the URL of the request that follows this page, if there is one. */
static void report_next(const struct fc_source_page *page, struct request request,
                        const struct listing *listing)
{
    char url[FC_FETCH_URL_BYTES];
    if (request.role == START)
        request.role = LIST;
    else if (request.role == SIZE || !advance_request(&request, listing))
        return;
    if (build_request_url(page->url, &request, url))
        page->link_sink->add(page->link_sink->ctx, url);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    struct request request;
    struct listing listing = {.count = 0};
    parse_request_url(page->url, &request);
    bool valid = fc_json_skim_is_complete(page->body);
    if (valid && request.role == START)
        valid = recognises(page);
    else if (valid)
        valid = parse_listing(page->body, &request, &listing);
    if (!valid) {
        return fc_error_set(error, FC_E_FORMAT,
                            "it is not a complete result of CKAN's package_search");
    }
    if (request.role == LIST && listing.count == 0 && listing.matches > request.offset) {
        return fc_error_set(error, FC_E_FORMAT,
                            "the portal counts %" PRIu64 " datasets but lists none",
                            listing.matches - request.offset);
    }

    if (request.role == SIZE)
        fc_inventory_report_size(&catalogue->inventory, listing.matches);
    else if (request.role == LIST && !request.after_id[0]) /* later pages count only the rest */
        fc_inventory_report_total(&catalogue->inventory, listing.matches);

    const struct fc_span packages = request.role == LIST ? listing.packages : fc_span(nullptr, 0);
    enum fc_err err = add_packages(catalogue, page, &request, packages, error);
    if (err == FC_OK && page->link_sink)
        report_next(page, request, &listing);
    return err;
}

static bool changes_url(const char *url, uint64_t since_ms, char out[FC_FETCH_URL_BYTES])
{
    struct request request;
    parse_request_url(url, &request);
    request.role = LIST;
    fc_time_text((int64_t)(since_ms / 1000), request.since);
    return build_request_url(url, &request, out);
}

/* Turns the key SITE/dataset/ID into a package_show request for that id. */
static bool record_url(const char *url, const char *key, char out[FC_FETCH_URL_BYTES])
{
    static const char dataset[] = "/dataset/";
    const struct fc_span site = fc_ckan_site(url);
    return site.len > 0 && fc_span_begins(fc_span_str(key), site) &&
           fc_span_begins(fc_span_str(key + site.len), fc_span_str(dataset)) &&
           snprintf(out, FC_FETCH_URL_BYTES, "%.*s/api/3/action/package_show?id=%s", (int)site.len,
                    url, key + site.len + strlen(dataset)) < FC_FETCH_URL_BYTES;
}

/* Whether a package_show response holds a package that a harvest would list. CKAN also answers for
 * deleted and private packages, and for types that are not harvested. A package in DKAN's form
 * always counts. */
static bool is_live(const struct fc_source_page *page)
{
    char state[16], type[16];
    const struct fc_span package = fc_json_skim_member(page->body, "result");
    fc_json_skim_text(fc_json_skim_member(package, "state"), state, sizeof state);
    fc_json_skim_text(fc_json_skim_member(package, "type"), type, sizeof type);
    return fc_ckan_is_dkan(page->body) ||
           (strcmp(state, "active") == 0 && strcmp(type, "harvest") != 0 &&
            strcmp(type, "showcase") != 0 &&
            !fc_span_begins(fc_json_skim_member(package, "private"), fc_span_str("true")));
}

/* Whether the source's URL selects only some packages: it has a filter query, or any parameter that
 * is not about paging or presentation. */
static bool is_filtered(const char *url)
{
    static const char *const neutral[] = {"fq",    "sort",   "rows", "start", "fl",
                                          "limit", "offset", "page", nullptr};
    char rest[FC_FETCH_URL_BYTES];
    struct request request;
    parse_request_url(url, &request);
    fc_url_query_without(url, neutral, rest);
    return request.filter[0] || strchr(rest + strcspn(rest, "?"), '=');
}

static const char *const conventional_paths[] = {"api/3/action/package_search?rows=0", nullptr};

const struct fc_harvester fc_ckan_harvester = {.name = "ckan",
                                               .discovery_urls = conventional_paths,
                                               .recognises = recognises,
                                               .read = read_page,
                                               .changes_url = changes_url,
                                               .record_url = record_url,
                                               .is_live = is_live,
                                               .is_filtered = is_filtered};
