/* The mapping from ISO 19139 and ISO 19115-3 to GeoDCAT-AP. Start reading at fc_iso_rules, at the
 * end.
 *
 * A row FC_ISO_CALL(path, property, callback) calls the callback for each XML element at the path.
 * `type` is an extra argument for the callback. A row with `once` applies only while the property
 * has no value. Paths resemble XPath, except that "a|b" matches either name and "," separates whole
 * paths (xml_map/xml_tree.h).
 *
 * fc_xml_child prepares a blank node, which enters the graph only if something is stated about
 * it. */
#include "node/formats/convert/iso/internal.h"
#include "store/util/ascii.h"

#define CODE_LIST FC_ISO_INSPIRE "metadata-codelist/"

/* Adds the citation's date whose ISO date type is `rule->type`. DCAT-AP allows only one, so this
 * picks the latest for dct:modified, and the earliest for other properties. ISO dates can be
 * compared as strings. */
static void add_date(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const bool want_latest = strcmp(rule->property, FC_DCT "modified") == 0;
    const char *best_so_far = "";
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "date/*"); *at; at++) {
        const char *date = fc_iso_value_at(*at, "date");
        if (!date[0] || strcasecmp(fc_iso_value_at(*at, "dateType"), rule->type) != 0)
            continue;
        const int order = strcmp(date, best_so_far);
        const bool is_better = want_latest ? order > 0 : order < 0;
        if (!best_so_far[0] || is_better)
            best_so_far = date;
    }
    fc_xml_add_date(map, subject, rule->property, best_so_far);
}

/* Adds an identifier's code, or else its link. A code space that is a URL is put before the
 * code. */
static void add_identifier(struct fc_xml_map *map, struct fc_xml_subject *subject,
                           const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *code = fc_iso_value_at(node, "code"), *space = fc_iso_value_at(node, "codeSpace");
    const char *href = fc_iso_href(fc_xml_first(node, "code"));
    if (code[0] && fc_xml_is_url(space) && !fc_xml_is_url(code)) {
        const char *separator = strchr("/#=:", space[strlen(space) - 1]) ? "" : "/";
        code = fc_xml_sprintf(map, "%s%s%s", space, separator, code);
    }
    fc_xml_add_text(map, subject, rule->property, code[0] ? code : href, nullptr);
}

/* Adds an update frequency by its IRI. An unknown one becomes a blank node with a label. */
static void add_frequency(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject labelled = fc_xml_child(subject, rule->property, FC_DCT "Frequency");
    if (!fc_iso_add_code(map, subject, rule->property, FC_CODES_FREQUENCY, fc_iso_value(node)))
        fc_xml_add_text(map, &labelled, FC_ISO_LABEL, fc_xml_text(node, "*,*/@codeListValue"),
                        nullptr);
}

/* Maps an ISO progress code to an EU dataset status. The rule's `type` is the start of its IRI. */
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
                           fc_xml_sprintf(map, "%s%s", rule->type, statuses[i][1]));
        }
    }
}

/* A coordinate reference system: a URL, "EPSG:4326", "4326" in the code space EPSG, or a name. */
static void add_reference_system(struct fc_xml_map *map, struct fc_xml_subject *subject,
                                 const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject named = fc_xml_child(subject, rule->property, FC_DCT "Standard");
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
            fc_xml_sprintf(map, "http://www.opengis.net/def/crs/EPSG/0/%.*s", digits, number));
    } else {
        fc_xml_add_text(map, &named, FC_DCT "title", code, nullptr);
    }
}

static void add_standard(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject standard = fc_xml_child(subject, rule->property, FC_DCT "Standard");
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
        fc_xml_add_text(map, subject, rule->property, fc_xml_sprintf(map, "1:%s", node->text),
                        nullptr);
}

#define DATA_THEME "http://publications.europa.eu/resource/authority/data-theme/"
#define DCAT_AP    "http://data.europa.eu/r5r/"

/* The code of each INSPIRE theme, and its names in the form "|name|name|". */
static const char *const inspire_themes[][2] = {
#include "inspire_themes.inc"
};

/* ISO topic categories, and the nearest EU data themes. */
static const char *const topics[][2] = {{"farming", "AGRI"},
                                        {"biota", "ENVI"},
                                        {"boundaries", "REGI"},
                                        {"climatologyMeteorologyAtmosphere", "ENVI"},
                                        {"economy", "ECON"},
                                        {"elevation", "REGI"},
                                        {"environment", "ENVI"},
                                        {"geoscientificInformation", "ENVI"},
                                        {"health", "HEAL"},
                                        {"imageryBaseMapsEarthCover", "REGI"},
                                        {"intelligenceMilitary", "JUST"},
                                        {"inlandWaters", "ENVI"},
                                        {"location", "REGI"},
                                        {"oceans", "ENVI"},
                                        {"planningCadastre", "REGI"},
                                        {"society", "SOCI"},
                                        {"structure", "REGI"},
                                        {"transportation", "TRAN"},
                                        {"utilitiesCommunication", "ENER"}};

