/* The harvesters of price lists (node/formats/lists). Both only collect the responses, and convert
 * them together. Discovery recognises them with fc_list_detect. */
#include <inttypes.h>
#include <stdlib.h>

#include "node/formats/dcat_import/catalogue.h"
#include "node/formats/lists/listed_offers.h"
#include "node/formats/lists/mapped_list.h"
#include "node/formats/lists/response.h"
#include "node/ingest/crawl/newest.h"
#include "node/ingest/harvesters/harvesters.h"
#include "node/state/sources/list_settings.h"

static bool recognises_nothing(const struct fc_source_page *page)
{
    (void)page;
    return false;
}

static bool has_same_path(const char *a, const char *b)
{
    return fc_span_eq(fc_url_split(fc_span_str(a)).path, fc_url_split(fc_span_str(b)).path);
}

static enum fc_err keep_document(void *rdf, const char *key, struct fc_span document)
{
    return fc_newest_put(rdf, key, document);
}

static struct fc_list_sink sink_into(struct fc_catalogue *catalogue)
{
    catalogue->has_rows = true;
    return (struct fc_list_sink){catalogue->rdf, keep_document, catalogue->audience_stated,
                                 catalogue->is_reviewed ? &catalogue->findings : nullptr};
}

/* A record that has failed may be any of the source's entries, so none is deleted. */
static enum fc_err end_conversion(struct fc_catalogue *catalogue, enum fc_err err)
{
    fc_rdf_sort(catalogue->rdf);
    catalogue->unread_files += catalogue->list->failed;
    catalogue->pages.part = catalogue->list->lacks_pages;
    return err;
}

/* -- with a mapping ---------------------------------------------------------------------------- */

struct request_sink {
    const struct fc_source_page *page;
    struct fc_error *error;
};

/* The crawler moves a link with the page's own path to the page's host. */
static enum fc_err add_request(void *ctx, const char *address, bool may_leave_host)
{
    const struct request_sink *sink = ctx;
    const struct fc_source_page *page = sink->page;
    char url[FC_FETCH_URL_BYTES];
    if (!fc_fetch_resolve(page->final_url, address, url) ||
        !(may_leave_host || fc_fetch_is_same_server(page->final_url, url) ||
          has_same_path(page->final_url, url)))
        return fc_error_set(
            sink->error, FC_E_FORMAT,
            "the mapping requests \"%.*s\", but it may request only URLs on the "
            "list's own host",
            (int)strnlen(address, strcspn(address, "?") < 100 ? strcspn(address, "?") : 100),
            address);
    page->link_sink->add(page->link_sink->ctx, url);
    return FC_OK;
}

static enum fc_err read_mapped(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                               struct fc_error *error)
{
    struct fc_buf json = {};
    struct request_sink sink = {page, error};
    enum fc_err err = fc_response_normalise(page->body, true, &json, error);
    if (err == FC_OK && page->link_sink)
        err = fc_mapped_list_requests(&catalogue->list->settings, page->url, fc_buf_span(&json),
                                      add_request, &sink, error);
    else if (err == FC_OK)
        err = fc_price_list_add(catalogue->list, "", fc_buf_span(&json), error);
    fc_buf_finish(&json);
    return err;
}

static enum fc_err convert_mapped(struct fc_catalogue *catalogue, struct fc_error *error)
{
    const struct fc_list_sink sink = sink_into(catalogue);
    return end_conversion(catalogue, fc_mapped_list_read(catalogue->list, false, &sink, error));
}

const struct fc_harvester fc_mapped_harvester = {.name = FC_SOURCE_KIND_MAPPED,
                                                 .discovery_urls = (const char *const[]){nullptr},
                                                 .recognises = recognises_nothing,
                                                 .read = read_mapped,
                                                 .convert_list = convert_mapped,
                                                 .publishes_documents = true};

/* -- OfferCatalog and TMF620 ------------------------------------------------------------------- */

struct link_finder {
    struct fc_price_list *list;
    const struct fc_source_link_sink *link_sink; /* NULL after the crawl */
};

