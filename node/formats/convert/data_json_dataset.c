/* Handles all three versions of data.json: Project Open Data 1.0, DCAT-US 1.1 and DCAT-US 3.
 *
 * The mapping consists of rule tables (json_map/json_map.h). A rule gives a path in the JSON, the
 * RDF property, the form of the value, and flags (ONE: use only the first value). In a path, "a.b"
 * is a nested member, "a|b" takes the first that has a value, and "" is the current value. A shape
 * is a class with the rules for a node of that class. The add_* functions handle fields that need
 * more than a rule. */
#include "node/formats/convert/data_json_dataset.h"

#include "node/formats/convert/json_map/coverage.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/html.h"

#define POD           "https://project-open-data.cio.gov/v1.1/schema#"
#define ADMS          "http://www.w3.org/ns/adms#"
#define ONE           FC_JSON_RULE_ONE
#define PREF_LABEL    "http://www.w3.org/2004/02/skos/core#prefLabel"
#define LOCN_GEOMETRY "http://www.w3.org/ns/locn#geometry"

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

void fc_data_json_clean(const struct fc_json_view *record)
{
    /* The parsed record belongs to the map, so it may be changed in place. */
    struct fc_json_view *writable = (struct fc_json_view *)(uintptr_t)record;
    const struct fc_json_view *data = fc_json_view_get(record, "data");
    if (data && record->count == 2 && fc_json_view_get(record, "identifier")) {
        /* Replace the reference with its data, but keep its name and its place among its
         * siblings. */
        const struct fc_json_view outer = *record;
        *writable = *data;
        writable->next = outer.next;
        writable->name = outer.name;
        writable->hash = outer.hash;
    }
    if (fc_json_view_is_array(record) || fc_json_view_is_object(record))
        for (const struct fc_json_view *item = record->first; item; item = item->next)
            fc_data_json_clean(item);
    else if (fc_json_view_text(record) && is_placeholder(record->text))
        writable->kind = FC_JSON_NULL;
}

/* The value's text; a value of another kind is reported. */
static const char *text_of(struct fc_json_map *map, const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(map, value, "");
    if (!text) {
        fc_json_map_report(
            map, fc_json_map_sprintf(map, "\"%.*s\" is not text: skipped", (int)value->name.len,
                                     value->name.len ? (const char *)value->name.data : ""));
    }
    return text ? text : "";
}

static const char *without_html(struct fc_json_map *map, const char *text)
{
    const struct fc_span html = fc_span_str(text);
    char *copy = fc_html_may_have_markup(html) ? fc_arena_copy(&map->arena, html) : nullptr;
    if (!copy)
        return text;
    copy[fc_html_to_text(copy, html.len)] = 0;
    return copy;
}

static void add_prose(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT,
                    without_html(map, text_of(map, value)));
}

/* Adds a URL or a short name as the licence. ArcGIS Hub puts whole terms of use here, as HTML. Such
 * a long text becomes dct:rights, as does the standard's URL for an unknown licence. */
static void add_license(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    enum { NAME_BYTES = 100 };
    const char *text = fc_json_map_text(map, value, "url|@id|name|title|");
    if (!text)
        text = text_of(map, value);
    bool url = fc_ascii_begins(fc_span_str(text), "http") && !strchr(text, ' ');
    if (!url)
        text = without_html(map, text);
    if ((url || strlen(text) <= NAME_BYTES) && !strstr(text, "cio.gov/unknown-license"))
        fc_json_map_add(map, subject, property, FC_JSON_AS_LICENSE, text);
    else
        fc_json_map_add(map, subject, FC_DCT "rights", FC_JSON_AS_RESOURCE, text);
}

/* Adds the date of modification. A dataset that changes continually gives an ISO 8601 duration
 * instead, such as "R/P1D". That becomes its frequency, unless it states one. */