/* Returns the code of the INSPIRE theme that has this name in any language, or NULL. */
static const char *find_inspire_theme(const char *name)
{
    for (size_t i = 0; i < sizeof inspire_themes / sizeof inspire_themes[0]; i++) {
        for (const char *at = inspire_themes[i][1] + 1; *at;) {
            size_t len = strcspn(at, "|");
            if (fc_ascii_eq(fc_span(at, len), name))
                return inspire_themes[i][0];
            at += len + 1;
        }
    }
    return nullptr;
}

/* Chooses the property for a keyword's IRI by its vocabulary. "bna" holds the categories of
 * high-value datasets, and "eli" holds European legislation. */
static const char *property_of(const char *concept)
{
    if (strstr(concept, "data.europa.eu/bna/"))
        return DCAT_AP "hvdCategory";
    if (strstr(concept, "data.europa.eu/eli/"))
        return DCAT_AP "applicableLegislation";
    bool theme = strstr(concept, "inspire.ec.europa.eu/theme/") || strstr(concept, "/data-theme/");
    return theme ? FC_DCAT "theme" : FC_DCT "subject";
}

/* Adds a group of keywords, and the themes that follow from them. */
static void add_keywords(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    bool is_inspire_thesaurus =
        strcasestr(fc_iso_value_at(node, "thesaurusName/*/title"), "INSPIRE");
    (void)rule;
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "keyword"); *at; at++) {
        /* A keyword may have an IRI in a thesaurus, its concept. That is the keyword's text if the
         * text is a URL, and otherwise its link. The pointer comparison tells which: a text that is
         * not the concept is added as a keyword. */
        const char *concept =
            fc_xml_is_url(fc_iso_value(*at)) ? fc_iso_value(*at) : fc_iso_href(*at);
        if (concept != fc_iso_value(*at))
            fc_iso_add_texts(map, subject, FC_DCAT "keyword", *at);
        if (fc_xml_is_url(concept))
            fc_xml_add_iri(map, subject, property_of(concept), concept);

        /* The GEMET thesaurus has its own IRIs for INSPIRE's themes, with the same two-letter
         * codes. */
        const char *in_gemet = strstr(concept, "/inspire-theme/");
        if (in_gemet && strlen(in_gemet) == strlen("/inspire-theme/xx")) {
            fc_xml_add_iri(map, subject, FC_DCAT "theme",
                           fc_xml_sprintf(map, FC_ISO_INSPIRE "theme%s", strrchr(concept, '/')));
        }

        /* Without a link to INSPIRE, recognise a theme by its name in any language. */
        const struct fc_xml_node *const *name = fc_xml_select(map, *at, "*,*/textGroup/*");
        for (; is_inspire_thesaurus && *name && !strstr(concept, "inspire.ec.europa.eu/"); name++) {
            const char *theme = find_inspire_theme((*name)->text);
            if (theme) {
                fc_xml_add_iri(map, subject, FC_DCAT "theme",
                               fc_xml_sprintf(map, FC_ISO_INSPIRE "theme/%s", theme));
            }
        }
    }
}

/* Adds a topic category with its EU data theme; an unknown category becomes a keyword. */
static void add_topic(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *topic = fc_iso_value(node);
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        if (strcasecmp(topic, topics[i][0]) == 0) {
            fc_xml_add_iri(map, subject, rule->property,
                           fc_xml_sprintf(map, FC_ISO_INSPIRE "metadata-codelist/TopicCategory/%s",
                                          topics[i][0]));
            fc_xml_add_iri(map, subject, FC_DCAT "theme",
                           fc_xml_sprintf(map, DATA_THEME "%s", topics[i][1]));
            return;
        }
    }
    fc_xml_add_text(map, subject, FC_DCAT "keyword", topic, nullptr);
}

static const struct fc_xml_rule citation[] = {
    FC_ISO_CALL("title", FC_DCT "title", fc_iso_map_texts),
    FC_ISO_CALL("alternateTitle", FC_DCT "alternative", fc_iso_map_texts),
    FC_ISO_CALL(".", FC_DCT "created", add_date, .type = "creation"),
    FC_ISO_CALL(".", FC_DCT "issued", add_date, .type = "publication"),
    FC_ISO_CALL(".", FC_DCT "modified", add_date, .type = "revision"),
    FC_ISO_CALL(".", FC_DCT "modified", add_date, .type = "lastUpdate", .once = true),
    FC_ISO_CALL("edition", FC_DCAT "version", fc_iso_map_plain, .once = true),
    FC_ISO_CALL("identifier/*", FC_DCT "identifier", add_identifier),
    FC_XML_END};

