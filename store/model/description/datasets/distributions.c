/* Lists an entry's distributions, which are the ways to get its data: first its files
 * (dcat:distribution), the most useful leading, and then the services that give access to it.
 *
 * The entry's licences and formats include those of its distributions, so they are collected here
 * too, as are its endpoints, documentation and dataspace connector. */
#include <stdlib.h>

#include "store/core/record/part.h"
#include "store/model/description/describer.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* Whether the first word of `text` is `prefix`, alone or followed by a name for bytes in English,
 * French (octet) or Finnish ("t" for tavu). */
static bool is_byte_unit(const char *text, const char *prefix)
{
    static const char *const names[] = {"",  "b",     "bs",     "byte", "bytes",
                                        "o", "octet", "octets", "t",    nullptr};
    if (!fc_ascii_begins(fc_span_str(text), prefix))
        return false;
    text += strlen(prefix);
    size_t len = 0;
    while (fc_ascii_letter(text[len]) || (uint8_t)text[len] >= 0x80)
        len++;
    return fc_ascii_is_one_of(fc_span(text, len), names);
}

/* Reads a unit such as "MB", "KiB", "kilobytes", the French "Mo" or the Finnish "Mt". Returns 0 for
 * any other word. */
static double bytes_per_unit(const char *text)
{
    static const struct {
        const char *symbol, *name;
        double bytes;
    } prefixes[] = {
        {"k", "kilo", 1e3},     {"m", "mega", 1e6},     {"g", "giga", 1e9},
        {"t", "tera", 1e12},    {"p", "peta", 1e15},    {"m", "méga", 1e6},
        {"t", "téra", 1e12},    {"ki", "kibi", 0x1p10}, {"mi", "mebi", 0x1p20},
        {"gi", "gibi", 0x1p30}, {"ti", "tebi", 0x1p40}, {"pi", "pebi", 0x1p50},
    };
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++)
        if (is_byte_unit(text, prefixes[i].symbol) || is_byte_unit(text, prefixes[i].name))
            return prefixes[i].bytes;
    return fc_ascii_letter(*text) && is_byte_unit(text, "") ? 1 : 0;
}

/* Parses "1048576", "1.5 MB", "12,5 KiB" or "1.0E6" as bytes. Returns 0 if the text is not a
 * size. */
static uint64_t parse_size(const char *text)
{
    double size = 0;
    if (!text)
        return 0;
    for (; fc_ascii_digit(*text); text++)
        size = (size * 10) + (*text - '0');
    if (*text == '.' || *text == ',') {
        double place = 1;
        for (text++; fc_ascii_digit(*text); text++) {
            place /= 10;
            size += place * (*text - '0');
        }
    }
    if ((*text == 'e' || *text == 'E') && (fc_ascii_digit(text[1]) || text[1] == '+')) {
        char *end;
        /* The modulus only bounds the loop for absurd exponents. */
        for (unsigned long power = strtoul(text + 1, &end, 10) % 64; power > 0; power--)
            size *= 10;
        text = end;
    }

    text += strspn(text, " ");
    if (*text != '\0')
        size *= bytes_per_unit(text);
    /* Round to the nearest byte. Twice the size must fit into 64 bits. */
    return size < 9e18 ? (uint64_t)((2 * size) + 1) / 2 : 0;
}

/* Returns the URLs or other addresses that the node states under any of the properties. With
 * `web_only`, anything but a web URL is left out. */
static struct fc_desc_strings read_addresses(struct fc_describer *describer,
                                             const struct fc_desc_node *node,
                                             const enum fc_property *properties, bool web_only)
{
    struct fc_desc_list list = {};
    fc_desc_add_addresses(describer, &list, node, properties, web_only);
    return fc_desc_dedup_strings(describer, &list);
}

/* Reads one file, or with `service` one service. `node` is the RDF node that describes it, or NULL
 * if the document gives only its `iri`. */
