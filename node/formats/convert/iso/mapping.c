/* The mapping table from ISO 19139 and ISO 19115-3 to GeoDCAT-AP. */
#include "node/formats/convert/iso/internal.h"

#define CODE_LIST FC_ISO_INSPIRE "metadata-codelist/"

/* DCAT-AP allows one date of each kind: the last revision, and the first of any other. The rule's
 * `type` is the ISO date type. */
static void add_date(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    int order = strcmp(rule->property, FC_DCT "modified") == 0 ? 1 : -1;
    const char *best = "";
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "date/*"); *at; at++) {
        const char *date = fc_iso_value_at(*at, "date");
        if (date[0] && strcasecmp(fc_iso_value_at(*at, "dateType"), rule->type) == 0 &&
            (!best[0] || (order > 0 ? strcmp(date, best) > 0 : strcmp(date, best) < 0))) {
            best = date;
        }
    }
    fc_xml_add_date(map, subject, rule->property, best);
}

static void add_identifier(struct fc_xml_map *map, struct fc_xml_subject *subject,
                           const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *code = fc_iso_value_at(node, "code"), *space = fc_iso_value_at(node, "codeSpace");
    const char *href = fc_iso_href(fc_xml_first(node, "code"));
    if (code[0] && fc_xml_is_url(space) && !fc_xml_is_url(code)) {
        const char *separator = strchr("/#=:", space[strlen(space) - 1]) ? "" : "/";
        code = fc_xml_format(map, "%s%s%s", space, separator, code);
    }
    fc_xml_add_text(map, subject, rule->property, code[0] ? code : href, NULL);
}

static void add_frequency(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject other = {
        .type = FC_DCT "Frequency", .parent = subject, .property = rule->property};
    if (!fc_iso_add_code(map, subject, rule->property, FC_CODES_FREQUENCY, fc_iso_value(node)))
        fc_xml_add_text(map, &other, FC_ISO_LABEL, fc_xml_text(node, "*,*/@codeListValue"), NULL);
}

static void add_status(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    static const char *const statuses[][2] = {
        {"completed", "COMPLETED"},   {"final", "COMPLETED"},          {"obsolete", "DEPRECATED"},
        {"deprecated", "DEPRECATED"}, {"superseded", "DEPRECATED"},    {"planned", "DEVELOP"},
        {"withdrawn", "WITHDRAWN"},   {"underDevelopment", "DEVELOP"}, {"retired", "WITHDRAWN"}};
    for (size_t i = 0; i < sizeof statuses / sizeof statuses[0]; i++) {
        if (strcasecmp(fc_iso_value(node), statuses[i][0]) == 0) {
            fc_xml_add_iri(map, subject, rule->property,
                           fc_xml_format(map, "%s%s", rule->type, statuses[i][1]));
        }
    }
}

/* A coordinate reference system: a URL, "EPSG:4326", "4326" in the code space EPSG, or a name. */
static void add_system(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject named = {
        .type = FC_DCT "Standard", .parent = subject, .property = rule->property};
    const char *code = fc_iso_value_at(node, "code"),
               *href = fc_iso_href(fc_xml_first(node, "code"));
    const char *number = strrchr(code, ':') ? strrchr(code, ':') + 1 : code;
    int digits = (int)strspn(number, "0123456789");
    bool epsg = strcasestr(code, "EPSG") || strcasestr(fc_iso_value_at(node, "codeSpace"), "EPSG");
    if (fc_xml_is_url(href) || fc_xml_is_url(code)) {
        fc_xml_add_iri(map, subject, rule->property, fc_xml_is_url(href) ? href : code);
    } else if (epsg && digits >= 4) {
        fc_xml_add_iri(
            map, subject, rule->property,
            fc_xml_format(map, "http://www.opengis.net/def/crs/EPSG/0/%.*s", digits, number));
    } else {
        fc_xml_add_text(map, &named, FC_DCT "title", code, NULL);
    }
}

static void add_standard(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject standard = {
        .type = FC_DCT "Standard", .parent = subject, .property = rule->property};
    const char *href = fc_xml_text(node, "*/title/Anchor/@href,@href");
    if (fc_xml_is_url(href))
        fc_xml_add_iri(map, subject, rule->property, href);
    else
        fc_iso_add_texts(map, &standard, FC_DCT "title", fc_xml_first(node, "*/title"));
}

static void add_scale(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    if (node->text[0])
        fc_xml_add_text(map, subject, rule->property, fc_xml_format(map, "1:%s", node->text), NULL);
}

