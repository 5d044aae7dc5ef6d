/* The mapping consists of rule tables (json_map/json_map.h). A rule gives a path in the JSON, the
 * RDF property, the form of the value, and flags. In a path, "a.b" is a nested member, "a|b" takes
 * the first that has a value, and "" is the current value. A shape is a class with the rules for a
 * node of that class. The add_* functions handle fields that need more than a rule. */
#include "node/formats/convert/ogc_record.h"

#include "node/formats/convert/json_map/sequence.h"
#include "node/formats/convert/json_map/skim.h"
#include "store/model/codes/codes.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

#define GEODCAT "http://data.europa.eu/930/"
#define SKOS    "http://www.w3.org/2004/02/skos/core#"

enum { ONE = FC_JSON_RULE_ONE, REQUIRED = FC_JSON_RULE_REQUIRED };

FC_JSON_SHAPE(agent, FC_FOAF "Agent",
              FC_JSON_RULE("organization|name", FC_FOAF "name", TEXT, REQUIRED),
              FC_JSON_RULE("emails.value", FC_FOAF "mbox", MAILTO, 0));
FC_JSON_SHAPE(contact, FC_VCARD "Kind", FC_JSON_RULE("name|organization", FC_VCARD "fn", TEXT, 0),
              FC_JSON_RULE("organization", FC_VCARD "organization-name", TEXT, 0),
              FC_JSON_RULE("emails.value", FC_VCARD "hasEmail", MAILTO, 0),
              FC_JSON_RULE("links.href.url|links.href", FC_VCARD "hasURL", IRI, 0));
FC_JSON_SHAPE(place, FC_DCT "Location",
              FC_JSON_RULE("", "http://www.w3.org/ns/locn#geometry", GEOMETRY, ONE));
FC_JSON_SHAPE(other_id, "http://www.w3.org/ns/adms#Identifier",
              FC_JSON_RULE("value", SKOS "notation", PLAIN, ONE | REQUIRED),
              FC_JSON_RULE("scheme", "http://www.w3.org/ns/adms#schemeAgency", PLAIN, ONE));
FC_JSON_SHAPE(distribution, FC_DCAT "Distribution",
              FC_JSON_RULE("href", FC_DCAT "accessURL", IRI, ONE),
              FC_JSON_RULE("title|name", FC_DCT "title", TEXT, 0),
              FC_JSON_RULE("description", FC_DCT "description", TEXT, 0),
              FC_JSON_RULE("type", FC_DCAT "mediaType", MEDIA_TYPE, ONE),
              FC_JSON_RULE("length", FC_DCAT "byteSize", COUNT, ONE));

static bool has_role(const struct fc_json_view *party, const char *role)
{
    const struct fc_json_view *roles = fc_json_view_get(party, "roles");
    for (const struct fc_json_view *item = fc_json_view_first(roles); item;
         item = fc_json_view_after(roles, item)) {
        if (fc_json_view_text(item) && fc_ascii_eq(item->text, role))
            return true;
    }
    return false;
}

/* Every party is a contact point, and an agent for each of its roles. */
static void add_party(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      const struct fc_json_view *party)
{
    static const char *const roles[][2] = {
        {"creator", FC_DCT "creator"},          {"author", FC_DCT "creator"},
        {"producer", FC_DCT "creator"},         {"contributor", FC_DCT "contributor"},
        {"owner", FC_DCT "rightsHolder"},       {"licensor", FC_DCT "rightsHolder"},
        {"originator", GEODCAT "originator"},   {"custodian", GEODCAT "custodian"},
        {"distributor", GEODCAT "distributor"}, {"processor", GEODCAT "processor"}};
    fc_json_map_nest(map, subject, property, &contact, party);
    for (size_t i = 0; i < sizeof roles / sizeof roles[0]; i++)
        if (has_role(party, roles[i][0]))
            fc_json_map_nest(map, subject, roles[i][1], &agent, party);
}

/* DCAT-AP allows only one publisher. The roles are tried in order of preference, and the search
 * ends as soon as a party has added a statement. */
static void add_publisher(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_json_view *properties)
{
    static const char *const roles[] = {"publisher", "host", "owner", "pointOfContact"};
    const struct fc_json_view *parties = fc_json_view_get(properties, "contacts");
    const uint64_t before = map->statements;
    for (size_t i = 0; i < sizeof roles / sizeof roles[0]; i++) {
        for (const struct fc_json_view *party = fc_json_view_first(parties);
             party && map->statements == before; party = fc_json_view_after(parties, party)) {
            if (has_role(party, roles[i]))
                fc_json_map_nest(map, subject, property, &agent, party);
        }
    }
}

