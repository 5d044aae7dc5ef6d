#include "node/http/html/schema_org.h"

#include <string.h>

#include "node/os/clock.h"

static bool is_link(const char *text)
{
    return text && (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0);
}

static void put_text(struct fc_json *json, const char *name, const char *text)
{
    if (text && text[0]) {
        fc_json_text(json, name, text);
    }
}

static void put_link(struct fc_json *json, const char *name, const char *text)
{
    if (is_link(text)) {
        fc_json_text(json, name, text);
    }
}

static void put_list(struct fc_json *json, const char *name, const struct fc_json_value *list)
{
    if (fc_json_count(list) == 0) {
        return;
    }
    fc_json_array(json, name);
    for (size_t i = 0; i < fc_json_count(list); i++) {
        fc_json_text(json, NULL, fc_json_as_text(fc_json_at(list, i)));
    }
    fc_json_end(json);
}

/* Writes an object with a name, a URL or both. */
static void put_thing(struct fc_json *json, const char *as, const char *type, struct fc_span name,
                      const char *url)
{
    if (name.len == 0) {
        return;
    }
    fc_json_object(json, as);
    fc_json_text(json, "@type", type);
    fc_json_span(json, "name", name);
    put_link(json, "url", url);
    fc_json_end(json);
}

static void put_dataset(struct fc_json *json, const struct fc_schema_org *linked)
{
    const struct fc_json_value *about = linked->about, *free = fc_json_get(about, "free");
    const char *endpoint = fc_json_get_text(about, "endpoint");
    char catalogue[512];
    put_list(json, "keywords", fc_json_get(about, "keywords"));
    put_text(json, "inLanguage", fc_json_get_text(about, "language"));
    put_link(json, "license", fc_json_get_text(about, "license"));
    put_text(json, "datePublished", fc_json_get_text(about, "issued"));
    if (linked->changed_ms > 0) {
        fc_json_time(json, "dateModified", linked->changed_ms);
    }
    if (fc_json_kind(free) == FC_JSON_BOOL) {
        fc_json_bool(json, "isAccessibleForFree", fc_json_as_bool(free));
    }
    if (is_link(endpoint)) {
        fc_json_object(json, "distribution");
        fc_json_text(json, "@type", "DataDownload");
        fc_json_text(json, "contentUrl", endpoint);
        put_list(json, "encodingFormat", fc_json_get(about, "formats"));
        fc_json_end(json);
    }
    snprintf(catalogue, sizeof catalogue, "%s/", linked->catalogue);
    put_thing(json, "includedInDataCatalog", "DataCatalog", fc_span_str("fedcat"), catalogue);
}

static void put_service(struct fc_json *json, const struct fc_schema_org *linked)
{
    const struct fc_json_value *about = linked->about;
    const char *endpoint = fc_json_get_text(about, "endpoint");
    put_list(json, "category", fc_json_get(about, "keywords"));
    put_text(json, "termsOfService", fc_json_get_text(about, "terms"));
    if (is_link(endpoint)) {
        fc_json_object(json, "availableChannel");
        fc_json_text(json, "@type", "ServiceChannel");
        fc_json_text(json, "serviceUrl", endpoint);
        fc_json_end(json);
    }
}

static const struct {
    const char *kind, *type;
    void (*put)(struct fc_json *json, const struct fc_schema_org *linked);
} kinds[] = {
    {"dataset", "Dataset", put_dataset},
    {"service", "Service", put_service},
    {"data service", "Service", put_service},
    {"participant", "Organization", NULL},
};

static void put_entry(struct fc_json *json, const struct fc_schema_org *linked, size_t kind)
{
    const struct fc_json_value *about = linked->about;
    fc_json_object(json, NULL);
    fc_json_text(json, "@context", "https://schema.org");
    fc_json_text(json, "@type", kinds[kind].type);
    fc_json_text(json, "@id", linked->address);
    fc_json_text(json, "url", linked->address);
    fc_json_text(json, "identifier", linked->key);
    put_text(json, "name", fc_json_get_text(about, "name"));
    put_text(json, "description", fc_json_get_text(about, "description"));
    if (kinds[kind].put) {
        put_thing(json, "provider", "Organization", linked->provider,
                  fc_json_get_text(about, "provider"));
        kinds[kind].put(json, linked);
    }
    fc_json_end(json);
}

/* Appends JSON with the characters that are special in HTML escaped; they can occur only inside
 * strings. */
static void put_safely(struct fc_span json, struct fc_buf *out)
{
    for (size_t i = 0; i < json.len; i++) {
        char escape[8];
        uint8_t c = json.data[i];
        if (c == '<' || c == '>' || c == '&') {
            snprintf(escape, sizeof escape, "\\u%04x", c);
            fc_buf_append(out, escape, 6);
        } else {
            fc_buf_append(out, &json.data[i], 1);
        }
    }
}

void fc_schema_org_put(const struct fc_schema_org *linked, struct fc_buf *out)
{
    static const char begin[] = "<script type=\"application/ld+json\" data-here>",
                      end[] = "</script>\n";
    const char *kind = fc_json_get_text(linked->about, "kind");
    struct fc_buf text = {0};
    size_t i = 0;
    while (i < sizeof kinds / sizeof kinds[0] && (!kind || strcmp(kinds[i].kind, kind) != 0)) {
        i++;
    }
    if (i == sizeof kinds / sizeof kinds[0] || !fc_json_get_text(linked->about, "name")) {
        return;
    }
    struct fc_json *json = fc_json_create();
    put_entry(json, linked, i);
    if (fc_json_write(json, &text) == FC_OK) {
        fc_buf_append(out, begin, sizeof begin - 1);
        put_safely(fc_buf_span(&text), out);
        fc_buf_append(out, end, sizeof end - 1);
    }
    fc_json_destroy(json);
    fc_buf_finish(&text);
}
