#include "node/http/html/entry/schema_org.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/rdf/write/write.h"
#include "store/util/append.h"
#include "store/util/json/json.h"

static bool is_link(const char *text)
{
    return text && (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0);
}

static void put_text(struct fc_json *json, const char *name, const char *text)
{
    if (text && text[0])
        fc_json_text(json, name, text);
}

static void put_link(struct fc_json *json, const char *name, const char *text)
{
    if (is_link(text))
        fc_rdf_json_iri(json, name, text);
}

static const char *first_link(struct fc_desc_strings texts)
{
    for (uint32_t i = 0; i < texts.count; i++)
        if (is_link(texts.items[i]))
            return texts.items[i];
    return nullptr;
}

/* Begins a property with `count` values, as an array if there are several. Returns the key with
 * which to write each value: `name`, or NULL inside the array. */
static const char *begin_values(struct fc_json *json, const char *name, size_t count)
{
    if (count <= 1)
        return name;
    fc_json_array(json, name);
    return nullptr;
}

static void end_values(struct fc_json *json, size_t count)
{
    if (count > 1)
        fc_json_end(json);
}

/* Begins an object of a schema.org type; schema.org calls every such object a Thing. */
static void begin_thing(struct fc_json *json, const char *key, const char *type)
{
    fc_json_object(json, key);
    fc_json_text(json, "@type", type);
}

/* Translations carry their language; a single text does not need it. */
static void put_texts(struct fc_json *json, const char *name, struct fc_desc_texts texts)
{
    const char *key = begin_values(json, name, texts.count);
    for (uint32_t i = 0; i < texts.count; i++) {
        const struct fc_desc_text *text = &texts.items[i];
        if (texts.count == 1 || !text->language) {
            fc_json_text(json, key, text->text);
            continue;
        }
        fc_json_object(json, nullptr);
        fc_json_text(json, "@value", text->text);
        fc_rdf_json_language(json, text->language);
        fc_json_end(json);
    }
    end_values(json, texts.count);
}

static void put_keywords(struct fc_json *json, const char *name, struct fc_desc_texts keywords)
{
    if (keywords.count == 0)
        return;
    fc_json_array(json, name);
    for (uint32_t i = 0; i < keywords.count; i++)
        fc_json_text(json, nullptr, keywords.items[i].text);
    fc_json_end(json);
}

static void put_names(struct fc_json *json, const char *name, struct fc_desc_values values)
{
    const char *key = begin_values(json, name, values.count);
    for (uint32_t i = 0; i < values.count; i++)
        fc_json_text(json, key, fc_desc_value_name(&values.items[i], nullptr, nullptr));
    end_values(json, values.count);
}

static void put_licenses(struct fc_json *json, struct fc_desc_values licenses)
{
    const char *key = begin_values(json, "license", licenses.count);
    for (uint32_t i = 0; i < licenses.count; i++) {
        const struct fc_desc_value *license = &licenses.items[i];
        const char *url = license->iri;
        if (!is_link(url) && license->code)
            url = license->code->iri;
        if (is_link(url)) {
            put_link(json, key, url);
            continue;
        }
        begin_thing(json, key, "CreativeWork");
        put_text(json, "name", fc_desc_value_name(license, nullptr, nullptr));
        fc_json_end(json);
    }
    end_values(json, licenses.count);
}

static void put_agents(struct fc_json *json, const char *name, const char *type,
                       struct fc_desc_agents agents)
{
    const char *key = begin_values(json, name, agents.count);
    for (uint32_t i = 0; i < agents.count; i++) {
        const struct fc_desc_agent *agent = &agents.items[i];
        begin_thing(json, key, type);
        put_texts(json, "name", agent->names);
        put_link(json, "url", agent->url ? agent->url : agent->iri);
        put_text(json, "email", agent->email);
        put_text(json, "telephone", agent->phone);
        fc_json_end(json);
    }
    end_values(json, agents.count);
}

static void put_provider(struct fc_json *json, const struct fc_schema_org *entry)
{
    if (entry->provider.len == 0)
        return;
    begin_thing(json, "provider", "Organization");
    fc_json_span(json, "name", entry->provider);
    put_link(json, "url", entry->by_member ? nullptr : entry->description->provider.iri);
    put_agents(json, "contactPoint", "ContactPoint", entry->description->contacts);
    fc_json_end(json);
}