/* ".." and null stand for an open end. */
static void add_time(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *time)
{
    const struct fc_json_view *interval = fc_json_view_get(time, "interval");
    const char *start = fc_json_map_text(map, time, "timestamp|date"), *end = start;
    if (fc_json_view_is_array(interval) && interval->count == 2) {
        start =
            fc_json_view_is(interval->first, "..") ? nullptr : fc_json_view_text(interval->first);
        end = fc_json_view_is(interval->first->next, "..")
                  ? nullptr
                  : fc_json_view_text(interval->first->next);
    }
    if (start || end) {
        fc_rdf_id node = fc_json_map_node(map, nullptr);
        fc_json_map_add(map, node, FC_RDF_TYPE, FC_JSON_AS_IRI, FC_DCT "PeriodOfTime");
        fc_json_map_add(map, node, FC_DCAT "startDate", FC_JSON_AS_DATE, start);
        fc_json_map_add(map, node, FC_DCAT "endDate", FC_JSON_AS_DATE, end);
        fc_json_map_link(map, subject, property, node);
    }
}

FC_JSON_SHAPE(linked_licenses, nullptr,
              FC_JSON_RULE("links[rel=license].href", FC_DCT "license", LICENSE, 0));

/* Adds the licence that the record names if it is a known one, else its licence links, else the
 * name as written. The names "other" and "various" only refer to the links. */
static void add_licenses(struct fc_json_map *map, fc_rdf_id subject,
                         const struct fc_json_view *record)
{
    const char *name = fc_json_map_text(map, record, "properties.license");
    const char *link = fc_json_map_text(map, record, "links[rel=license].href");
    if (name && (strcmp(name, "other") == 0 || strcmp(name, "various") == 0))
        name = nullptr;
    if (link && !(name && fc_code_find(FC_CODES_LICENSE, fc_span_str(name))))
        fc_json_map_describe(map, subject, &linked_licenses, record);
    else
        fc_json_map_add(map, subject, FC_DCT "license", FC_JSON_AS_LICENSE, name);
}

/* The property for each link relation; NULL if such a link is not converted here. Links with any
 * other relation, or none, lead to the data. */
static const char *const relations[][2] = {{"self", nullptr},
                                           {"alternate", nullptr},
                                           {"collection", nullptr},
                                           {"root", nullptr},
                                           {"parent", nullptr},
                                           {"license", nullptr},
                                           {"profile", nullptr},
                                           {"canonical", FC_DCAT "landingPage"},
                                           {"about", FC_DCAT "landingPage"},
                                           {"information", FC_FOAF "page"},
                                           {"describedby", FC_FOAF "page"},
                                           {"service-doc", FC_FOAF "page"},
                                           {"help", FC_FOAF "page"},
                                           {"copyright", FC_FOAF "page"},
                                           {"terms-of-service", FC_FOAF "page"},
                                           {"author", FC_DCT "relation"},
                                           {"via", FC_DCT "source"},
                                           {"related", FC_DCT "relation"},
                                           {"cite-as", FC_DCT "relation"},
                                           {"preview", FC_FOAF "depiction"},
                                           {"icon", FC_FOAF "depiction"}};

struct record {
    const struct fc_json_view *fields;
    bool is_service;
};

/* Converts a link by its relation. A link to the data becomes a service's endpoint, or else a
 * distribution. */
static void add_link(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     const struct fc_json_view *link)
{
    struct record *record = map->ctx;
    const char *href = fc_json_map_text(map, link, "href");
    const char *rel = fc_json_map_text(map, link, "rel");
    const char *protocol = fc_json_map_text(map, link, "protocol");
    for (size_t i = 0; rel && i < sizeof relations / sizeof relations[0]; i++) {
        if (strcmp(rel, relations[i][0]) == 0) {
            if (relations[i][1])
                fc_json_map_add(map, subject, relations[i][1], FC_JSON_AS_IRI, href);
            return;
        }
    }
    if (!href)
        return;
    if (record->is_service) {
        fc_json_map_add(map, subject, FC_DCAT "endpointURL", FC_JSON_AS_IRI, href);
        return;
    }

    fc_rdf_id node = fc_json_map_node(map, nullptr);
    fc_json_map_describe(map, node, &distribution, link);
    if (rel && (strcmp(rel, "enclosure") == 0 || strcmp(rel, "download") == 0))
        fc_json_map_add(map, node, FC_DCAT "downloadURL", FC_JSON_AS_IRI, href);
    const char *format = protocol ? protocol : fc_json_map_text(map, link, "type");
    const struct fc_code *code =
        format ? fc_code_find(FC_CODES_FORMAT, fc_span_str(format)) : nullptr;
    fc_json_map_add(map, node, FC_DCT "format", FC_JSON_AS_FORMAT, code ? format : nullptr);
    add_licenses(map, node, record->fields);
    fc_json_map_link(map, subject, property, node);
}