static void add_modified(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *value)
{
    const struct fc_data_json_record *record = map->ctx;
    const char *text = text_of(map, value), *last = strrchr(text, '/');
    last = last ? last + 1 : text;
    if (last[0] != 'P')
        fc_json_map_add(map, subject, property, FC_JSON_AS_DATE, text);
    else if (!fc_json_map_find(map, record->fields, "accrualPeriodicity"))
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

FC_JSON_SHAPE(period, FC_DCT "PeriodOfTime",
              FC_JSON_RULE("startDate", FC_DCAT "startDate", DATE, ONE),
              FC_JSON_RULE("endDate", FC_DCAT "endDate", DATE, ONE));

static void add_temporal(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                         const struct fc_json_view *value)
{
    if (fc_json_view_is_object(value))
        fc_json_map_nest(map, subject, property, &period, value);
    else
        fc_coverage_add_period(map, subject, text_of(map, value));
}

/* Where 1.1 has a URL or a name, version 3 may have a document, a standard or a concept. */
static void add_reference(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(
        map, value,
        "accessURL|downloadURL|@id|title|prefLabel|"
        "restrictionNote|restrictionStatus.prefLabel|restrictionStatus|cuiBannerMarking");
    bool page =
        strcmp(property, FC_DCAT "landingPage") == 0 || strcmp(property, FC_FOAF "page") == 0;
    fc_json_map_add(map, subject, property, page ? FC_JSON_AS_IRI : FC_JSON_AS_RESOURCE,
                    text ? text : text_of(map, value));
}

static void add_theme(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_view *value)
{
    const char *text = fc_json_map_text(map, value, "prefLabel|@id");
    fc_json_map_add(map, subject, property, FC_JSON_AS_THEME, text ? text : text_of(map, value));
}

static void add_record_link(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                            const struct fc_json_view *value)
{
    const struct fc_data_json_record *record = map->ctx;
    record->link_record(record->ctx, subject, property, value);
}

static void add_identifier(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                           const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, property, FC_JSON_AS_PLAIN,
                    fc_json_map_text(map, value, "@id|notation|"));
}

/* Returns a "spatial" value as text. An object is serialised as GeoJSON, except for ArcGIS Hub's
 * envelope, which gives only its two corners: "[[x,y],[x,y]]". */
static const char *spatial_text(struct fc_json_map *map, const struct fc_json_view *value)
{
    struct fc_buf json = {};
    const char *type = fc_json_map_text(map, value, "type");
    bool envelope = type && fc_ascii_eq(fc_span_str(type), "envelope");
    if (!fc_json_view_is_object(value))
        return text_of(map, value);
    const struct fc_json_view *corners = envelope ? value->first : nullptr;
    while (corners && !fc_ascii_eq(corners->name, "coordinates"))
        corners = corners->next;
    fc_json_view_write(corners ? corners : value, &json);
    const char *text =
        json.failed ? "" : fc_json_map_sprintf(map, "%.*s", (int)json.len, (const char *)json.data);
    if (json.failed)
        map->err = FC_E_NOMEM;
    fc_buf_finish(&json);
    return text;
}

FC_JSON_SHAPE(location, FC_DCT "Location", FC_JSON_RULE("prefLabel|altLabel", PREF_LABEL, TEXT, 0),
              FC_JSON_RULE("geometry", LOCN_GEOMETRY, GEOMETRY, ONE),
              FC_JSON_RULE("bbox", FC_DCAT "bbox", GEOMETRY, ONE),
              FC_JSON_RULE("centroid", FC_DCAT "centroid", GEOMETRY, ONE));

/* "spatial" may be a location object, a URL, bare coordinates, a geometry (GeoJSON, GML or WKT) or
 * the name of a place. */
