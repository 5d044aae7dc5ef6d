#include "node/formats/convert/data_json_dataset.h"

#include <stdlib.h>

#include "node/formats/convert/json_map/coverage.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/html.h"

#define POD      "https://project-open-data.cio.gov/v1.1/schema#"
#define ONE      FC_JSON_RULE_ONE
#define PLACE    "http://www.w3.org/2004/02/skos/core#prefLabel"
#define GEOMETRY "http://www.w3.org/ns/locn#geometry"

/* ArcGIS Hub leaves the template of a field that has no value, "{{description}}", and writes an
 * unknown extent as a pair of quotation marks. */
static bool is_placeholder(struct fc_span text)
{
    if (fc_ascii_begins(text, "mailto:"))
        text = fc_span(text.data + strlen("mailto:"), text.len - strlen("mailto:"));
    bool template = fc_ascii_begins(text, "{{") && text.len >= 4 &&
                    memmem(text.data, text.len, "}}", 2) == text.data + text.len - 2;
    return template || fc_ascii_eq(text, "\"\"") || fc_ascii_eq(text, "<Nobody>"); /* Socrata */
}

void fc_data_json_clear_placeholders(const struct fc_json_view *record)
{
    if (fc_json_view_is_array(record) || fc_json_view_is_object(record))
        for (const struct fc_json_view *item = record->first; item; item = item->next)
            fc_data_json_clear_placeholders(item);
    else if (fc_json_view_text(record) && is_placeholder(record->text))
        ((struct fc_json_view *)(uintptr_t)record)->kind = FC_JSON_NULL; /* it is the map's copy */
}

/* The value's text; a value of another kind is reported. */
static const char *text_of(struct fc_json_map *map, const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(map, value, "");
    if (!text) {
        fc_json_map_report(
            map, fc_json_map_format(map, "\"%.*s\" is not text: skipped", (int)value->name.len,
                                    value->name.len ? (const char *)value->name.data : ""));
    }
    return text ? text : "";
}

static const char *without_html(struct fc_json_map *map, const char *text)
{
    size_t len = strlen(text);
    char *copy = fc_html_may_be(fc_span(text, len)) ? fc_arena_take(&map->arena, len + 1) : NULL;
    if (!copy)
        return text;
    memcpy(copy, text, len + 1);
    copy[fc_html_read(copy, len)] = 0;
    return copy;
}

static void add_prose(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT,
                    without_html(map, text_of(map, value)));
}

/* ArcGIS Hub puts the terms of use here, as HTML. */
static void add_license(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    enum { NAME_BYTES = 100 };
    const char *text = fc_json_map_text(map, value, "url|name|");
    text = text ? text : text_of(map, value);
    bool url = fc_ascii_begins(fc_span_str(text), "http") && !strchr(text, ' ');
    text = url ? text : without_html(map, text);
    if (url || strlen(text) <= NAME_BYTES)
        fc_json_map_add(map, subject, property, FC_JSON_AS_LICENSE, text);
    else
        fc_json_map_add(map, subject, FC_DCT "rights", FC_JSON_AS_RESOURCE, text);
}

/* A dataset that changes continually has its frequency here, such as "R/P1D". */
static void add_modified(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *value)
{
    const char *text = text_of(map, value), *last = strrchr(text, '/');
    last = last ? last + 1 : text;
    if (last[0] != 'P')
        fc_json_map_add(map, subject, property, FC_JSON_AS_DATE, text);
    else if (!fc_json_map_find(map, map->ctx, "accrualPeriodicity"))
        fc_json_map_add(map, subject, FC_DCT "accrualPeriodicity", FC_JSON_AS_FREQUENCY, last);
}

/* An ISO 8601 repeating duration, "R/P1Y", or a word. */
static void add_frequency(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_json_view *value)
{
    const char *text = text_of(map, value);
    fc_json_map_add(map, subject, property, FC_JSON_AS_FREQUENCY,
                    strncmp(text, "R/P", 3) == 0 ? text + 2 : text);
}

static void add_temporal(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *value)
{
    (void)property;
    fc_coverage_period(map, subject, text_of(map, value));
}