static const struct fc_json_rule rules[] = {
    FC_JSON_RULE("id", FC_DCT "identifier", PLAIN, ONE),
    FC_JSON_RULE("properties.title", FC_DCT "title", TEXT, 0),
    FC_JSON_RULE("properties.description", FC_DCT "description", TEXT, 0),
    FC_JSON_RULE("properties.type", FC_DCT "type", RESOURCE, ONE),
    FC_JSON_RULE("properties.keywords", FC_DCAT "keyword", TEXT, 0),
    FC_JSON_RULE("properties.themes.concepts.url", FC_DCAT "theme", THEME, 0),
    FC_JSON_RULE("properties.themes.concepts.title|properties.themes.concepts.id|"
                 "properties.themes.concepts",
                 FC_DCAT "theme", THEME, 0),
    FC_JSON_RULE("properties.created|properties.recordCreated", FC_DCT "issued", DATE, ONE),
    FC_JSON_RULE("properties.updated|properties.recordUpdated", FC_DCT "modified", DATE, ONE),
    FC_JSON_RULE("properties.resourceLanguages.code|properties.language.code|properties.language",
                 FC_DCT "language", LANGUAGE, 0),
    FC_JSON_RULE("properties.version", FC_DCAT "version", PLAIN, ONE),
    FC_JSON_RULE("properties.rights", FC_DCT "rights", RESOURCE, ONE),
    FC_JSON_RULE("properties.formats.name|properties.formats.mediaType|properties.formats",
                 FC_DCT "format", FORMAT, 0),
    FC_JSON_NODE("properties.externalIds", "http://www.w3.org/ns/adms#identifier", &other_id, 0),
    FC_JSON_CUSTOM("properties.contacts", FC_DCAT "contactPoint", add_party, 0),
    FC_JSON_CUSTOM("properties", FC_DCT "publisher", add_publisher, ONE),
    FC_JSON_NODE("geometry", FC_DCT "spatial", &place, ONE),
    FC_JSON_CUSTOM("time", FC_DCT "temporal", add_time, ONE),
    FC_JSON_CUSTOM("links", FC_DCAT "distribution", add_link, 0),
    FC_JSON_END};

/* The type is a word, or an IRI that ends in one. A record without a type is a dataset. */
static const char *class_of(const char *type)
{
    static const char *const classes[][2] = {{"series", FC_DCAT "DatasetSeries"},
                                             {"service", FC_DCAT "DataService"},
                                             {"dataset", FC_DCAT "Dataset"},
                                             {"collection", FC_DCAT "Dataset"}};
    for (size_t i = 0; type && i < sizeof classes / sizeof classes[0]; i++)
        if (strcasestr(type, classes[i][0]))
            return classes[i][1];
    return type ? FC_DCAT "Resource" : FC_DCAT "Dataset";
}

/* Returns ITEMS/ID, where `items` is the URL of the collection's items, or is derived from the
 * record's "self" link. Failing that, returns the id if it is an IRI, or else a URN made from
 * it. */
static const char *key_of(struct fc_json_map *map, struct fc_span items, const char *id,
                          const char *self)
{
    const char *items_path = self ? strstr(self, "/items/") : nullptr;
    if (items.len == 0 && items_path)
        items = fc_span(self, (size_t)(items_path - self) + strlen("/items"));
    if (fc_iri_is_absolute(items) && fc_rdf_iri_ok(items)) {
        return fc_json_map_sprintf(map, "%.*s/%s", (int)items.len, (const char *)items.data,
                                   fc_json_map_escape(map, id));
    }
    if (fc_iri_is_absolute(fc_span_str(id)) && fc_rdf_iri_ok(fc_span_str(id)))
        return id;
    bool uuid = strlen(id) == 36 && strspn(id, "0123456789abcdefABCDEF-") == 36;
    return fc_json_map_sprintf(map, "urn:%s:%s", uuid ? "uuid" : "ogc-record",
                               fc_json_map_escape(map, id));
}

