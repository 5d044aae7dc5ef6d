/* Harvester for OGC API - Records. A landing page or a list of collections leads to the collections
 * of records, a collection to its items, and a page of items to the next.
 *
 * A harvest lists either all records, or only the changed ones, by a filter on "updated". Each list
 * is followed by a "counting" request for one record, of which only the announced total is used.
 *
 * After a list of changes, the counting request has no filter. It gives the size of the whole
 * collection, which reveals whether records were withdrawn.
 *
 * After a complete list, the counting request is a "probe" of whether the server supports filters,
 * which the standard makes optional. Its filter should match every record. Only if it does may
 * later harvests ask for changes. */
#include <stdio.h>

#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "node/formats/convert/ogc_record.h"
#include "node/ingest/harvesters/harvesters.h"
#include "store/util/date.h"
#include "store/util/url.h"

#define CATALOGUE "http://www.opengis.net/def/rel/ogc/1.0/ogc-catalog"
#define UPDATED   "updated >= '"
#define MATCH_ALL UPDATED "1000-01-01T00:00:00Z'"
#define COUNTING  "limit=1&offset=0&f=json" /* ends the URL of a page that is read for its total */
#define LIMIT     "200"                     /* a server may return fewer */

static bool is_text(struct fc_span value, const char *expected)
{
    char text[128];
    fc_json_skim_text(value, text, sizeof text);
    return strcmp(text, expected) == 0;
}

/* The target of the first link with this relation that is, or may be, JSON. */
static bool find_link(struct fc_span object, const char *rel, char out[FC_FETCH_URL_BYTES])
{
    struct fc_json_skim skim;
    struct fc_span link;
    (void)fc_json_skim_open(&skim, fc_json_skim_member(object, "links"));
    while (fc_json_skim_next(&skim, nullptr, &link)) {
        char type[128];
        fc_json_skim_text(fc_json_skim_member(link, "type"), type, sizeof type);
        fc_json_skim_text(fc_json_skim_member(link, "href"), out, FC_FETCH_URL_BYTES);
        if (out[0] && is_text(fc_json_skim_member(link, "rel"), rel) &&
            (!type[0] || (strstr(type, "json") && !strstr(type, "ld+json")))) {
            return true;
        }
    }
    return false;
}

static bool holds_records(struct fc_span collection)
{
    return is_text(fc_json_skim_member(collection, "itemType"), "record");
}

/* Whether the page is a collection of records, lists one, or links to a catalogue. */
static bool leads_to_records(struct fc_span body)
{
    char url[FC_FETCH_URL_BYTES];
    struct fc_json_skim skim;
    struct fc_span collection;
    (void)fc_json_skim_open(&skim, fc_json_skim_member(body, "collections"));
    while (fc_json_skim_next(&skim, nullptr, &collection))
        if (holds_records(collection))
            return true;
    return holds_records(body) || find_link(body, CATALOGUE, url);
}

/* The URL up to "/items"; empty if it is not that of a collection's items. */
static struct fc_span items_url_of(const char *url)
{
    struct fc_span path = fc_span(url, strcspn(url, "?#"));
    if (fc_span_ends(path, "/"))
        path.len--;
    if (fc_span_ends(path, ".json"))
        path.len -= strlen(".json");
    bool is_items = path.len > strlen("/items") && fc_span_ends(path, "/items");
    return is_items ? path : fc_span(nullptr, 0);
}

/* Records are GeoJSON features, so a page of items has a "features" member. The converter checks
 * that they are catalogue records, and not other features. */
static bool recognises(const struct fc_source_page *page)
{
    char url[FC_FETCH_URL_BYTES];
    if (fc_json_skim_member(page->body, "features").len == 0)
        return leads_to_records(page->body);
    return (items_url_of(page->url).len > 0 || find_link(page->body, "next", url)) &&
           fc_ogc_records_converter.is(page->body);
}

static bool is_counting(const char *url)
{
    const char *mark = strstr(url, COUNTING);
    return mark && !mark[strlen(COUNTING)];
}

/* Whether the URL has our filter on "updated", as a list of changes and the probe do. `filter`
 * receives the URL's filter in any case. */
static bool has_updated_filter(const char *url, char filter[FC_FETCH_URL_BYTES])
{
    return fc_url_query_get(url, "filter", filter) &&
           fc_span_begins(fc_span_str(filter), fc_span_str(UPDATED));
}

