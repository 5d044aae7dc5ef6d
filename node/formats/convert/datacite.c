/* The mapping consists of rule tables (xml_map/xml_map.h). A rule gives a path in the XML, the RDF
 * property and the form of the value. `.once` applies it only while the subject lacks that
 * property. For the callbacks that map titles and credits, `.type` holds the path that they read.
 *
 * Paths resemble XPath: "a|b" is a child with either name, "p,q" is the matches of p and then of q,
 * and "[a=v]" and "[!a=v]" test an attribute.
 *
 * Empty values add no statement, and a node from fc_xml_child appears in the graph only once it
 * gets a statement. */
#include "node/formats/convert/datacite.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "node/formats/convert/oai_dc.h"
#include "node/formats/convert/xml_map/xml_map.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

#define ADMS "http://www.w3.org/ns/adms#"
#define SKOS "http://www.w3.org/2004/02/skos/core#"
#define WKT  "http://www.opengis.net/ont/geosparql#wktLiteral"

/* -- values ------------------------------------------------------------------------------------ */

/* The URL or URN for an identifier; NULL if it has none. */
static const char *identifier_url(struct fc_xml_map *map, const struct fc_xml_node *node)
{
    static const struct {
        const char *type, *prefix, *url;
    } resolvers[] = {{"DOI", "doi:", "https://doi.org/"},
                     {"Handle", "hdl:", "https://hdl.handle.net/"},
                     {"arXiv", "arxiv:", "https://arxiv.org/abs/"}};
    const char *type = fc_xml_text(node, "@identifierType,@relatedIdentifierType");
    const char *text = node ? node->text : "";
    if (fc_xml_is_url(text) || fc_ascii_begins(fc_span_str(text), "urn:"))
        return fc_xml_escape(map, text, false);
    for (size_t i = 0; text[0] && i < sizeof resolvers / sizeof resolvers[0]; i++) {
        if (strcasecmp(type, resolvers[i].type) == 0) {
            if (fc_ascii_begins(fc_span_str(text), resolvers[i].prefix))
                text += strlen(resolvers[i].prefix);
            return fc_xml_sprintf(map, "%s%s", resolvers[i].url, fc_xml_escape(map, text, false));
        }
    }
    return nullptr;
}

static void add_link(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    fc_xml_add_iri(map, subject, rule->property, identifier_url(map, node));
}

/* Adds a language or a format, depending on the rule's property: as an IRI if it is a known one,
 * and otherwise as text. */
static void add_code(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    bool language = strcmp(rule->property, FC_DCT "language") == 0;
    const struct fc_code *code =
        fc_code_find(language ? FC_CODES_LANGUAGE : FC_CODES_FORMAT, fc_span_str(node->text));
    if (code && code->iri)
        fc_xml_add_iri(map, subject, rule->property, code->iri);
    else
        fc_xml_add_text(map, subject, rule->property, node->text, nullptr);
}

/* Converts one rights element. The first case that applies decides:
 * 1. A known access level becomes dct:accessRights, unless the record already has one.
 * 2. A URL becomes dct:license if it seems to be a licence's, and otherwise dct:rights.
 * 3. The name of a known licence becomes dct:license, as an IRI if it has one.
 * 4. Any other text becomes a statement of rights. */
static void add_rights(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *url = fc_xml_text(node, "@rightsURI,@uri");
    const char *name = fc_xml_text(node, "@rightsIdentifier,.");
    const struct fc_code *access = fc_code_find(FC_CODES_ACCESS, fc_span_str(url[0] ? url : name));
    const struct fc_code *license = fc_oai_license_in(name);
    struct fc_xml_subject statement =
        fc_xml_child(subject, rule->property, FC_DCT "RightsStatement");
    if (access) {
        if (!fc_xml_has_property(subject, FC_DCT "accessRights"))
            fc_xml_add_iri(map, subject, FC_DCT "accessRights", access->iri);
    } else if (fc_xml_is_url(url)) {
        bool is_license =
            license || fc_oai_is_license_url(url) || !strcmp(node->name, "licenseCondition");
        fc_xml_add_iri(map, subject, is_license ? FC_DCT "license" : rule->property, url);
    } else if (license && license->iri) {
        fc_xml_add_iri(map, subject, FC_DCT "license", license->iri);
    } else if (license) {
        fc_xml_add_text(map, subject, FC_DCT "license", name, nullptr);
    } else {
        fc_xml_add_text(map, &statement, FC_DCT "description", node->text,
                        fc_xml_text(node, "@lang"));
    }
}