void fc_ogc_record_add(struct fc_json_map *map, struct fc_span items,
                       const struct fc_json_view *fields)
{
    const char *id = fc_json_map_text(map, fields, "id");
    const char *self = fc_json_map_text(map, fields, "links[rel=self].href");
    if (!id) {
        fc_json_map_report(map, "the record is skipped: it has no id");
        fc_inventory_record(&map->catalogue->inventory, map->record, nullptr);
        map->catalogue->inventory.unidentified++;
        return;
    }

    const char *key = key_of(map, items, id, self);
    /* `original` is the URL of the record's JSON. Only adding this record puts that IRI into the
     * graph, whereas other records may link to `key`. So finding it there shows a repetition. */
    const char *original = items.len > 0 ? fc_json_map_sprintf(map, "%s?f=json", key) : self;
    if (map->err != FC_OK ||
        (items.len > 0 && fc_rdf_find_iri(map->catalogue->rdf, original) != FC_RDF_NONE)) {
        return;
    }

    const struct fc_json_shape shape = {class_of(fc_json_map_text(map, fields, "properties.type")),
                                        rules};
    struct record record = {.fields = fields,
                            .is_service = strcmp(shape.type, FC_DCAT "DataService") == 0};
    map->record = id;
    map->ctx = &record;
    map->base = fc_ascii_begins(fc_span_str(key), "http") ? key : nullptr;
    map->language = fc_json_map_text(map, fields, "properties.language.code");

    fc_rdf_id node = fc_json_map_node(map, key);
    fc_json_map_describe(map, node, &shape, fields);
    add_licenses(map, node, fields);
    fc_json_map_add(map, node, FC_FOAF "isPrimaryTopicOf", FC_JSON_AS_IRI, original);
    fc_inventory_record(&map->catalogue->inventory, id, key);

    map->ctx = nullptr;
    map->base = map->language = nullptr;
}

/* -- files ------------------------------------------------------------------------------------- */

static bool has_member(struct fc_span object, const char *name)
{
    return fc_json_skim_member(object, name).len > 0;
}

/* Distinguishes a record from the features of a map, which may have a title and a type too. */
static bool is_record(struct fc_span feature)
{
    const struct fc_span properties = fc_json_skim_member(feature, "properties");
    const struct fc_span conforms = fc_json_skim_member(feature, "conformsTo");
    if (conforms.len > 0 && memmem(conforms.data, conforms.len, "ogcapi-records", 14))
        return properties.len > 0;
    if (!has_member(feature, "id") || !has_member(feature, "links") ||
        !has_member(properties, "title") || !has_member(properties, "type"))
        return false;
    return has_member(feature, "time") || has_member(properties, "keywords") ||
           has_member(properties, "themes") || has_member(properties, "contacts") ||
           has_member(properties, "externalIds");
}

static bool detect(struct fc_span text)
{
    enum { SAMPLE = 20 };
    struct fc_json_skim skim;
    struct fc_span feature;
    if (!fc_json_skim_open(&skim, fc_json_skim_member(text, "features")))
        return is_record(text);
    for (int i = 0; i < SAMPLE && fc_json_skim_next(&skim, nullptr, &feature); i++)
        if (is_record(feature))
            return true;
    return false;
}

static void add_feature(struct fc_json_map *map, struct fc_json_sequence *sequence,
                        struct fc_span text)
{
    const struct fc_json_view *record = fc_json_sequence_load(sequence, map, text);
    if (record)
        fc_ogc_record_add(map, fc_span(nullptr, 0), record);
}

static void add_value(struct fc_json_map *map, const struct fc_catalogue_file *file,
                      struct fc_json_sequence *sequence, struct fc_span value)
{
    uint64_t total;
    struct fc_json_skim skim;
    bool is_list = fc_json_skim_open(&skim, fc_json_skim_member(value, "features"));
    (void)file;
    if (is_list) {
        struct fc_span feature;
        while (fc_json_skim_next(&skim, nullptr, &feature))
            add_feature(map, sequence, feature);
    } else {
        add_feature(map, sequence, value);
    }

    sequence->malformed_at = is_list && skim.broken ? skim.at : nullptr;
    if (fc_json_skim_count(fc_json_skim_member(value, "numberMatched"), &total))
        fc_json_sequence_add_total(map, total);
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    return fc_json_sequence_convert(catalogue, file, add_value, error);
}

const struct fc_converter fc_ogc_records_converter = {"ogc-records", detect, convert};