static struct fc_desc_distribution read_distribution(struct fc_describer *describer,
                                                     const struct fc_desc_node *node,
                                                     const char *iri, bool service)
{
    struct fc_desc_distribution out = {
        .service = service, .iri = iri, .node = node ? node->source : nullptr};
    out.titles = fc_desc_names(describer, node);
    out.descriptions = fc_desc_descriptions(describer, node);
    out.download_urls = read_addresses(describer, node, FC_PROPS(FC_PROP_DOWNLOAD_URL), false);
    out.access_urls =
        read_addresses(describer, node, FC_PROPS(FC_PROP_ENDPOINT, FC_PROP_ACCESS_URL), false);
    if (out.access_urls.count == 0)
        out.access_urls = read_addresses(describer, node, FC_PROPS(FC_PROP_URL), false);
    out.documentation = read_addresses(
        describer, node, FC_PROPS(FC_PROP_DOCUMENTATION, FC_PROP_API_DESCRIPTION, FC_PROP_PAGE),
        true);
    out.formats = fc_desc_formats(describer, node);
    if (out.formats.count == 0) { /* a service names its protocol, such as WMS, as a standard */
        struct fc_desc_list protocols = {};
        fc_desc_add_coded(describer, &protocols,
                          fc_desc_objects_of(describer, node, FC_PROP_STANDARD), FC_CODES_FORMAT);
        out.formats = fc_desc_dedup_values(describer, &protocols);
    }
    out.licenses = fc_desc_licenses(describer, node);
    out.policies = fc_desc_read_policies(describer, node);
    out.conditions = fc_desc_conditions(describer, out.policies);
    out.lifecycle = fc_desc_lifecycle(describer, node);
    out.bytes = parse_size(fc_desc_first_scalar(describer, node, FC_PROP_SIZE));
    out.modified = fc_desc_read_date(describer, node, FC_PROP_MODIFIED, true);
    return out;
}

/* Appends a distribution for each object that is a described node or at least an IRI. Skips the
 * entry's own node, and nodes that are listed already. `service` says whether they are services or
 * files. */
static void add_distributions(struct fc_describer *describer, struct fc_desc_list *list,
                              struct fc_desc_objects objects, bool service)
{
    for (uint32_t i = 0; i < objects.count; i++) {
        /* `node` is NULL if the document states nothing about the distribution. `target` is its RDF
         * node even then, unless it is written as a string. That is where `is_listed` is kept. */
        struct fc_desc_node *node = fc_desc_node_of(describer, &objects.items[i]);
        struct fc_desc_node *target = node ? node : objects.items[i].node;
        const char *iri = fc_desc_iri(describer, &objects.items[i]);
        /* A text that is not an IRI counts as unused, which leaves it to the full-text search. */
        objects.items[i].is_used = iri != nullptr;
        const bool is_usable = node ? node != describer->subject : iri != nullptr;
        if (!is_usable || (target && target->is_listed))
            continue;
        if (target)
            target->is_listed = true;
        struct fc_desc_distribution distribution = read_distribution(describer, node, iri, service);
        fc_desc_append(describer, list, &distribution, sizeof distribution);
    }
}

/* How directly a distribution leads to the data; the most direct is listed first. */
enum { RANK_DOWNLOAD, RANK_LINK, RANK_DATA_SERVICE, RANK_VIEWER, RANK_DOCUMENT, RANK_NO_ADDRESS };

static uint32_t rank_of(struct fc_describer *describer, const struct fc_desc_distribution *file)
{
    /* The three strings list the format codes of RANK_DATA_SERVICE, RANK_VIEWER and RANK_DOCUMENT,
     * in that order. Images, sound and video count as documents. Each code has a space on both
     * sides, so that strstr matches only whole codes. */
    static const char *const formats[] = {
        " WFS_SRVC WCS_SRVC ATOM REST API SPARQLQ ODATA ",
        " WMS_SRVC WMTS_SRVC MAP_SRVC MAP_PRVW HTML XHTML ",
        " PDF DOC DOCX ODT RTF PPT PPTX ODP EPUB JPEG PNG GIF SVG MP3 MPEG4 WMV AVI MOV WEBM "};
    const char *url = fc_desc_distribution_url(file), *dot = url ? strrchr(url, '.') : nullptr;
    const struct fc_code *code = file->formats.count > 0 ? file->formats.items[0].code : nullptr;
    if (!url)
        return RANK_NO_ADDRESS;
    if (strstr(url, "/documentation/"))
        return RANK_DOCUMENT;

    /* Without a known format, go by the extension in the URL. */
    if (!code && dot && !strchr(dot, '/'))
        code = fc_desc_cache_code(describer->cache, FC_CODES_FORMAT, fc_span_str(dot + 1));
    const char *word = code ? fc_desc_printf(describer, " %s ", code->code) : nullptr;
    for (uint32_t i = 0; word && i < sizeof formats / sizeof formats[0]; i++)
        if (strstr(formats[i], word))
            return RANK_DATA_SERVICE + i;
    return file->download_urls.count > 0 ? RANK_DOWNLOAD : RANK_LINK;
}