static void add_spatial(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                        const struct fc_json_view *value)
{
    struct fc_bbox box;
    if (fc_json_view_is_object(value) && !fc_json_view_get(value, "type")) { /* version 3 */
        const uint64_t before = map->statements;
        fc_json_map_nest(map, subject, property, &location, value);
        /* If the object yielded no statement, refer to the place by its identifier. */
        if (map->statements == before)
            fc_json_map_add(
                map, subject, property, FC_JSON_AS_RESOURCE,
                fc_json_map_text(map, value, "@id|identifier.@id|identifier.notation|identifier"));
        return;
    }
    const char *text = spatial_text(map, value);
    if (!text[0] || fc_ascii_begins(fc_span_str(text), "http")) {
        fc_json_map_add(map, subject, property, FC_JSON_AS_RESOURCE, text);
    } else if (!fc_coverage_add_coordinates(map, subject, property, text)) {
        fc_rdf_id node = fc_json_map_node(map, nullptr);
        bool is_geometry = strchr("{<", text[0]) || fc_bbox_parse(fc_span_str(text), &box);
        fc_json_map_link(map, subject, property, node);
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCT "Location");
        fc_json_map_add(map, node, is_geometry ? LOCN_GEOMETRY : PREF_LABEL,
                        is_geometry ? FC_JSON_AS_GEOMETRY : FC_JSON_AS_TEXT, text);
    }
}

/* In version 1.0 a publisher is a string. */
static void add_name(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *value)
{
    fc_json_map_add(map, subject, property, FC_JSON_AS_TEXT, fc_json_map_text(map, value, ""));
}

static const struct fc_json_shape publisher;

static const struct fc_json_rule publisher_rules[] = {
    FC_JSON_CUSTOM("name|prefLabel|", FC_FOAF "name", add_name, ONE),
    FC_JSON_NODE("subOrganizationOf", FC_ORG "subOrganizationOf", &publisher, ONE),
    FC_JSON_END,
};

static const struct fc_json_shape publisher = {FC_FOAF "Agent", publisher_rules};

FC_JSON_SHAPE(contact, FC_VCARD "Kind",
              FC_JSON_CUSTOM("fn|organization-name", FC_VCARD "fn", add_name, ONE),
              FC_JSON_RULE("hasEmail", FC_VCARD "hasEmail", MAILTO, 0));
FC_JSON_SHAPE(contacts, nullptr, FC_JSON_NODE("contactPoint", FC_DCAT "contactPoint", &contact, 0));

/* Version 1.0 has the name in contactPoint, and the address beside it. */
FC_JSON_SHAPE(flat_contact, FC_VCARD "Kind",
              FC_JSON_CUSTOM("contactPoint.fn|contactPoint|person", FC_VCARD "fn", add_name, ONE),
              FC_JSON_RULE("mbox", FC_VCARD "hasEmail", MAILTO, 0));
FC_JSON_SHAPE(other_id, ADMS "Identifier",
              FC_JSON_CUSTOM("", "http://www.w3.org/2004/02/skos/core#notation", add_identifier,
                             0));

#define ACCESS_URL "accessURL|downloadURL|accessService.endpointURL"
FC_JSON_SHAPE(distribution, FC_DCAT "Distribution",
              FC_JSON_RULE(ACCESS_URL, FC_DCAT "accessURL", IRI, 0),
              FC_JSON_RULE("downloadURL", FC_DCAT "downloadURL", IRI, 0),
              FC_JSON_CUSTOM("accessService", FC_DCAT "accessService", add_record_link, 0),
              FC_JSON_RULE("title", FC_DCT "title", TEXT, 0),
              FC_JSON_CUSTOM("description", FC_DCT "description", add_prose, 0),
              FC_JSON_RULE("format.prefLabel|format", FC_DCT "format", FORMAT, ONE),
              FC_JSON_RULE("mediaType", FC_DCAT "mediaType", MEDIA_TYPE, ONE),
              FC_JSON_RULE("byteSize", FC_DCAT "byteSize", COUNT, ONE),
              FC_JSON_RULE("issued", FC_DCT "issued", DATE, ONE),
              FC_JSON_RULE("modified", FC_DCT "modified", DATE, ONE),
              FC_JSON_RULE("language", FC_DCT "language", LANGUAGE, 0),
              FC_JSON_CUSTOM("conformsTo", FC_DCT "conformsTo", add_reference, 0),
              FC_JSON_CUSTOM("describedBy", FC_FOAF "page", add_reference, 0),
              FC_JSON_CUSTOM("page", FC_FOAF "page", add_reference, 0),
              FC_JSON_CUSTOM("license", FC_DCT "license", add_license, 0),
              FC_JSON_RULE("accessRights", FC_DCT "accessRights", ACCESS, ONE),
              FC_JSON_CUSTOM("rights", FC_DCT "rights", add_reference, 0),
              FC_JSON_CUSTOM("accessRestriction", FC_DCT "rights", add_reference, 0),
              FC_JSON_CUSTOM("useRestriction", FC_DCT "rights", add_reference, 0),
              FC_JSON_CUSTOM("cuiRestriction", FC_DCT "rights", add_reference, 0));

