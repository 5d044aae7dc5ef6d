#include "node/formats/lists/listed_offers.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/formats/lists/response.h"
#include "store/model/description/document.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/hash_map.h"
#include "store/util/list.h"

enum { DEPTH_MAX = 24, COPIES_MAX = 256 }; /* of nested values, and of copied links, in one item */

typedef const struct fc_json_value *json;

/* -- finding the items ------------------------------------------------------------------------- */

/* JSON-LD writes a single value without an array. */
static size_t count_of(json value)
{
    return fc_json_kind(value) == FC_JSON_ARRAY ? fc_json_count(value) : value != nullptr;
}

static json item_of(json value, size_t index)
{
    return fc_json_kind(value) == FC_JSON_ARRAY ? fc_json_at(value, index) : value;
}

static const char *local_name(const char *name)
{
    const char *slash = strrchr(name, '/'), *colon = strrchr(slash ? slash : name, ':');
    slash = colon ? colon : slash;
    return slash ? slash + 1 : name;
}

static json member(json object, const char *name)
{
    void *cursor = nullptr;
    json value;
    const char *each;
    while ((each = fc_json_next(object, &cursor, &value)))
        if (strcmp(local_name(each) + (each[0] == '@'), name) == 0)
            return value;
    return nullptr;
}

static bool has_type(json object, const char *type)
{
    json types = member(object, "type");
    for (size_t i = 0; i < count_of(types); i++) {
        const char *text = fc_json_as_text(item_of(types, i));
        if (text && strcmp(local_name(text), type) == 0)
            return true;
    }
    return false;
}

static json nodes_of(json response)
{
    return member(response, "graph") ? member(response, "graph") : response;
}

static json catalogue_in(json node)
{
    return has_type(node, "OfferCatalog") ? node : member(node, "hasOfferCatalog");
}

bool fc_listed_offers_is_page(const struct fc_json_value *response)
{
    json first = fc_json_at(response, 0);
    const char *href = fc_json_get_text(first, "href");
    return first && !fc_json_get(first, "productOffering") && !fc_json_get(first, "priceType") &&
           (fc_json_get(first, "productOfferingPrice") ||
            fc_json_get(first, "productSpecification") || fc_json_get(first, "isSellable") ||
            has_type(first, "ProductOffering") ||
            (href &&
             (strcasestr(href, "/productOffering/") || strstr(href, ":product-offering:"))));
}

/* A catalogue of datasets is left to the reader of DCAT. */
bool fc_listed_offers_detect(struct fc_span bytes)
{
    struct fc_buf text = {};
    struct fc_json_value *response = nullptr;
    bool is_list = false;
    if (fc_response_normalise(bytes, false, &text, &(struct fc_error){}) == FC_OK &&
        fc_json_parse(fc_buf_span(&text), &response, nullptr) == FC_OK) {
        json nodes = nodes_of(response);
        for (size_t i = 0; i < count_of(nodes) && !is_list; i++)
            is_list = catalogue_in(item_of(nodes, i)) != nullptr;
        is_list = (is_list && !fc_span_contains(fc_buf_span(&text), "Dataset\"")) ||
                  fc_listed_offers_is_page(response);
    }
    fc_json_free(response);
    fc_buf_finish(&text);
    return is_list;
}

/* -- links ------------------------------------------------------------------------------------- */