static void put_places(struct fc_json *json, const char *name,
                       const struct fc_description *description)
{
    const struct fc_bbox *bbox = description->bbox;
    size_t count = description->places.count + (bbox ? 1 : 0);
    const char *key = begin_values(json, name, count);
    for (uint32_t i = 0; i < description->places.count; i++) {
        begin_thing(json, key, "Place");
        put_texts(json, "name", description->places.items[i].labels);
        put_link(json, "sameAs", description->places.items[i].iri);
        fc_json_end(json);
    }
    if (bbox) {
        char box[80];
        (void)snprintf(box, sizeof box, "%.10g %.10g %.10g %.10g", bbox->south, bbox->west,
                       bbox->north, bbox->east);
        begin_thing(json, key, "Place");
        begin_thing(json, "geo", "GeoShape");
        fc_json_text(json, "box", box);
        fc_json_end(json);
        fc_json_end(json);
    }
    end_values(json, count);
}

static void put_periods(struct fc_json *json, const struct fc_description *description)
{
    const char *key = begin_values(json, "temporalCoverage", description->period_count);
    for (uint32_t i = 0; i < description->period_count; i++) {
        const struct fc_desc_period *period = &description->periods[i];
        char interval[128];
        (void)snprintf(interval, sizeof interval, "%s/%s", period->start ? period->start : "..",
                       period->end ? period->end : "..");
        fc_json_text(json, key, interval);
    }
    end_values(json, description->period_count);
}

static void put_languages(struct fc_json *json, const struct fc_description *description)
{
    const char *key = begin_values(json, "inLanguage", description->languages.count);
    for (uint32_t i = 0; i < description->languages.count; i++) {
        const struct fc_desc_value *language = &description->languages.items[i];
        fc_json_text(json, key,
                     language->code ? language->code->code
                                    : fc_desc_value_name(language, nullptr, nullptr));
    }
    end_values(json, description->languages.count);
    if (description->languages.count == 0)
        put_text(json, "inLanguage", description->language);
}

static void put_download(struct fc_json *json, const char *key,
                         const struct fc_desc_distribution *file)
{
    char size[32];
    (void)snprintf(size, sizeof size, "%" PRIu64 " B", file->bytes);
    begin_thing(json, key, "DataDownload");
    put_texts(json, "name", file->titles);
    put_link(json, "contentUrl", fc_desc_distribution_url(file));
    put_names(json, "encodingFormat", file->formats);
    put_text(json, "contentSize", file->bytes ? size : nullptr);
    put_licenses(json, file->licenses);
    put_text(json, "dateModified", file->modified);
    fc_json_end(json);
}

static void put_distributions(struct fc_json *json, const struct fc_description *description)
{
    const char *key = begin_values(json, "distribution", description->distribution_count);
    for (uint32_t i = 0; i < description->distribution_count; i++)
        put_download(json, key, &description->distributions[i]);
    end_values(json, description->distribution_count);
    /* A dataset without files that has an endpoint is described as one download from that
     * endpoint. */
    if (description->distribution_count == 0 && first_link(description->endpoints)) {
        put_download(json, key,
                     &(struct fc_desc_distribution){.access_urls = description->endpoints,
                                                    .formats = description->formats});
    }
}

/* Returns the licences to state for the dataset as a whole. `own_licenses` are those that the
 * dataset itself declares, and `licenses` also includes those of its files. A file's licence is
 * stated for the dataset only if it is the sole licence and every file has it. */
static struct fc_desc_values dataset_licenses(const struct fc_description *description)
{
    bool shared = description->licenses.count == 1;
    for (uint32_t i = 0; shared && i < description->distribution_count; i++)
        shared = description->distributions[i].licenses.count > 0;
    return shared ? description->licenses : description->own_licenses;
}