struct sort_key {
    uint32_t rank, index;
    const char *title, *url;
};

static int compare_sort_keys(const void *a, const void *b)
{
    const struct sort_key *left = a, *right = b;
    int order = (int)left->rank - (int)right->rank;
    if (!order)
        order = fc_desc_compare(left->title, right->title);
    if (!order)
        order = fc_desc_compare(left->url, right->url);
    return order ? order : (left->index > right->index) - (left->index < right->index);
}

/* Sorts distributions in one of two ways. With `by_rank`, the most direct ones come first
 * (rank_of), and equal ones keep their order. Otherwise they are sorted by title and address, and
 * those without an address come last. That gives a reproducible order to distributions that have no
 * id. */
static void sort_distributions(struct fc_describer *describer, struct fc_desc_distribution *items,
                               uint32_t count, bool by_rank)
{
    struct sort_key *order = count > 1 ? fc_desc_alloc(describer, count * sizeof *order) : nullptr;
    struct fc_desc_distribution *sorted =
        order ? fc_desc_alloc(describer, count * sizeof *sorted) : nullptr;
    if (!sorted)
        return;
    for (uint32_t i = 0; i < count; i++) {
        const char *url = fc_desc_distribution_url(&items[i]);
        const char *title = items[i].titles.count > 0 ? items[i].titles.items[0].text : nullptr;
        if (by_rank)
            order[i] = (struct sort_key){.rank = rank_of(describer, &items[i]), .index = i};
        else
            order[i] =
                (struct sort_key){.rank = url ? 0 : 1, .index = i, .title = title, .url = url};
    }
    qsort(order, count, sizeof *order, compare_sort_keys);
    for (uint32_t i = 0; i < count; i++)
        sorted[i] = items[order[i].index];
    memcpy(items, sorted, count * sizeof *sorted);
}

/* Returns the node that has the distributions, which is normally the main subject. A very large
 * dataset is split over several entries, its parts (store/core/record/part.h). In a part, the
 * distributions belong to the node whose id is the key of the whole dataset. */
static const struct fc_desc_node *dataset_of(struct fc_describer *describer)
{
    const char *key = describer->statements->key;
    struct fc_span dataset_key = key ? fc_part_whole(fc_span_str(key)) : (struct fc_span){};
    const char *id = dataset_key.len > 0
                         ? fc_desc_copy(describer, (const char *)dataset_key.data, dataset_key.len)
                         : nullptr;
    const struct fc_stmt_node *node = id ? fc_statements_find(describer->statements, id) : nullptr;
    return node ? &describer->nodes[node->number] : describer->subject;
}

/* Adds the services that link to the dataset (dcat:servesDataset), rather than being linked from
 * it. */
static void add_services_serving(struct fc_describer *describer, struct fc_desc_list *list,
                                 const struct fc_desc_node *dataset)
{
    struct fc_desc_list services = {};
    for (uint32_t i = 0; i < describer->statements->node_count; i++) {
        struct fc_desc_objects served =
            fc_desc_objects_of(describer, &describer->nodes[i], FC_PROP_SERVES);
        for (uint32_t k = 0; k < served.count; k++) {
            struct fc_desc_object service = {.node = &describer->nodes[i]};
            if (served.items[k].node == dataset)
                add_distributions(describer, &services, (struct fc_desc_objects){&service, 1},
                                  true);
        }
    }
    sort_distributions(describer, services.items, services.count, false);
    for (uint32_t i = 0; i < services.count; i++) {
        fc_desc_append(describer, list, (struct fc_desc_distribution *)services.items + i,
                       sizeof(struct fc_desc_distribution));
    }
}