/* Reports the page's time and announced total to the inventory. The meaning of the total depends on
 * the request:
 *
 * - For the probe (counting, with our filter), it shows whether filters work.
 * - For a counting request without our filter, it is the size of the whole collection.
 * - For a page of a list, it is the length of that list.
 *
 * `complete_only` tells later harvests not to ask for changes. Each page of a complete list sets
 * this flag. The probe comes last, and clears the flag if it matched as many records as the list
 * had. */
static void read_totals(struct fc_inventory *inventory, const struct fc_source_page *page)
{
    char text[FC_FETCH_URL_BYTES];
    uint64_t total = 0, time_ms;
    bool counted = fc_json_skim_count(fc_json_skim_member(page->body, "numberMatched"), &total);
    bool filtered = has_updated_filter(page->url, text);
    if (is_counting(page->url) && filtered) {
        inventory->complete_only =
            !counted || !inventory->has_total || total != inventory->total_max;
    } else if (is_counting(page->url) && counted) {
        fc_inventory_report_size(inventory, total);
    } else if (counted) {
        fc_inventory_report_total(inventory, total);
    }
    if (!is_counting(page->url) && !filtered)
        inventory->complete_only = true;
    fc_json_skim_text(fc_json_skim_member(page->body, "timeStamp"), text, sizeof text);
    if (fc_time_read(text, &time_ms))
        fc_inventory_report_time(inventory, time_ms);
}

static enum fc_err read_page(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                             struct fc_error *error)
{
    struct fc_json_map map = {.catalogue = catalogue};
    struct fc_json_sequence sequence = {catalogue->inventory.records.count};
    struct fc_json_skim skim;
    struct fc_span text;
    bool items = fc_json_skim_open(&skim, fc_json_skim_member(page->body, "features"));
    if (!fc_json_skim_is_complete(page->body) ||
        (!items && (items_url_of(page->url).len > 0 || !leads_to_records(page->body)))) {
        return fc_error_set(error, FC_E_FORMAT,
                            "it is not a complete response of OGC API - Records");
    }
    catalogue->odds.file = "record"; /* the name in diagnostics; a page's URL would not help */
    if (items)
        read_totals(&catalogue->inventory, page);
    while (!is_counting(page->url) && map.err == FC_OK &&
           fc_json_skim_next(&skim, nullptr, &text)) {
        const struct fc_json_view *record = fc_json_sequence_load(&sequence, &map, text);
        if (record)
            fc_ogc_record_add(&map, items_url_of(page->url), record);
    }
    return fc_json_map_finish(&map);
}

/* Follows a link towards the items, and passes a filter for changes on. `items` says that it leads
 * to the items themselves. */
static void descend(const struct fc_source_page *page, const char *link, bool items,
                    const struct fc_source_link_sink *link_sink)
{
    static const char *const replaced[] = {"f", "limit", nullptr};
    char url[FC_FETCH_URL_BYTES], filter[FC_FETCH_URL_BYTES];
    fc_url_query_without(link, replaced, url);
    if (has_updated_filter(page->url, filter) && !fc_url_query_add(url, "filter", filter))
        return;
    if (items && !fc_url_query_add(url, "limit", LIMIT))
        return;
    if (fc_url_query_add(url, "f", "json"))
        link_sink->add(link_sink->ctx, url);
}

/* Follows the links of a page without records. A collection leads to its items. A list of
 * collections leads to the items of each, and to its own next page. A landing page leads to its
 * catalogue. */
static void descend_to_items(const struct fc_source_page *page,
                             const struct fc_source_link_sink *link_sink)
{
    char link[FC_FETCH_URL_BYTES];
    struct fc_json_skim skim;
    struct fc_span collection;
    if (holds_records(page->body) && find_link(page->body, "items", link)) {
        descend(page, link, true, link_sink);
    } else if (fc_json_skim_open(&skim, fc_json_skim_member(page->body, "collections"))) {
        while (fc_json_skim_next(&skim, nullptr, &collection))
            if (holds_records(collection) && find_link(collection, "items", link))
                descend(page, link, true, link_sink);
        if (find_link(page->body, "next", link))
            descend(page, link, false, link_sink);
    } else if (find_link(page->body, CATALOGUE, link)) {
        descend(page, link, false, link_sink);
    }
}