/* "2010/2020", with either end open, or a single date. */
static void add_period(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject period = fc_xml_child(subject, rule->property, FC_DCT "PeriodOfTime");
    const char *text = node->text;
    size_t len = strcspn(text, "/");
    fc_xml_add_date(map, &period, FC_DCAT "startDate", fc_xml_sprintf(map, "%.*s", (int)len, text));
    fc_xml_add_date(map, &period, FC_DCAT "endDate", text[len] ? text + len + 1 : text);
}

/* Adds a date, or the end of a range of dates. */
static void add_date(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *slash = strchr(node->text, '/');
    bool range = slash && slash == strrchr(node->text, '/');
    fc_xml_add_date(map, subject, rule->property, range ? slash + 1 : node->text);
}

/* DataCite 3 writes "latitude longitude" once or twice; 4 has an element for each number. */
static void add_box(struct fc_xml_map *map, struct fc_xml_subject *subject,
                    const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    char south[32], west[32], north[32], east[32];
    int count = sscanf(
        node->text, " %31[-+.0-9]%*[ ,\t\n]%31[-+.0-9]%*[ ,\t\n]%31[-+.0-9]%*[ ,\t\n]%31[-+.0-9]",
        south, west, north, east);
    (void)rule;
    if (count == 2) { /* a point */
        fc_xml_add_box(map, subject, (const char *[]){west, south, west, south});
        return;
    }
    if (count == 4) {
        fc_xml_add_box(map, subject, (const char *[]){west, south, east, north});
        return;
    }
    /* In DataCite 4, a point supplies both sides of each axis. The fallback "." passes on the
     * element's own text, so that a text that could not be parsed above is reported. */
    fc_xml_add_box(map, subject,
                   (const char *[]){fc_xml_text(node, "westBoundLongitude|pointLongitude,."),
                                    fc_xml_text(node, "southBoundLatitude|pointLatitude"),
                                    fc_xml_text(node, "eastBoundLongitude|pointLongitude"),
                                    fc_xml_text(node, "northBoundLatitude|pointLatitude")});
}

/* Each polygon is a location of its own. Its ring is closed if the record leaves it open. */
static void add_polygon(struct fc_xml_map *map, struct fc_xml_subject *subject,
                        const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject place = fc_xml_child(subject, rule->property, FC_DCT "Location");
    struct fc_buf ring = {};
    const char *first = nullptr, *last = nullptr;
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "polygonPoint"); *at;
         at++) {
        last = fc_xml_sprintf(map, "%s %s", fc_xml_text(*at, "pointLongitude"),
                              fc_xml_text(*at, "pointLatitude"));
        fc_buf_text(&ring, first ? "," : "POLYGON((");
        fc_buf_text(&ring, last);
        if (!first)
            first = last;
    }
    if (first)
        fc_buf_text(&ring, strcmp(first, last) == 0 ? "))" : fc_xml_sprintf(map, ",%s))", first));
    fc_buf_append(&ring, "", 1);
    if (ring.failed)
        map->err = FC_E_NOMEM;
    else
        fc_xml_add_typed(map, &place, "http://www.w3.org/ns/locn#geometry", (const char *)ring.data,
                         WKT);
    fc_buf_finish(&ring);
}

/* Handles one <format> in a record's <formats>. If the record has a landing page and lists no
 * files, each distinct format becomes a distribution at that page. Otherwise it is added to the
 * record itself. */
static void add_distribution(struct fc_xml_map *map, struct fc_xml_subject *subject,
                             const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const struct fc_xml_node *record = node->parent->parent;
    const char *page = identifier_url(map, fc_xml_first(record, "identifier"));
    struct fc_xml_subject distribution =
        fc_xml_child(subject, FC_DCAT "distribution", FC_DCAT "Distribution");
    const struct fc_xml_node *earlier = node->parent->children;
    while (earlier != node && strcmp(earlier->text, node->text) != 0)
        earlier = earlier->next;
    if (earlier != node || !node->text[0])
        return; /* empty or repeated: Dataverse lists the format of each file */
    bool needs_distribution = page && !fc_xml_first(record, "file");
    if (needs_distribution)
        fc_xml_add_iri(map, &distribution, FC_DCAT "accessURL", page);
    add_code(map, needs_distribution ? &distribution : subject, node, rule);
}