static const struct fc_xml_rule identification[] = {
    FC_XML_RULE("citation/*", nullptr, FC_XML_NODE, .rules = citation),
    FC_ISO_CALL("abstract,purpose", FC_DCT "description", fc_iso_map_texts, .once = true),
    FC_ISO_CALL("purpose", FC_ISO_GEODCAT "purpose", fc_iso_map_texts),
    FC_ISO_CALL("supplementalInformation", "http://www.w3.org/2000/01/rdf-schema#comment",
                fc_iso_map_texts),
    FC_ISO_CALL("status", "http://www.w3.org/ns/adms#status", add_status, .once = true,
                .type = "http://publications.europa.eu/resource/authority/dataset-status/"),
    FC_ISO_CALL("language,defaultLocale|otherLocale/*/language", FC_DCT "language",
                fc_iso_map_language),
    FC_ISO_CALL("descriptiveKeywords|keywords/*", nullptr, add_keywords),
    FC_ISO_CALL("topicCategory", FC_ISO_GEODCAT "topicCategory", add_topic),
    FC_ISO_CALL("resourceMaintenance/*/maintenanceAndUpdateFrequency", FC_DCT "accrualPeriodicity",
                add_frequency, .once = true),
    FC_ISO_CALL("spatialResolution/*/distance/"
                "*[uom=m|meter|meters|metre|metres|urn:ogc:def:uom:EPSG::9001]",
                FC_DCAT "spatialResolutionInMeters", fc_iso_map_plain, .type = FC_XSD "decimal",
                .once = true),
    FC_XML_RULE("spatialResolution/*/equivalentScale/*/denominator/*",
                FC_ISO_GEODCAT "spatialResolutionAsText", FC_XML_CALL, .call = add_scale),
    FC_XML_RULE("graphicOverview/*/fileName/*", FC_FOAF "depiction", FC_XML_IRI),
    FC_XML_RULE("extent/*", nullptr, FC_XML_NODE, .rules = fc_iso_extent_rules),
    FC_ISO_CALL(".", nullptr, fc_iso_map_rights),
    FC_ISO_CALL("serviceType[./*=discovery|view|download|transformation|invoke|other]",
                FC_ISO_GEODCAT "serviceType", fc_iso_map_code,
                .type = CODE_LIST "SpatialDataServiceType/"),
    /* A service's endpoint comes from its GetCapabilities operation, or else from the first
     * operation that has a URL. */
    FC_ISO_CALL("containsOperations/*[./operationName/*=GetCapabilities]", nullptr,
                fc_iso_map_operation),
    FC_ISO_CALL("containsOperations/*", FC_DCAT "endpointURL", fc_iso_map_operation, .once = true),
    FC_ISO_CALL("operatesOn", FC_DCAT "servesDataset", fc_iso_map_served_dataset),
    FC_ISO_CALL("resourceFormat/*", FC_DCT "format", fc_iso_map_format), FC_XML_END};

/* Maps only the first identification section; further ones describe other forms of the resource. */
static void add_identification(struct fc_xml_map *map, struct fc_xml_subject *subject,
                               const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    (void)node;
    fc_xml_map(map, subject, ((const struct fc_iso_record *)map->ctx)->resource, rule->rules);
}

const struct fc_xml_rule fc_iso_rules[] = {
    FC_ISO_CALL(".", nullptr, add_identification, .rules = identification),
    FC_ISO_CALL(".", nullptr, fc_iso_map_parties),
    FC_ISO_CALL("fileIdentifier,metadataIdentifier/*/code", FC_DCT "identifier", fc_iso_map_plain,
                .once = true),
    FC_ISO_CALL("parentIdentifier,parentMetadata/@uuidref,parentMetadata/*/identifier/*/code",
                FC_DCAT "inSeries", fc_iso_map_reference, .once = true),
    FC_ISO_CALL("referenceSystemInfo/*/referenceSystemIdentifier/*",
                FC_ISO_GEODCAT "referenceSystem", add_reference_system),
    FC_ISO_CALL("distributionInfo/**/distributionFormat|distributorFormat/*", FC_DCT "format",
                fc_iso_map_format),
    FC_ISO_CALL(".", nullptr, fc_iso_map_links),
    FC_ISO_CALL("dataQualityInfo/*/lineage/*/statement,resourceLineage/*/statement",
                FC_DCT "provenance", fc_iso_map_texts, .type = FC_DCT "ProvenanceStatement"),
    FC_ISO_CALL("dataQualityInfo/*/report/*/result/*[./pass/*=true|1]/specification",
                FC_DCT "conformsTo", add_standard),
    FC_XML_END};