static void add_values(struct fc_describer *describer, struct fc_desc_list *list,
                       struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++)
        fc_desc_append(describer, list, &values.items[i], sizeof values.items[i]);
}

/* Whether the service has the same URL and title as the file, and no details of its own. */
static bool service_repeats_file(const struct fc_desc_distribution *service,
                                 const struct fc_desc_distribution *file)
{
    const char *url = fc_desc_distribution_url(service);
    const bool has_details = service->documentation.count > 0 || service->licenses.count > 0 ||
                             service->conditions.count > 0 || service->descriptions.count > 0;
    if (!url || service->access_urls.count != 1 || has_details)
        return false;
    if (service->titles.count == 0 || file->titles.count == 0)
        return false;
    return fc_desc_compare(url, fc_desc_distribution_url(file)) == 0 &&
           strcmp(service->titles.items[0].text, file->titles.items[0].text) == 0;
}

/* Adds the services of the file at index `file_index`. GeoNetwork wraps each service in a
 * distribution with the same title and URL; such a pair becomes one item. */
static void add_services_of(struct fc_describer *describer, struct fc_desc_list *list,
                            uint32_t file_index)
{
    const struct fc_stmt_node *node = ((struct fc_desc_distribution *)list->items)[file_index].node;
    uint32_t first_service = list->count;
    if (node)
        add_distributions(
            describer, list,
            fc_desc_objects_of(describer, &describer->nodes[node->number], FC_PROP_SERVICE), true);
    struct fc_desc_distribution *items = list->items;
    if (list->count == first_service + 1 &&
        service_repeats_file(&items[first_service], &items[file_index])) {
        struct fc_desc_list formats = {};
        add_values(describer, &formats, items[file_index].formats);
        add_values(describer, &formats, items[first_service].formats);
        items[file_index].formats = fc_desc_dedup_values(describer, &formats);
        list->count = first_service;
    }
}

static void warn_of_relative_urls(struct fc_describer *describer)
{
    for (uint32_t i = 0; i < describer->result->distribution_count; i++) {
        const struct fc_desc_distribution *file = &describer->result->distributions[i];
        const char *url = file->service ? nullptr : fc_desc_distribution_url(file);
        if (url && !strchr(url, ':')) {
            fc_desc_add_string(
                describer, &describer->warnings,
                fc_desc_printf(describer,
                               "the file URL \"%s\" is relative, so nobody can download it; "
                               "write all file URLs in full, as https://...",
                               fc_summary_truncate(describer, url, FC_SUMMARY_WORD_BYTES_MAX)));
            return;
        }
    }
}

/* Builds the list of distributions, which has the files first and the services after them. The
 * files may be sorted twice: by title and address to give them stable numbers, and finally by rank
 * for display. */
static void list_distributions(struct fc_describer *describer)
{
    const struct fc_desc_node *dataset = dataset_of(describer);
    struct fc_desc_objects files = fc_desc_objects_of(describer, dataset, FC_PROP_DISTRIBUTION);
    struct fc_desc_list list = {};
    add_distributions(describer, &list, files, false);
    /* Position 0 means that the document gives the files in no order, so they need a fixed one. */
    if (list.count > 1 && files.items[0].position == 0)
        sort_distributions(describer, list.items, list.count, false);
    if (list.count == 0 && fc_desc_has(dataset, FC_PROP_DOWNLOAD_URL)) { /* it is its own file */
        struct fc_desc_distribution own = read_distribution(describer, dataset, nullptr, false);
        own.titles = own.descriptions = (struct fc_desc_texts){};
        fc_desc_append(describer, &list, &own, sizeof own);
    }

    uint32_t file_count = list.count;
    /* The "service" members of a DID document are not distributions, unless the document is an
     * asset in a dialect such as Ocean Protocol's. */
    if (!describer->statements->is_did_document || describer->dialect)
        add_distributions(describer, &list, fc_desc_objects_of(describer, dataset, FC_PROP_SERVICE),
                          true);
    for (uint32_t i = 0; i < file_count; i++)
        add_services_of(describer, &list, i);
    add_services_serving(describer, &list, dataset);

    /* Ids are derived from the numbers, so these are assigned before the files are sorted by
     * rank. */
    struct fc_desc_distribution *items = list.items;
    for (uint32_t i = 0; i < list.count; i++)
        items[i].number = i;
    sort_distributions(describer, items, file_count, true);
    describer->result->distributions = items;
    describer->result->distribution_count = list.count;
}