/* After the last page of changes, requests the size of the collection. After that of a complete
 * list, requests the probe, unless the operator's URL has its own filter. */
static void request_count(const char *last_url, const struct fc_source_link_sink *link_sink)
{
    static const char *const replaced[] = {"f", "limit", "offset", "startindex", "filter", nullptr};
    char url[FC_FETCH_URL_BYTES], filter[FC_FETCH_URL_BYTES];
    bool was_changes = has_updated_filter(last_url, filter);
    fc_url_query_without(last_url, replaced, url);
    if (!was_changes && (filter[0] || !fc_url_query_add(url, "filter", MATCH_ALL)))
        return;
    if (fc_url_query_add(url, "limit", "1") && fc_url_query_add(url, "offset", "0") &&
        fc_url_query_add(url, "f", "json")) {
        link_sink->add(link_sink->ctx, url);
    }
}

static void next_pages(const struct fc_catalogue *catalogue, const struct fc_source_page *page,
                       const struct fc_source_link_sink *link_sink)
{
    char link[FC_FETCH_URL_BYTES], format[FC_FETCH_URL_BYTES];
    struct fc_json_skim skim;
    struct fc_span first;
    (void)catalogue;
    if (is_counting(page->url))
        return;
    if (!fc_json_skim_open(&skim, fc_json_skim_member(page->body, "features"))) {
        descend_to_items(page, link_sink);
    } else if (fc_json_skim_next(&skim, nullptr, &first) && find_link(page->body, "next", link)) {
        /* The parameter "f" selects the format. If this page had it and the link lacks it, add it
         * again. Otherwise the server would go by our Accept header, which prefers JSON-LD. */
        if (!fc_url_query_get(page->url, "f", format) || fc_url_query_get(link, "f", format) ||
            fc_url_query_add(link, "f", "json")) {
            link_sink->add(link_sink->ctx, link);
        }
    } else if (page->next_link[0]) {
        link_sink->add(link_sink->ctx, page->next_link);
    } else if (fc_json_skim_member(page->body, "numberMatched").len > 0) {
        request_count(page->url, link_sink);
    }
}

/* A server without filters may refuse the probe. FC_SOURCE_PAGE_DOCUMENT lets that request fail
 * without making the harvest partial. */
static enum fc_source_page_impact missing_page_impact(const char *url)
{
    char filter[FC_FETCH_URL_BYTES];
    bool probe = is_counting(url) && has_updated_filter(url, filter);
    return probe ? FC_SOURCE_PAGE_DOCUMENT : FC_SOURCE_PAGE_PARTIAL;
}

static bool changes_url(const char *url, uint64_t since_ms, char out[FC_FETCH_URL_BYTES])
{
    static const char *const none[] = {nullptr};
    char since[FC_DATE_TEXT_BYTES], filter[FC_FETCH_URL_BYTES];
    if (fc_url_query_get(url, "filter", filter))
        return false;
    fc_time_text((int64_t)(since_ms / 1000), since);
    (void)snprintf(filter, sizeof filter, UPDATED "%s'", since);
    fc_url_query_without(url, none, out);
    return fc_url_query_add(out, "filter", filter);
}

static bool is_live(const struct fc_source_page *page)
{
    return is_text(fc_json_skim_member(page->body, "type"), "Feature") &&
           fc_json_skim_member(page->body, "id").len > 0;
}

/* Whether the source's URL has a parameter that may select only some of the records. */
static bool is_filtered(const char *url)
{
    static const char *const neutral[] = {"f", "limit", "lang", "sortby", nullptr};
    char rest[FC_FETCH_URL_BYTES];
    fc_url_query_without(url, neutral, rest);
    return strchr(rest + strcspn(rest, "?"), '=') != nullptr;
}

static const char *const conventional_paths[] = {"collections?f=json", nullptr};

const struct fc_harvester fc_ogc_records_harvester = {.name = "ogc-records",
                                                      .discovery_urls = conventional_paths,
                                                      .recognises = recognises,
                                                      .read = read_page,
                                                      .find_next_pages = next_pages,
                                                      .missing_page_impact = missing_page_impact,
                                                      .may_cap_total = true,
                                                      .changes_url = changes_url,
                                                      .is_live = is_live,
                                                      .is_filtered = is_filtered};