static const struct fc_xml_rule citation[] = {
    FC_ISO_CALL("title", FC_DCT "title", fc_iso_texts),
    FC_ISO_CALL("alternateTitle", FC_DCT "alternative", fc_iso_texts),
    FC_ISO_CALL(".", FC_DCT "created", add_date, .type = "creation"),
    FC_ISO_CALL(".", FC_DCT "issued", add_date, .type = "publication"),
    FC_ISO_CALL(".", FC_DCT "modified", add_date, .type = "revision"),
    FC_ISO_CALL(".", FC_DCT "modified", add_date, .type = "lastUpdate", .once = true),
    FC_ISO_CALL("edition", FC_DCAT "version", fc_iso_plain, .once = true),
    FC_ISO_CALL("identifier/*", FC_DCT "identifier", add_identifier),
    FC_XML_END};

static const struct fc_xml_rule identification[] = {
    FC_XML_RULE("citation/*", NULL, FC_XML_NODE, .rules = citation),
    FC_ISO_CALL("abstract,purpose", FC_DCT "description", fc_iso_texts, .once = true),
    FC_ISO_CALL("purpose", FC_ISO_GEODCAT "purpose", fc_iso_texts),
    FC_ISO_CALL("supplementalInformation", "http://www.w3.org/2000/01/rdf-schema#comment",
                fc_iso_texts),
    FC_ISO_CALL("status", "http://www.w3.org/ns/adms#status", add_status, .once = true,
                .type = "http://publications.europa.eu/resource/authority/dataset-status/"),
    FC_ISO_CALL("language,defaultLocale|otherLocale/*/language", FC_DCT "language",
                fc_iso_language_iri),
    FC_ISO_CALL("descriptiveKeywords|keywords/*", NULL, fc_iso_keywords),
    FC_ISO_CALL("topicCategory", FC_ISO_GEODCAT "topicCategory", fc_iso_topic),
    FC_ISO_CALL("resourceMaintenance/*/maintenanceAndUpdateFrequency", FC_DCT "accrualPeriodicity",
                add_frequency, .once = true),
    FC_ISO_CALL("spatialResolution/*/distance/"
                "*[uom=m|meter|meters|metre|metres|urn:ogc:def:uom:EPSG::9001]",
                FC_DCAT "spatialResolutionInMeters", fc_iso_plain, .type = FC_XSD "decimal",
                .once = true),
    FC_XML_RULE("spatialResolution/*/equivalentScale/*/denominator/*",
                FC_ISO_GEODCAT "spatialResolutionAsText", FC_XML_CALL, .call = add_scale),
    FC_XML_RULE("graphicOverview/*/fileName/*", FC_FOAF "depiction", FC_XML_IRI),
    FC_XML_RULE("extent/*", NULL, FC_XML_NODE, .rules = fc_iso_extent_rules),
    FC_ISO_CALL(".", NULL, fc_iso_rights),
    FC_ISO_CALL("serviceType[./*=discovery|view|download|transformation|invoke|other]",
                FC_ISO_GEODCAT "serviceType", fc_iso_code_iri,
                .type = CODE_LIST "SpatialDataServiceType/"),
    FC_ISO_CALL("containsOperations/*[./operationName/*=GetCapabilities]", NULL, fc_iso_operation),
    FC_ISO_CALL("containsOperations/*", FC_DCAT "endpointURL", fc_iso_operation, .once = true),
    FC_ISO_CALL("operatesOn", FC_DCAT "servesDataset", fc_iso_coupled),
    FC_ISO_CALL("resourceFormat/*", FC_DCT "format", fc_iso_format),
    FC_XML_END};

/* Further identification sections describe other forms of the resource. */
static void add_identification(struct fc_xml_map *map, struct fc_xml_subject *subject,
                               const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    (void)node;
    fc_xml_map(map, subject, ((const struct fc_iso_record *)map->ctx)->resource, rule->rules);
}

const struct fc_xml_rule fc_iso_rules[] = {
    FC_ISO_CALL(".", NULL, add_identification, .rules = identification),
    FC_ISO_CALL(".", NULL, fc_iso_parties),
    FC_ISO_CALL("fileIdentifier,metadataIdentifier/*/code", FC_DCT "identifier", fc_iso_plain,
                .once = true),
    FC_ISO_CALL("parentIdentifier,parentMetadata/@uuidref,parentMetadata/*/identifier/*/code",
                FC_DCAT "inSeries", fc_iso_reference, .once = true),
    FC_ISO_CALL("referenceSystemInfo/*/referenceSystemIdentifier/*",
                FC_ISO_GEODCAT "referenceSystem", add_system),
    FC_ISO_CALL("distributionInfo/**/distributionFormat|distributorFormat/*", FC_DCT "format",
                fc_iso_format),
    FC_ISO_CALL(".", NULL, fc_iso_online),
    FC_ISO_CALL("dataQualityInfo/*/lineage/*/statement,resourceLineage/*/statement",
                FC_DCT "provenance", fc_iso_texts, .type = FC_DCT "ProvenanceStatement"),
    FC_ISO_CALL("dataQualityInfo/*/report/*/result/*[./pass/*=true|1]/specification",
                FC_DCT "conformsTo", add_standard),
    FC_XML_END};