/* A callback for fc_desc_search, like add_documentation below. It appends what the node states to
 * the list. If there was anything, it returns true, so that the search does not follow the node's
 * links. */
static bool add_licenses(struct fc_describer *describer, struct fc_desc_node *node, void *list)
{
    struct fc_desc_values licenses = fc_desc_licenses(describer, node);
    add_values(describer, list, licenses);
    return licenses.count > 0;
}

static bool add_documentation(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    struct fc_desc_list *list = ctx;
    uint32_t before = list->count;
    fc_desc_add_addresses(describer, list, node,
                          FC_PROPS(FC_PROP_DOCUMENTATION, FC_PROP_API_DESCRIPTION), true);
    return list->count > before;
}

/* Whether an IRI or a label names the Dataspace Protocol. */
static bool names_dataspace(const char *text)
{
    return text && (strstr(text, "w3id.org/dspace") ||
                    (strchr(text, ' ') && strcasestr(text, "dataspace protocol")));
}

/* Whether the node is a connector by its class, or says that it conforms to the Dataspace
 * Protocol. */
static bool claims_dataspace(struct fc_describer *describer, const struct fc_desc_node *node)
{
    struct fc_desc_values standards =
        fc_desc_read_values(describer, node, FC_PROP_STANDARD, FC_DESC_NO_CODES);
    bool claims = node->class == FC_CLASS_CONNECTOR;
    for (uint32_t i = 0; i < standards.count; i++) {
        const struct fc_desc_value *standard = &standards.items[i];
        claims = claims || names_dataspace(standard->iri) ||
                 (standard->labels.count > 0 && names_dataspace(standard->labels.items[0].text));
    }
    return claims;
}

/* A search callback that sets the URL of the Dataspace Protocol connector. In a document that uses
 * the protocol's context, any endpoint is one. Elsewhere the node must claim to be a connector, and
 * its access URL will also do. */
static bool find_connector(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    const bool *is_dataspace_document = ctx;
    if (*is_dataspace_document || claims_dataspace(describer, node)) {
        struct fc_desc_strings urls =
            read_addresses(describer, node, FC_PROPS(FC_PROP_ENDPOINT), false);
        if (urls.count == 0 && !*is_dataspace_document)
            urls = read_addresses(describer, node, FC_PROPS(FC_PROP_ACCESS_URL), false);
        describer->result->connector = urls.count > 0 ? urls.items[0] : nullptr;
    }
    return describer->result->connector != nullptr;
}

/* Sets the entry's endpoints, home pages, documentation and connector. If the entry itself does not
 * state the last two, they are looked for in its endpoints, services and distributions, up to three
 * links away. */
static void describe_addresses(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    const enum fc_property *via = FC_PROPS(FC_PROP_ENDPOINT, FC_PROP_SERVICE, FC_PROP_DISTRIBUTION);
    struct fc_desc_list documentation = {};
    bool is_dataspace_document = fc_desc_uses_context(describer->statements, "w3id.org/dspace");
    about->endpoints = read_addresses(describer, describer->subject,
                                      FC_PROPS(FC_PROP_ENDPOINT, FC_PROP_ACCESS_URL), false);
    about->homepages = read_addresses(
        describer, describer->subject,
        FC_PROPS(FC_PROP_LANDING_PAGE, FC_PROP_HOMEPAGE, FC_PROP_URL, FC_PROP_PAGE), true);

    const struct fc_desc_search for_documentation = {
        .via = via, .read = add_documentation, .ctx = &documentation, .hops = 3, .find_all = true};
    fc_desc_search(describer, describer->subject, &for_documentation);
    about->documentation = fc_desc_dedup_strings(describer, &documentation);

    const struct fc_desc_search for_connector = {
        .via = via, .read = find_connector, .ctx = &is_dataspace_document, .hops = 3};
    fc_desc_search(describer, describer->subject, &for_connector);
}