/* -- the mapping ------------------------------------------------------------------------------- */

#define CALL(path, property, function) FC_XML_RULE(path, property, FC_XML_CALL, .call = (function))
#define DATE(path, property)                                                                       \
    FC_XML_RULE(path, property, FC_XML_CALL, .call = add_date, .once = true)
#define NODE(path, property, class, table)                                                         \
    FC_XML_RULE(path, property, FC_XML_NODE, .type = (class), .rules = (table))
#define RELATED(condition) "relatedIdentifiers/relatedIdentifier[" condition "]"

static const struct fc_xml_rule agent[] = {
    FC_XML_RULE("creatorName|contributorName", FC_FOAF "name", FC_XML_PLAIN),
    FC_XML_RULE("familyName", FC_FOAF "name", FC_XML_PLAIN, .once = true),
    FC_XML_RULE("nameIdentifier", FC_DCT "identifier", FC_XML_PLAIN, .once = true),
    FC_XML_RULE("affiliation", FC_ORG "memberOf", FC_XML_AGENT), FC_XML_END};

static const struct fc_xml_rule contact[] = {
    FC_XML_RULE("contributorName", FC_VCARD "fn", FC_XML_PLAIN), FC_XML_END};

static const struct fc_xml_rule other_identifier[] = {
    FC_XML_RULE(".", SKOS "notation", FC_XML_PLAIN), FC_XML_END};

static const struct fc_xml_rule location[] = {
    FC_XML_RULE("geoLocationPlace", SKOS "prefLabel", FC_XML_TEXT),
    CALL("geoLocationBox|geoLocationPoint", nullptr, add_box), FC_XML_END};

static const struct fc_xml_rule attached_file[] = {
    FC_XML_RULE(".", FC_DCAT "accessURL", FC_XML_IRI),
    FC_XML_RULE(".", FC_DCAT "downloadURL", FC_XML_IRI),
    CALL("@mimeType", FC_DCT "format", add_code), FC_XML_END};

static const struct fc_xml_rule resource[] = {
    FC_XML_RULE("identifier", FC_DCT "identifier", FC_XML_PLAIN),
    CALL("identifier", FC_DCAT "landingPage", add_link),
    NODE("alternateIdentifiers/*", ADMS "identifier", ADMS "Identifier", other_identifier),
    FC_XML_RULE(
        ".", nullptr, FC_XML_CALL, .call = fc_xml_map_titles,
        .type = "titles/title[!titleType=AlternativeTitle|Subtitle|Other|TranslatedTitle],titles/"
                "title[titleType=TranslatedTitle]"),
    FC_XML_RULE("titles/title", FC_DCT "title", FC_XML_TEXT, .once = true),
    FC_XML_RULE("titles/title[titleType=AlternativeTitle|Subtitle|Other]", FC_DCT "alternative",
                FC_XML_TEXT),
    FC_XML_RULE("descriptions/description,description", FC_DCT "description", FC_XML_TEXT),
    NODE("creators/creator", FC_DCT "creator", FC_FOAF "Agent", agent),
    FC_XML_RULE(".", nullptr, FC_XML_CALL, .call = fc_xml_map_credit,
                .type = "creators/*/creatorName"),
    NODE("contributors/*[!contributorType=ContactPerson]", FC_DCT "contributor", FC_FOAF "Agent",
         agent),
    NODE("contributors/*[contributorType=ContactPerson]", FC_DCAT "contactPoint", FC_VCARD "Kind",
         contact),
    FC_XML_RULE("publisher", FC_DCT "publisher", FC_XML_AGENT, .once = true),
    FC_XML_RULE("fundingReferences/*/funderName", "http://schema.org/funder", FC_XML_AGENT),
    FC_XML_RULE("subjects/subject", FC_DCAT "keyword", FC_XML_TEXT),
    FC_XML_RULE("subjects/subject/@valueURI", FC_DCT "subject", FC_XML_IRI),
    DATE("dates/date[dateType=Issued],publicationYear", FC_DCT "issued"),
    DATE("dates/date[dateType=Updated]", FC_DCT "modified"),
    DATE("dates/date[dateType=Created]", FC_DCT "created"),
    DATE("dates/date[dateType=Available]", FC_DCT "available"),
    CALL("dates/date[dateType=Collected|Coverage]", FC_DCT "temporal", add_period),
    CALL("language", FC_DCT "language", add_code),
    FC_XML_RULE("resourceType/@uri", FC_DCT "type", FC_XML_IRI),
    FC_XML_RULE("resourceType,resourceType/@resourceTypeGeneral", FC_DCT "type", FC_XML_PLAIN,
                .once = true),
    FC_XML_RULE("version", FC_DCAT "version", FC_XML_PLAIN, .once = true),
    CALL("rightsList/rights,rights,licenseCondition", FC_DCT "rights", add_rights),
    NODE("geoLocations/geoLocation", FC_DCT "spatial", FC_DCT "Location", location),
    CALL("geoLocations/**/geoLocationPolygon", FC_DCT "spatial", add_polygon),
    CALL("formats/format", FC_DCT "format", add_distribution),
    NODE("file", FC_DCAT "distribution", FC_DCAT "Distribution", attached_file),
    CALL(RELATED("relationType=IsCitedBy|IsReferencedBy"), FC_DCT "isReferencedBy", add_link),
    CALL(RELATED("relationType=IsDocumentedBy|IsDescribedBy"), FC_FOAF "page", add_link),
    CALL(RELATED("relationType=IsDerivedFrom"), FC_DCT "source", add_link),
    CALL(RELATED("relationType=IsVersionOf"), FC_DCT "isVersionOf", add_link),
    CALL(RELATED("!relationType=IsCitedBy|IsReferencedBy|IsDocumentedBy|IsDescribedBy|"
                 "IsDerivedFrom|IsVersionOf"),
         FC_DCT "relation", add_link),
    FC_XML_END};