/* A reference has its URL as "href". If that is a URN, or missing, the URL is beside the list's. */
static bool locate(void *ctx, const char *collection, const struct fc_json_value *reference,
                   char url[FC_URL_BYTES])
{
    const struct link_finder *finder = ctx;
    const char *list_url = finder->list->settings.url;
    const char *href = fc_json_get_text(reference, "href"), *id = fc_json_get_text(reference, "id");
    const bool has_url = href && (fc_url_is_web(fc_span_str(href)) || href[0] == '/');
    const struct fc_span path = fc_url_split(fc_span_str(list_url)).path;
    struct fc_buf sibling = {};
    fc_buf_format(&sibling, "%s%s/", fc_span_ends(path, "/") ? "../" : "./", collection);
    fc_percent_encode(fc_span_str(id ? id : ""), &sibling);
    fc_buf_append(&sibling, "", 1);
    bool is_found = (has_url || id) && !sibling.failed &&
                    fc_fetch_resolve(list_url, has_url ? href : (const char *)sibling.data, url);
    fc_buf_finish(&sibling);
    if (is_found && !fc_fetch_is_same_server(list_url, url)) {
        fc_price_list_warn(finder->list, "prices and specifications on other hosts are not read");
        is_found = false;
    }
    if (is_found && finder->link_sink)
        finder->link_sink->add(finder->link_sink->ctx, url);
    return is_found;
}

static uint64_t number_in_query(const char *url, const char *name)
{
    char text[FC_URL_BYTES];
    (void)fc_url_query_get(url, name, text);
    return strtoull(text, nullptr, 10);
}

/* Without X-Total-Count, a page that looks full is taken to have a next one, until the server
 * repeats itself. */
static void link_next_page(struct fc_price_list *list, const struct fc_source_page *page,
                           uint64_t count)
{
    const struct fc_hash hash = fc_hash("fedcat.page.1", page->body);
    const uint64_t next = number_in_query(page->url, "offset") + count;
    const uint64_t skipped = number_in_query(list->settings.url, "offset");
    const bool looks_full = count % 10 == 0 || count == number_in_query(page->url, "limit");
    const bool repeats = fc_hash_eq(&hash, &list->last_page);
    char url[FC_URL_BYTES], offset[24];
    list->last_page = hash;
    if (page->total_count > skipped + list->announced)
        list->announced = page->total_count - skipped;
    (void)snprintf(offset, sizeof offset, "%" PRIu64, next);
    fc_url_query_without(page->url, (const char *const[]){"offset", nullptr}, url);
    if (count > 0 && !repeats && (page->total_count > 0 ? next < page->total_count : looks_full) &&
        fc_url_query_add(url, "offset", offset))
        page->link_sink->add(page->link_sink->ctx, url);
}

static enum fc_err examine_offers(struct fc_price_list *list, const struct fc_source_page *page,
                                  struct fc_span json, struct fc_error *error)
{
    struct link_finder finder = {list, page->link_sink};
    struct fc_json_value *value = nullptr;
    enum fc_err err = fc_json_parse(json, &value, error);
    const bool is_list_url = has_same_path(page->url, list->settings.url);
    const bool is_page = fc_listed_offers_is_page(value) || fc_span_eq(json, fc_span_str("[]"));
    if (err == FC_OK && is_list_url && is_page)
        link_next_page(list, page, fc_json_count(value));
    if (err == FC_OK && (is_list_url ? is_page : fc_json_get(value, "id") != nullptr))
        fc_listed_offers_visit_links(value, &(struct fc_offer_locator){&finder, locate});
    else if (err == FC_OK && !(is_list_url && fc_listed_offers_detect(json)))
        err = fc_error_set(error, FC_E_FORMAT, "it is no longer %s, so the API may have changed",
                           is_list_url ? "a list of offers" : "a price or a specification");
    fc_json_free(value);
    return err;
}

static enum fc_err read_offers(struct fc_catalogue *catalogue, const struct fc_source_page *page,
                               struct fc_error *error)
{
    struct fc_buf json = {};
    enum fc_err err = fc_response_normalise(page->body, false, &json, error);
    if (err == FC_OK && page->link_sink)
        err = examine_offers(catalogue->list, page, fc_buf_span(&json), error);
    else if (err == FC_OK)
        err = fc_price_list_add(catalogue->list, page->url, fc_buf_span(&json), error);
    fc_buf_finish(&json);
    return err;
}

static enum fc_err convert_offers(struct fc_catalogue *catalogue, struct fc_error *error)
{
    struct link_finder finder = {catalogue->list, nullptr};
    const struct fc_offer_locator locator = {&finder, locate};
    const struct fc_list_sink sink = sink_into(catalogue);
    return end_conversion(catalogue,
                          fc_listed_offers_read(catalogue->list, &locator, &sink, error));
}

const struct fc_harvester fc_offers_harvester = {.name = FC_SOURCE_KIND_OFFERS,
                                                 .discovery_urls = (const char *const[]){nullptr},
                                                 .recognises = recognises_nothing,
                                                 .read = read_offers,
                                                 .convert_list = convert_offers,
                                                 .publishes_documents = true};