/* Returns the collection of TMF620 that a value refers to, or NULL if it is complete already. */
static const char *collection_of(const char *name, json value)
{
    if (!name || fc_json_kind(value) != FC_JSON_OBJECT)
        return nullptr;
    if (strcmp(name, "productSpecification") == 0)
        return fc_json_get(value, "productSpecCharacteristic") ? nullptr : name;
    const bool is_price =
        strcmp(name, "productOfferingPrice") == 0 || strcmp(name, "bundledPopRelationship") == 0;
    if (!is_price)
        return nullptr;
    const bool is_complete = fc_json_get(value, "price") || fc_json_get(value, "priceType") ||
                             fc_json_get(value, "bundledPopRelationship");
    return is_complete ? nullptr : "productOfferingPrice";
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by DEPTH_MAX */
static void visit_links(const char *name, json value, unsigned depth,
                        const struct fc_offer_locator *locator)
{
    char url[FC_URL_BYTES];
    void *cursor = nullptr;
    json inner;
    const char *each;
    if (collection_of(name, value)) {
        (void)locator->locate(locator->ctx, collection_of(name, value), value, url);
        return;
    }
    for (size_t i = 0; depth < DEPTH_MAX && i < fc_json_count(value); i++)
        visit_links(name, fc_json_at(value, i), depth + 1, locator);
    while (depth < DEPTH_MAX && (each = fc_json_next(value, &cursor, &inner)))
        visit_links(each, inner, depth + 1, locator);
}

void fc_listed_offers_visit_links(const struct fc_json_value *response,
                                  const struct fc_offer_locator *locator)
{
    visit_links(nullptr, response, 0, locator);
}

/* -- writing an item --------------------------------------------------------------------------- */

struct item {
    char *key;
    struct fc_buf document;
    uint64_t record;
    bool is_repeated;
};

struct reader {
    struct fc_price_list *list;
    const struct fc_offer_locator *locator;
    struct fc_hash_map nodes; /* responses by URL, and the nodes of a graph by id */
    struct fc_hash_map keys;  /* the index of the first item with each */
    struct item *items;
    size_t item_count;
    json context, provider; /* of the catalogue; may be NULL */
    const char *base;       /* for the keys of items without an id */
    /* Of the item that is being written. */
    unsigned copies;
    const char *problem;
};

static struct fc_span name_key(const char *name, struct fc_hash *hash)
{
    *hash = fc_hash("fedcat.node.1", fc_span_str(name));
    return fc_span(hash->b, sizeof hash->b);
}

static json find_node(const struct reader *reader, const char *name)
{
    struct fc_hash hash;
    const json *found =
        name ? (const json *)fc_hash_map_get(&reader->nodes, name_key(name, &hash)) : nullptr;
    return found ? *found : nullptr;
}

static enum fc_err add_node(struct reader *reader, const char *name, json node)
{
    struct fc_hash hash;
    if (!name || find_node(reader, name))
        return FC_OK;
    return fc_hash_map_add(&reader->nodes, name_key(name, &hash), (const void *)&node, sizeof node);
}

static json node_or_self(const struct reader *reader, json value)
{
    json node = find_node(reader, fc_json_as_text(member(value, "id")));
    return node && !member(value, "name") && !member(value, "itemListElement") ? node : value;
}

/* Returns what a reference stands for, or the value itself. An offer must not lose its price. */
static json resolve(struct reader *reader, const char *name, json value)
{
    const char *collection = collection_of(name, value);
    char url[FC_URL_BYTES];
    json target = collection ? value : node_or_self(reader, value);
    if (collection && reader->locator &&
        reader->locator->locate(reader->locator->ctx, collection, value, url)) {
        target = find_node(reader, url);
        if (!target && strcmp(collection, "productOfferingPrice") == 0)
            reader->problem = "one of its prices could not be downloaded";
    }
    if (target && target != value && ++reader->copies > COPIES_MAX)
        reader->problem = "it refers to too many other things, or to itself";
    return target && !reader->problem ? target : value;
}

/* A provider may list the catalogue in turn, which must not come into each offer. */
static bool is_left_out(const char *name)
{
    return strcmp(local_name(name), "hasOfferCatalog") == 0 ||
           strcmp(local_name(name), "makesOffer") == 0;
}

static void put_value(struct reader *reader, const char *name, json value, unsigned depth,
                      struct fc_buf *out);

/* NOLINTNEXTLINE(misc-no-recursion): bounded by DEPTH_MAX */
static void put_member(struct reader *reader, const char *name, json value, unsigned depth,
                       struct fc_buf *out)
{
    fc_buf_text(out, out->len > 0 && out->data[out->len - 1] == '{' ? "" : ",");
    fc_json_put_span(out, fc_span_str(name));
    fc_buf_text(out, ":");
    put_value(reader, name, value, depth + 1, out);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by DEPTH_MAX */
static void put_members(struct reader *reader, json object, unsigned depth, struct fc_buf *out)
{
    void *cursor = nullptr;
    json value;
    const char *name;
    while ((name = fc_json_next(object, &cursor, &value)))
        if (!is_left_out(name))
            put_member(reader, name, value, depth, out);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by DEPTH_MAX */
static void put_value(struct reader *reader, const char *name, json value, unsigned depth,
                      struct fc_buf *out)
{
    if (depth < DEPTH_MAX && fc_json_kind(value) == FC_JSON_ARRAY) {
        fc_buf_text(out, "[");
        for (size_t i = 0; i < fc_json_count(value); i++) {
            fc_buf_text(out, i > 0 ? "," : "");
            put_value(reader, name, fc_json_at(value, i), depth + 1, out);
        }
        fc_buf_text(out, "]");
    } else if (depth < DEPTH_MAX && fc_json_kind(value) == FC_JSON_OBJECT) {
        fc_buf_text(out, "{");
        put_members(reader, resolve(reader, name, value), depth, out);
        fc_buf_text(out, "}");
    } else {
        out->failed |= fc_json_dump(value, out) != FC_OK;
    }
}

static const char *label_of(json item)
{
    static const char *const names[] = {"id", "sku", "identifier", "name"};
    const json nodes[] = {item, member(item, "itemOffered")};
    for (size_t i = 0; i < 2; i++)
        for (size_t k = 0; k < sizeof names / sizeof names[0]; k++)
            if (fc_json_as_text(member(nodes[i], names[k])))
                return fc_json_as_text(member(nodes[i], names[k]));
    return nullptr;
}

static void put_made_id(const struct reader *reader, const char *label, struct fc_buf *out)
{
    struct fc_buf id = {};
    const size_t len = strcspn(reader->base, "#");
    fc_buf_format(&id, "%.*s%s", (int)len, reader->base,
                  strchr("/:", reader->base[len - 1]) ? "" : "#");
    fc_percent_encode(fc_span_str(label), &id);
    fc_buf_text(out, ",\"@id\":");
    fc_json_put_span(out, fc_buf_span(&id));
    fc_buf_finish(&id);
}

/* Writes the item without its closing brace. */
static void begin_document(struct reader *reader, json item, bool is_json_ld, struct fc_buf *out)
{
    char key[FC_LIST_KEY_BYTES];
    fc_buf_text(out, "{");
    if (reader->context && !fc_json_get(item, "@context"))
        put_member(reader, "@context", reader->context, DEPTH_MAX, out);
    put_members(reader, item, 0, out);
    if (is_json_ld && !member(item, "id") && label_of(item))
        put_made_id(reader, label_of(item), out);
    if (reader->list->settings.url)
        fc_buf_format(out, ",\"" FC_PROV "wasDerivedFrom\":{\"@id\":\"%s\"}",
                      fc_list_key(reader->list->settings.url, key));
}

/* Without a provider, a copy would look like its publisher's own offer. */
static void put_provider(struct reader *reader, const char *key, struct fc_buf *out)
{
    const char *url = reader->list->settings.url;
    const struct fc_span host = fc_url_host(fc_span_str(url ? url : key));
    if (reader->provider) {
        put_member(reader, "http://schema.org/provider", reader->provider, 0, out);
    } else if (host.len > 0 && !fc_span_contains(host, "\"") && !fc_span_contains(host, "\\")) {
        fc_buf_format(out,
                      ",\"http://schema.org/provider\":{\"@id\":\"https://%.*s/\","
                      "\"http://schema.org/name\":\"%.*s\"}",
                      (int)host.len, (const char *)host.data, (int)host.len,
                      (const char *)host.data);
    }
}

static void fail_item(struct reader *reader, uint64_t record, const char *label, const char *text)
{
    char place[160];
    (void)snprintf(place, sizeof place, "item %" PRIu64 " (%.100s)", record,
                   label ? label : "no name");
    fc_price_list_fail(reader->list, place, text);
}

static enum fc_err keep_item(struct reader *reader, struct item *item)
{
    struct fc_hash hash;
    const size_t *first = fc_hash_map_get(&reader->keys, name_key(item->key, &hash));
    if (first)
        reader->items[*first].is_repeated = item->is_repeated = true;
    if (item->document.failed || !fc_list_room_of(reader->items, reader->item_count) ||
        (!first && fc_hash_map_add(&reader->keys, name_key(item->key, &hash), &reader->item_count,
                                   sizeof reader->item_count) != FC_OK))
        return FC_E_NOMEM;
    reader->items[reader->item_count++] = *item;
    *item = (struct item){};
    return FC_OK;
}

static enum fc_err add_item(struct reader *reader, json value, bool is_json_ld)
{
    struct item item = {.record = ++reader->list->records};
    struct fc_document document = {};
    struct fc_error fault = {};
    reader->copies = 0;
    reader->problem =
        member(value, "type") || member(value, "name") ? nullptr : "it is not described";
    begin_document(reader, value, is_json_ld, &item.document);
    fc_buf_text(&item.document, "}");
    enum fc_err err = fc_buf_check(&item.document);
    if (err == FC_OK && !reader->problem)
        err = fc_document_read(fc_buf_span(&item.document), &document, &fault);
    if (err != FC_E_NOMEM && (err != FC_OK || reader->problem)) {
        fail_item(reader, item.record, label_of(value),
                  reader->problem ? reader->problem : fault.text);
        err = FC_OK;
    } else if (err == FC_OK) {
        item.document.len--;
        if (document.about.providers.count == 0)
            put_provider(reader, document.key, &item.document);
        fc_buf_text(&item.document, "}\n");
        item.key = strdup(document.key);
        err = item.key ? keep_item(reader, &item) : FC_E_NOMEM;
    }
    fc_document_finish(&document);
    fc_buf_finish(&item.document);
    free(item.key);
    return err;
}

/* -- the whole list ---------------------------------------------------------------------------- */

/* NOLINTNEXTLINE(misc-no-recursion): bounded by DEPTH_MAX and COPIES_MAX */
static enum fc_err add_catalogue(struct reader *reader, json catalogue, unsigned depth,
                                 unsigned *nested)
{
    json items = member(catalogue, "itemListElement");
    enum fc_err err = FC_OK;
    uint64_t announced;
    if (fc_json_get_uint(catalogue, "numberOfItems", &announced) == FC_OK)
        reader->list->lacks_pages |= announced > count_of(items);
    for (size_t i = 0; i < count_of(items) && err == FC_OK; i++) {
        json item = node_or_self(reader, item_of(items, i));
        if (member(item, "item"))
            item = node_or_self(reader, member(item, "item"));
        if (!member(item, "itemListElement"))
            err = add_item(reader, item, true);
        else if (depth < DEPTH_MAX && ++*nested <= COPIES_MAX * COPIES_MAX)
            err = add_catalogue(reader, item, depth + 1, nested);
        else
            fail_item(reader, ++reader->list->records, label_of(item), "it is nested too deeply");
    }
    return err;
}

static json provider_of(json node, json catalogue)
{
    static const char *const names[] = {"provider", "seller", "offeredBy", "publisher"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        json provider = member(catalogue, names[i]);
        if (!provider)
            provider = member(node, names[i]);
        if (provider)
            return provider;
    }
    const bool is_company = has_type(node, "Organization") || has_type(node, "Corporation") ||
                            has_type(node, "LocalBusiness");
    return is_company ? node : nullptr;
}

/* The first node with a catalogue counts, since later ones of a graph are its sections. */
static enum fc_err add_graph(struct reader *reader, json response)
{
    const struct fc_list_settings *settings = &reader->list->settings;
    json nodes = nodes_of(response), owner = nullptr;
    unsigned nested = 0;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count_of(nodes) && err == FC_OK; i++) {
        json node = item_of(nodes, i);
        if (catalogue_in(node) &&
            (!owner || (catalogue_in(owner) == owner && catalogue_in(node) != node)))
            owner = node;
        if (nodes != response)
            err = add_node(reader, fc_json_as_text(member(node, "id")), node);
    }
    reader->context =
        fc_json_get(fc_json_kind(response) == FC_JSON_OBJECT ? response : owner, "@context");
    for (size_t i = 0; i < count_of(catalogue_in(owner)) && err == FC_OK; i++) {
        json catalogue = node_or_self(reader, item_of(catalogue_in(owner), i));
        const char *id = fc_json_as_text(member(catalogue, "id"));
        const char *url = settings->url ? settings->url : FC_LIST_KEY_PREFIX "offers:";
        reader->provider = provider_of(owner, catalogue);
        reader->base = id && fc_iri_ok(id) ? id : url;
        reader->base = settings->base ? settings->base : reader->base;
        err = add_catalogue(reader, catalogue, 0, &nested);
    }
    return err;
}

static enum fc_err add_response(struct reader *reader, json response)
{
    enum fc_err err = FC_OK;
    reader->context = reader->provider = nullptr;
    if (fc_json_kind(response) == FC_JSON_OBJECT || catalogue_in(fc_json_at(response, 0)) ||
        member(fc_json_at(response, 0), "context"))
        return add_graph(reader, response);
    for (size_t i = 0; i < fc_json_count(response) && err == FC_OK; i++)
        err = add_item(reader, fc_json_at(response, i), false);
    return err;
}

static enum fc_err deliver(struct reader *reader, const struct fc_list_sink *sink,
                           struct fc_error *error)
{
    const struct fc_price_list *list = reader->list;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < reader->item_count && err == FC_OK; i++) {
        const struct item *item = &reader->items[i];
        if (item->is_repeated)
            fail_item(reader, item->record, item->key,
                      "another item has the same id: give each its own");
        else
            err = sink->each(sink->ctx, item->key, fc_buf_span(&item->document));
    }
    if (err != FC_OK || list->records > list->failed)
        return err;
    if (list->failures.count > 0)
        return fc_error_set(error, FC_E_FORMAT, "no item gave an offer. %.110s: %s",
                            list->failures.items[0].place, list->failures.items[0].text);
    return fc_error_set(error, FC_E_FORMAT, "the list has no offers, so nothing is changed");
}

enum fc_err fc_listed_offers_read(struct fc_price_list *list,
                                  const struct fc_offer_locator *locator,
                                  const struct fc_list_sink *sink, struct fc_error *error)
{
    struct reader reader = {.list = list, .locator = locator};
    struct fc_json_value **responses =
        (struct fc_json_value **)calloc(list->response_count + 1, sizeof *responses);
    struct fc_span rest = fc_buf_span(&list->responses), text, previous = {};
    const char *url;
    size_t count = 0;
    enum fc_err err = responses ? FC_OK : FC_E_NOMEM;
    while (err == FC_OK && fc_price_list_next(&rest, &url, &text)) {
        if (text.data[0] == '[' && fc_span_eq(text, previous)) /* the server ignores the offset */
            continue;
        previous = text.data[0] == '[' ? text : previous;
        err = fc_json_parse(text, &responses[count++], error);
        if (err == FC_OK && url[0])
            err = add_node(&reader, url, responses[count - 1]);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = add_response(&reader, responses[i]);
    if (err == FC_OK)
        err = deliver(&reader, sink, error);
    list->lacks_pages |= list->announced > list->records;

    for (size_t i = 0; i < reader.item_count; i++) {
        free(reader.items[i].key);
        fc_buf_finish(&reader.items[i].document);
    }
    for (size_t i = 0; i < count; i++)
        fc_json_free(responses[i]);
    free((void *)responses);
    free(reader.items);
    fc_hash_map_finish(&reader.nodes);
    fc_hash_map_finish(&reader.keys);
    return err;
}