static void add_distribution(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                             const struct fc_json_view *value)
{
    /* In version 3, only a distribution can state the terms of a dataset that is not online. */
    if (fc_json_map_find(map, value,
                         ACCESS_URL "|license|accessRestriction|useRestriction|accessService"))
        fc_json_map_nest(map, subject, property, &distribution, value);
    else
        fc_catalogue_report_omission(map->catalogue, "a distribution without a URL");
}

/* Version 1.0 has a single file, and an API, in the record itself. */
FC_JSON_SHAPE(own_file, FC_DCAT "Distribution",
              FC_JSON_RULE("accessURL", FC_DCAT "accessURL", IRI, FC_JSON_RULE_REQUIRED),
              FC_JSON_RULE("format", FC_DCT "format", FORMAT, ONE));
FC_JSON_SHAPE(api, FC_DCAT "Distribution", FC_JSON_RULE("", FC_DCAT "accessURL", IRI, 0));
FC_JSON_SHAPE(implicit_distribution, nullptr,
              FC_JSON_NODE("", FC_DCAT "distribution", &own_file, 0));

static const struct fc_json_rule dataset_rules[] = {
    FC_JSON_RULE("title", FC_DCT "title", TEXT, 0),
    FC_JSON_CUSTOM("description", FC_DCT "description", add_prose, 0),
    FC_JSON_RULE("titleMap", FC_DCT "title", TEXT, 0),
    FC_JSON_RULE("descriptionMap", FC_DCT "description", TEXT, 0),
    FC_JSON_CUSTOM("identifier", FC_DCT "identifier", add_identifier, 0),
    FC_JSON_NODE("otherIdentifier", ADMS "identifier", &other_id, 0),
    FC_JSON_RULE("keyword", FC_DCAT "keyword", TEXT, FC_JSON_RULE_COMMAS),
    FC_JSON_CUSTOM("theme", FC_DCAT "theme", add_theme, 0),
    FC_JSON_CUSTOM("subject", FC_DCAT "theme", add_theme, 0),
    FC_JSON_RULE("version", FC_DCAT "version", PLAIN, ONE),
    FC_JSON_RULE("versionNotes", ADMS "versionNotes", TEXT, 0),
    FC_JSON_RULE("created", FC_DCT "created", DATE, ONE),
    FC_JSON_RULE("issued", FC_DCT "issued", DATE, ONE),
    FC_JSON_CUSTOM("modified", FC_DCT "modified", add_modified, ONE),
    FC_JSON_CUSTOM("accrualPeriodicity", FC_DCT "accrualPeriodicity", add_frequency, ONE),
    FC_JSON_RULE("language", FC_DCT "language", LANGUAGE, FC_JSON_RULE_COMMAS),
    FC_JSON_NODE("publisher", FC_DCT "publisher", &publisher, ONE),
    FC_JSON_NODE("creator", FC_DCT "creator", &publisher, 0),
    FC_JSON_NODE("contributor", FC_DCT "contributor", &publisher, 0),
    FC_JSON_NODE("rightsHolder", FC_DCT "rightsHolder", &publisher, 0),
    FC_JSON_RULE("accessLevel|accessRights", FC_DCT "accessRights", ACCESS, ONE),
    FC_JSON_CUSTOM("license", FC_DCT "license", add_license, 0),
    FC_JSON_CUSTOM("rights|accessLevelComment", FC_DCT "rights", add_reference, 0),
    FC_JSON_RULE("provenance", FC_DCT "provenance", RESOURCE, 0),
    FC_JSON_CUSTOM("spatial", FC_DCT "spatial", add_spatial, 0),
    FC_JSON_CUSTOM("temporal", FC_DCT "temporal", add_temporal, 0),
    FC_JSON_RULE("spatialResolutionInMeters", FC_DCAT "spatialResolutionInMeters", DECIMAL, ONE),
    FC_JSON_RULE("temporalResolution", FC_DCAT "temporalResolution", DURATION, ONE),
    FC_JSON_CUSTOM("landingPage|homepage", FC_DCAT "landingPage", add_reference, 0),
    FC_JSON_CUSTOM("describedBy|dataDictionary", FC_FOAF "page", add_reference, 0),
    FC_JSON_CUSTOM("page", FC_FOAF "page", add_reference, 0),
    FC_JSON_RULE("relation", FC_DCT "relation", RESOURCE, 0),
    FC_JSON_RULE("isReferencedBy", FC_DCT "isReferencedBy", RESOURCE, 0),
    FC_JSON_RULE("references", FC_DCT "references", RESOURCE, 0),
    FC_JSON_CUSTOM("conformsTo", FC_DCT "conformsTo", add_reference, 0),
    FC_JSON_RULE("bureauCode", POD "bureauCode", PLAIN, 0),
    FC_JSON_RULE("programCode", POD "programCode", PLAIN, 0),
    FC_JSON_RULE("endpointURL", FC_DCAT "endpointURL", IRI, 0),
    FC_JSON_RULE("endpointDescription", FC_DCAT "endpointDescription", RESOURCE, 0),
    FC_JSON_CUSTOM("servesDataset", FC_DCAT "servesDataset", add_record_link, 0),
    FC_JSON_CUSTOM("inSeries", FC_DCAT "inSeries", add_record_link, 0),
    FC_JSON_CUSTOM("seriesMember", FC_DCAT "seriesMember", add_record_link, 0),
    FC_JSON_CUSTOM("first", FC_DCAT "first", add_record_link, 0),
    FC_JSON_CUSTOM("last", FC_DCAT "last", add_record_link, 0),
    FC_JSON_CUSTOM("hasPart", FC_DCT "hasPart", add_record_link, 0),
    FC_JSON_CUSTOM("distribution", FC_DCAT "distribution", add_distribution, 0),
    FC_JSON_NODE("webService", FC_DCAT "distribution", &api, 0),
    FC_JSON_END,
};

void fc_data_json_describe(struct fc_json_map *map, fc_rdf_id node,
                           const struct fc_data_json_record *record)
{
    const struct fc_json_view *fields = record->fields;
    map->ctx = (void *)(uintptr_t)record;
    fc_json_map_describe(map, node, &(struct fc_json_shape){record->type, dataset_rules}, fields);
    /* Contacts are objects from version 1.1 on. Otherwise the contact, and below the only file, are
     * made from the record's own fields, as in version 1.0. */
    if (fc_json_map_find(map, fields, "contactPoint.hasEmail|contactPoint.organization-name"))
        fc_json_map_describe(map, node, &contacts, fields);
    else
        fc_json_map_nest(map, node, FC_DCAT "contactPoint", &flat_contact, fields);
    if (!fc_json_map_find(map, fields, "distribution"))
        fc_json_map_describe(map, node, &implicit_distribution, fields);
    map->ctx = nullptr;
}