/* "west,south,east,north" or "longitude,latitude". */
static bool read_box(const char *text, struct fc_bbox *box)
{
    double numbers[4];
    size_t count = 0;
    for (char *end; count < 4 && *text; text = end + strspn(end, ", ")) {
        numbers[count++] = strtod(text, &end);
        if (end == text)
            return false;
    }
    if (*text || (count != 2 && count != 4))
        return false;
    *box = (struct fc_bbox){numbers[0], numbers[1], numbers[count - 2], numbers[count - 1]};
    if (box->south > box->north) {
        box->south = box->north;
        box->north = numbers[1];
    }
    return box->south >= -90 && box->north <= 90 && box->west >= -180 && box->west <= 180 &&
           box->east >= -180 && box->east <= 180;
}

/* An object is written as GeoJSON, except for ArcGIS Hub's envelope of two corners. */
static const char *spatial_text(struct fc_json_map *map, const struct fc_json_view *value)
{
    struct fc_buf json = {0};
    const char *type = fc_json_map_text(map, value, "type");
    bool envelope = type && fc_ascii_eq(fc_span_str(type), "envelope");
    if (!fc_json_view_is_object(value))
        return text_of(map, value);
    const struct fc_json_view *corners = envelope ? value->first : NULL;
    while (corners && !fc_ascii_eq(corners->name, "coordinates"))
        corners = corners->next;
    fc_json_view_write(corners ? corners : value, &json);
    for (size_t i = 0; corners && i < json.len; i++)
        json.data[i] = json.data[i] == '[' || json.data[i] == ']' ? ' ' : json.data[i];
    const char *text =
        json.failed ? "" : fc_json_map_format(map, "%.*s", (int)json.len, (const char *)json.data);
    map->err = json.failed ? FC_E_NOMEM : map->err;
    fc_buf_finish(&json);
    return text;
}

static void add_spatial(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    struct fc_bbox box;
    const char *text = spatial_text(map, value);
    if (!text[0] || fc_ascii_begins(fc_span_str(text), "http")) {
        fc_json_map_add(map, subject, property, FC_JSON_AS_RESOURCE, text);
        return;
    }
    fc_rdf_id location = fc_json_map_node(map, NULL);
    fc_json_map_link(map, subject, property, location);
    fc_json_map_add(map, location, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCT "Location");
    if (read_box(text, &box))
        fc_coverage_box(map, location, &box);
    else if (strchr("{<", text[0]) || fc_bbox_parse(fc_span_str(text), &box))
        fc_json_map_add(map, location, GEOMETRY, FC_JSON_AS_GEOMETRY, text);
    else
        fc_json_map_add(map, location, PLACE, FC_JSON_AS_TEXT, text);
}

/* In version 1.0 a publisher is a string. */
static void add_name(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT, fc_json_map_text(map, value, ""));
}

static const struct fc_json_shape publisher;
static const struct fc_json_rule publisher_rules[] = {
    FC_JSON_CUSTOM("name|", FC_FOAF "name", add_name, ONE),
    FC_JSON_NODE("subOrganizationOf", FC_ORG "subOrganizationOf", &publisher, ONE),
    FC_JSON_END,
};
static const struct fc_json_shape publisher = {FC_FOAF "Agent", publisher_rules, NULL};

/* Applied to the record: version 1.0 has the name in contactPoint, and the address beside it. */
static const struct fc_json_rule contact_rules[] = {
    FC_JSON_CUSTOM("contactPoint.fn|contactPoint|person", FC_VCARD "fn", add_name, ONE),
    FC_JSON_RULE("contactPoint.hasEmail|mbox", FC_VCARD "hasEmail", MAILTO, 0),
    FC_JSON_END,
};
static const struct fc_json_shape contact = {FC_VCARD "Kind", contact_rules, NULL};

static const struct fc_json_rule distribution_rules[] = {
    FC_JSON_RULE("accessURL|downloadURL", FC_DCAT "accessURL", IRI, FC_JSON_RULE_REQUIRED),
    FC_JSON_RULE("downloadURL", FC_DCAT "downloadURL", IRI, 0),
    FC_JSON_RULE("title", FC_DCT "title", TEXT, 0),
    FC_JSON_CUSTOM("description", FC_DCT "description", add_prose, 0),
    FC_JSON_RULE("format", FC_DCT "format", FORMAT, ONE),
    FC_JSON_RULE("mediaType", FC_DCAT "mediaType", MEDIA_TYPE, ONE),
    FC_JSON_RULE("conformsTo", FC_DCT "conformsTo", RESOURCE, 0),
    FC_JSON_RULE("describedBy", FC_FOAF "page", IRI, 0),
    FC_JSON_CUSTOM("license", FC_DCT "license", add_license, ONE),
    FC_JSON_END,
};
static const struct fc_json_shape distribution = {FC_DCAT "Distribution", distribution_rules, NULL};