/* A callback for fc_desc_search that appends those of the node's licences that are not known to be
 * open. It always returns false, so that the search also follows the node's links. */
static bool add_closed_licenses(struct fc_describer *describer, struct fc_desc_node *node,
                                void *list)
{
    if (node == describer->subject)
        return false;
    struct fc_desc_values licenses = fc_desc_licenses(describer, node);
    for (uint32_t i = 0; i < licenses.count; i++)
        if (!licenses.items[i].code || !licenses.items[i].code->open)
            fc_desc_append(describer, list, &licenses.items[i], sizeof licenses.items[i]);
    return false;
}

/* Keeps an entry from looking more open than it is. If all its licences are open, adds the closed
 * licences of its parts, or else the code of a restriction that was stated in words. */
static void add_restrictions_if_all_open(struct fc_describer *describer,
                                         struct fc_desc_list *licenses)
{
    const struct fc_desc_value *items = licenses->items;
    const uint32_t count = licenses->count;
    if (count == 0)
        return;
    for (uint32_t i = 0; i < count; i++)
        if (!items[i].code || !items[i].code->open)
            return;

    /* Look at the resources, plans and prices that the offer consists of. */
    if (describer->class != FC_CLASS_CATALOG) {
        const struct fc_desc_search search = {
            .via = FC_PROPS(FC_PROP_PART, FC_PROP_PLAN, FC_PROP_OFFER),
            .read = add_closed_licenses,
            .ctx = licenses,
            .hops = 2,
            .find_all = true};
        fc_desc_search(describer, describer->subject, &search);
    }
    /* Look at the nodes that stand for the further entries of a split dataset. */
    for (uint32_t i = 0; i < describer->statements->node_count; i++) {
        const char *id = fc_desc_has(&describer->nodes[i], FC_PROP_LICENSE)
                             ? fc_desc_id(&describer->nodes[i])
                             : nullptr;
        if (id && fc_part_is(fc_span_str(id)))
            add_closed_licenses(describer, &describer->nodes[i], licenses);
    }
    if (licenses->count == count && describer->restriction)
        fc_desc_append(describer, licenses, &(struct fc_desc_value){.code = describer->restriction},
                       sizeof *items);
}

void fc_describe_distributions(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    struct fc_desc_list licenses = {};
    struct fc_desc_list formats = {};
    list_distributions(describer);
    warn_of_relative_urls(describer);

    /* A catalogue only lists its services, so their licences are not its own. */
    uint32_t count = describer->class == FC_CLASS_CATALOG ? 0 : about->distribution_count;
    about->own_licenses = fc_desc_licenses(describer, describer->subject);
    add_values(describer, &licenses, about->own_licenses);
    add_values(describer, &formats, fc_desc_formats(describer, describer->subject));
    for (uint32_t i = 0; i < count; i++) {
        add_values(describer, &licenses, about->distributions[i].licenses);
        add_values(describer, &formats, about->distributions[i].formats);
    }
    /* Without any licence so far, use those of its resources, plans and prices, or else its
     * credential's. */
    if (licenses.count == 0) {
        const struct fc_desc_search search = {
            .via = FC_PROPS(FC_PROP_PART, FC_PROP_PLAN, FC_PROP_OFFER),
            .read = add_licenses,
            .ctx = &licenses,
            .hops = 2,
            .find_all = true};
        if (!fc_desc_search(describer, describer->subject, &search))
            add_licenses(describer, describer->credential, &licenses);
    }
    add_restrictions_if_all_open(describer, &licenses);

    about->licenses = fc_desc_dedup_values(describer, &licenses);
    about->formats = fc_desc_dedup_values(describer, &formats);
    describe_addresses(describer);
}