static void put_dataset(struct fc_json *json, const struct fc_schema_org *entry)
{
    const struct fc_description *description = entry->description;
    char catalogue[512];
    put_keywords(json, "keywords", description->keywords);
    put_languages(json, description);
    put_licenses(json, dataset_licenses(description));
    if (description->publisher.names.count > 0 && !description->several_providers) {
        put_agents(json, "publisher", "Organization",
                   (struct fc_desc_agents){&description->publisher, 1});
    } else if (entry->provider.len > 0) {
        begin_thing(json, "publisher", "Organization");
        fc_json_span(json, "name", entry->provider);
        fc_json_end(json);
    }
    put_agents(json, "creator", "Organization", description->creators);

    put_text(json, "version", description->version);
    put_text(json, "datePublished", description->issued);
    put_text(json, "dateModified", description->modified);
    if (!description->modified && entry->changed_ms > 0)
        fc_json_time(json, "dateModified", entry->changed_ms);
    if (description->free != FC_DESC_UNKNOWN)
        fc_json_bool(json, "isAccessibleForFree", description->free == FC_DESC_YES);
    put_places(json, "spatialCoverage", description);
    put_periods(json, description);
    put_distributions(json, description);

    (void)snprintf(catalogue, sizeof catalogue, "%s/", entry->catalogue);
    begin_thing(json, "includedInDataCatalog", "DataCatalog");
    fc_json_text(json, "name", "fedcat");
    put_link(json, "url", catalogue);
    fc_json_end(json);
}

static void put_service(struct fc_json *json, const struct fc_schema_org *entry)
{
    const struct fc_description *description = entry->description;
    const char *endpoint = first_link(description->endpoints);
    put_keywords(json, "category", description->keywords);
    put_text(json, "termsOfService",
             description->terms.count > 0 ? description->terms.items[0] : nullptr);
    put_places(json, "areaServed", description);
    if (endpoint) {
        begin_thing(json, "availableChannel", "ServiceChannel");
        put_link(json, "serviceUrl", endpoint);
        fc_json_end(json);
    }
}

/* Maps each kind of entry to a schema.org type. `put` writes the properties specific to that type.
 * It is NULL for an organisation, which gets its contacts instead of a provider. */
static const struct {
    const char *kind, *type;
    void (*put)(struct fc_json *json, const struct fc_schema_org *entry);
} kinds[] = {
    {"dataset", "Dataset", put_dataset},
    {"service", "Service", put_service},
    {"data service", "Service", put_service},
    {"participant", "Organization", nullptr},
};

static void put_entry(struct fc_json *json, const struct fc_schema_org *entry, size_t kind)
{
    const struct fc_description *description = entry->description;
    fc_json_object(json, nullptr);
    fc_json_text(json, "@context", "https://schema.org");
    fc_json_text(json, "@type", kinds[kind].type);
    fc_rdf_json_iri(json, "@id", entry->url);
    fc_rdf_json_iri(json, "url", entry->url);
    fc_json_text(json, "identifier", entry->key);
    put_texts(json, "name", description->titles);
    put_texts(json, "alternateName", description->alternative_titles);
    put_texts(json, "description", description->descriptions);
    put_link(json, "sameAs", first_link(description->homepages));
    if (kinds[kind].put) {
        put_provider(json, entry);
        kinds[kind].put(json, entry);
    } else {
        put_agents(json, "contactPoint", "ContactPoint", description->contacts);
    }
    fc_json_end(json);
}

/* Escapes the characters that are special in HTML; in JSON they can occur only inside strings. */
static const char *escape_markup(struct fc_span json, size_t *len)
{
    *len = 1;
    switch (json.data[0]) {
    case '<':
        return "\\u003c";
    case '>':
        return "\\u003e";
    case '&':
        return "\\u0026";
    default:
        return nullptr;
    }
}

void fc_schema_org_put(const struct fc_schema_org *entry, struct fc_buf *out)
{
    static const char begin[] = "<script type=\"application/ld+json\" data-here>",
                      end[] = "</script>\n";
    const char *kind = entry->description->kind;
    struct fc_buf text = {};
    size_t i = 0;
    while (i < sizeof kinds / sizeof kinds[0] && (!kind || strcmp(kinds[i].kind, kind) != 0))
        i++;
    if (i == sizeof kinds / sizeof kinds[0] || entry->description->titles.count == 0)
        return;

    struct fc_json *json = fc_json_create();
    put_entry(json, entry, i);
    if (fc_json_write(json, &text) == FC_OK) {
        fc_buf_append(out, begin, sizeof begin - 1);
        fc_buf_escape(out, fc_buf_span(&text), escape_markup);
        fc_buf_append(out, end, sizeof end - 1);
    }
    fc_json_destroy(json);
    fc_buf_finish(&text);
}