/* Version 1.0 has a single file, and an API, in the record itself. */
static const struct fc_json_rule own_file_rules[] = {
    FC_JSON_RULE("accessURL", FC_DCAT "accessURL", IRI, FC_JSON_RULE_REQUIRED),
    FC_JSON_RULE("format", FC_DCT "format", FORMAT, ONE),
    FC_JSON_END,
};
static const struct fc_json_shape own_file = {FC_DCAT "Distribution", own_file_rules, NULL};
static const struct fc_json_rule api_rules[] = {
    FC_JSON_RULE("", FC_DCAT "accessURL", IRI, 0),
    FC_JSON_END,
};
static const struct fc_json_shape api = {FC_DCAT "Distribution", api_rules, NULL};
static const struct fc_json_rule undistributed_rules[] = {
    FC_JSON_NODE("", FC_DCAT "distribution", &own_file, 0),
    FC_JSON_END,
};
static const struct fc_json_shape undistributed = {NULL, undistributed_rules, NULL};

static const struct fc_json_rule dataset_rules[] = {
    FC_JSON_RULE("title", FC_DCT "title", TEXT, 0),
    FC_JSON_CUSTOM("description", FC_DCT "description", add_prose, 0),
    FC_JSON_RULE("identifier", FC_DCT "identifier", PLAIN, 0),
    FC_JSON_RULE("keyword", FC_DCAT "keyword", TEXT, FC_JSON_RULE_COMMAS),
    FC_JSON_RULE("theme", FC_DCAT "theme", THEME, 0),
    FC_JSON_RULE("issued", FC_DCT "issued", DATE, ONE),
    FC_JSON_CUSTOM("modified", FC_DCT "modified", add_modified, ONE),
    FC_JSON_CUSTOM("accrualPeriodicity", FC_DCT "accrualPeriodicity", add_frequency, ONE),
    FC_JSON_RULE("language", FC_DCT "language", LANGUAGE, FC_JSON_RULE_COMMAS),
    FC_JSON_NODE("publisher", FC_DCT "publisher", &publisher, ONE),
    FC_JSON_NODE("", FC_DCAT "contactPoint", &contact, 0),
    FC_JSON_RULE("accessLevel", FC_DCT "accessRights", ACCESS, ONE),
    FC_JSON_CUSTOM("license", FC_DCT "license", add_license, ONE),
    FC_JSON_RULE("rights|accessLevelComment", FC_DCT "rights", RESOURCE, ONE),
    FC_JSON_CUSTOM("spatial", FC_DCT "spatial", add_spatial, 0),
    FC_JSON_CUSTOM("temporal", FC_DCT "temporal", add_temporal, 0),
    FC_JSON_RULE("landingPage", FC_DCAT "landingPage", IRI, 0),
    FC_JSON_RULE("describedBy|dataDictionary", FC_FOAF "page", IRI, 0),
    FC_JSON_RULE("references", FC_DCT "references", RESOURCE, 0),
    FC_JSON_RULE("conformsTo", FC_DCT "conformsTo", RESOURCE, 0),
    FC_JSON_RULE("bureauCode", POD "bureauCode", PLAIN, 0),
    FC_JSON_RULE("programCode", POD "programCode", PLAIN, 0),
    FC_JSON_NODE("distribution", FC_DCAT "distribution", &distribution, 0),
    FC_JSON_NODE("webService", FC_DCAT "distribution", &api, 0),
    FC_JSON_END,
};
static const struct fc_json_shape dataset_shape = {FC_DCAT "Dataset", dataset_rules, NULL};

void fc_data_json_describe(struct fc_json_map *map, fc_rdf_id dataset,
                           const struct fc_json_view *record)
{
    map->ctx = (void *)(uintptr_t)record;
    fc_json_map_describe(map, dataset, &dataset_shape, record);
    if (!fc_json_map_find(map, record, "distribution"))
        fc_json_map_describe(map, dataset, &undistributed, record);
}