/* -- records ----------------------------------------------------------------------------------- */

struct reader {
    struct fc_catalogue *catalogue;
    const char *key; /* NULL: from the identifier */
    uint64_t records;
};

/* The type is optional in DataCite 3, which was made for data. */
static bool is_dataset(const struct fc_xml_node *record)
{
    const char *general = fc_xml_text(record, "resourceType/@resourceTypeGeneral");
    return !fc_xml_first(record, "resourceType") || fc_oai_is_dataset_type(general) ||
           fc_oai_is_dataset_type(fc_xml_text(record, "resourceType/@uri,resourceType"));
}

static bool is_record(void *ctx, const char *name, const char **attributes, unsigned depth)
{
    (void)ctx, (void)attributes, (void)depth;
    const char *colon = strchr(name, ':');
    return strcmp(colon ? colon + 1 : name, "resource") == 0;
}

static enum fc_err add_record(void *ctx, const struct fc_xml_node *record)
{
    struct reader *reader = ctx;
    struct fc_xml_map map = {.rdf = reader->catalogue->rdf,
                             .diagnostics = &reader->catalogue->odds};
    struct fc_xml_subject subject = {
        .iri = reader->key ? reader->key : identifier_url(&map, fc_xml_first(record, "identifier")),
        .type = is_dataset(record) ? FC_DCAT "Dataset" : FC_DCAT "Resource"};
    if (subject.iri && !fc_iri_ok(subject.iri))
        subject.iri = nullptr;
    fc_xml_map(&map, &subject, record, resource);
    if (subject.added)
        reader->records++;
    return fc_xml_map_finish(&map);
}

enum fc_err fc_datacite_add(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes,
                            struct fc_error *error)
{
    struct reader reader = {catalogue, key, 0};
    struct fc_xml_records records = {.ctx = &reader, .is_record = is_record, .each = add_record};
    enum fc_err err = fc_xml_records_read(bytes, &records, &catalogue->odds, error);
    catalogue->inventory.unidentified += records.skipped;
    if (err == FC_OK && reader.records == 0) {
        fc_rdf_say(error, 0, 0, "it has no DataCite <resource> element with content");
        err = FC_E_FORMAT;
    }
    return err;
}

/* Looks for DataCite's namespace and a <resource> element near the start. The namespace alone is
 * not enough, because RDF files may mention it too. */
static bool detect(struct fc_span text)
{
    text.len = text.len < 8192 ? text.len : 8192;
    return fc_span_contains(text, "datacite.org/schema/kernel-") &&
           !fc_span_contains(text, ":RDF") &&
           (fc_span_contains(text, "<resource") || fc_span_contains(text, ":resource ") ||
            fc_span_contains(text, ":resource>"));
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    return fc_datacite_add(catalogue, nullptr, file->bytes, error);
}

const struct fc_converter fc_datacite_converter = {"datacite", detect, convert};
