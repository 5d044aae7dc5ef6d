/* Writes an entry's description (`about`), which is the same for all vocabularies, as DCAT-AP. A
 * participant with a name becomes a foaf:Agent, and anything else a dcat:Dataset, a
 * dcat:DataService or a plain dcat:Resource.
 *
 * The add_* functions take nodes as strings: an IRI, or "_:label" for a blank node. They skip NULL
 * values, and do nothing after the first error. */
#include "node/formats/dcat_export/mapping.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/formats/dcat_export/statements.h"
#include "store/model/document/contact.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"
#include "store/util/url.h"

#define ADMS       "http://www.w3.org/ns/adms#"
#define DCAT_AP    "http://data.europa.eu/r5r/"
#define RDFS_LABEL "http://www.w3.org/2000/01/rdf-schema#label"
#define SKOS       "http://www.w3.org/2004/02/skos/core#"

struct mapping {
    struct fc_rdf *rdf;
    const char *key; /* the entry's IRI */
    const struct fc_description *about;
    unsigned blank_count;
    enum fc_err err;
};

struct blank {
    char label[24];
};

/* A property with coded or named values. A value without an IRI becomes a blank node of class
 * `type`, with its name under `label`. If `type` is NULL, such a value is dropped. */
struct value_rule {
    const char *property, *type, *label;
};

static const struct value_rule license = {FC_DCT "license", FC_DCT "LicenseDocument", RDFS_LABEL},
                               format = {FC_DCT "format", FC_DCT "MediaTypeOrExtent", RDFS_LABEL},
                               rights = {FC_DCT "rights", FC_DCT "RightsStatement", RDFS_LABEL};

static void add_reference(struct mapping *map, const char *subject, const char *predicate,
                          const char *object)
{
    if (map->err == FC_OK)
        map->err = fc_dcat_say_iri(map->rdf, subject, predicate, object);
}

static bool is_iri(const char *text)
{
    return text && fc_iri_ok(text);
}

/* Whether the text is an IRI, or a web address that add_link can escape to make one. */
static bool is_link(const char *text)
{
    return text && (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0 ||
                    fc_iri_ok(text));
}

/* The URLs of files often have spaces and other characters that an IRI must escape. */
static void add_link(struct mapping *map, const char *subject, const char *predicate,
                     const char *url)
{
    struct fc_buf iri = {};
    if (!is_link(url) || map->err != FC_OK)
        return;
    for (const char *at = url; *at;) {
        size_t plain = strcspn(at, " \"<>\\^`{|}");
        fc_buf_append(&iri, at, plain);
        at += plain;
        if (*at)
            fc_percent_encode(fc_span(at++, 1), &iri);
    }
    fc_buf_append(&iri, "", 1);
    map->err = fc_buf_check(&iri);
    add_reference(map, subject, predicate, (const char *)iri.data);
    fc_buf_finish(&iri);
}

static void add_links(struct mapping *map, const char *subject, const char *predicate,
                      struct fc_desc_strings urls)
{
    for (uint32_t i = 0; i < urls.count; i++)
        add_link(map, subject, predicate, urls.items[i]);
}

static void add_literal(struct mapping *map, const char *subject, const char *predicate,
                        const char *text, const char *datatype)
{
    if (map->err == FC_OK && text)
        map->err =
            fc_dcat_say_text(map->rdf, subject, predicate, fc_span_str(text), datatype, nullptr);
}

/* `language` is that of untagged texts; it may be NULL. */
static void add_texts(struct mapping *map, const char *subject, const char *predicate,
                      struct fc_desc_texts texts, const char *language)
{
    for (uint32_t i = 0; i < texts.count && map->err == FC_OK; i++) {
        const struct fc_desc_text *text = &texts.items[i];
        map->err = fc_dcat_say_text(map->rdf, subject, predicate, fc_span_str(text->text), nullptr,
                                    text->language ? text->language : language);
    }
}

static void add_date(struct mapping *map, const char *subject, const char *predicate,
                     const char *text)
{
    static const char *const types[] = {[FC_DATE_YEAR] = FC_XSD "gYear",
                                        [FC_DATE_MONTH] = FC_XSD "gYearMonth",
                                        [FC_DATE_DAY] = FC_XSD "date",
                                        [FC_DATE_TIME] = FC_XSD "dateTime"};
    struct fc_date date;
    /* A full date or time must be in XML Schema's form, and a year or month in that of ISO 8601.
     * Any other text is kept without a datatype. */
    bool valid = text && (fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date) ||
                          (fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) &&
                           date.precision < FC_DATE_DAY));
    add_literal(map, subject, predicate, text, valid ? types[date.precision] : nullptr);
}

/* Links `subject` to a node of class `type`, and returns the node's name. That is `iri` if it is
 * valid and not the entry's own, and otherwise a new label in `blank`. */
static const char *add_child(struct mapping *map, const char *subject, const char *predicate,
                             const char *type, const char *iri, struct blank *blank)
{
    (void)snprintf(blank->label, sizeof blank->label, "_:mapped%u", map->blank_count++);
    const char *child = iri && fc_iri_ok(iri) && strcmp(iri, map->key) != 0 ? iri : blank->label;
    add_reference(map, subject, predicate, child);
    add_reference(map, child, FC_RDF_TYPE, type);
    return child;
}

/* Adds a value such as a language, format or licence. `value->code` is its match in a code list, if
 * any, and `value->iri` is the IRI that the publisher wrote. The code's IRI is preferred, because
 * DCAT-AP asks for the EU's code lists. A licence keeps the publisher's IRI, though, which may name
 * a national version of it. */
static void add_value(struct mapping *map, const char *subject, const struct value_rule *rule,
                      const struct fc_desc_value *value)
{
    const char *iri = value->code ? value->code->iri : nullptr;
    struct blank blank;
    if (is_iri(value->iri) && (!iri || rule == &license))
        iri = value->iri;
    if (iri) {
        add_reference(map, subject, rule->property, iri);
    } else if (rule->type) {
        const char *node = add_child(map, subject, rule->property, rule->type, nullptr, &blank);
        if (value->code || value->labels.count == 0)
            add_literal(map, node, rule->label, fc_desc_value_name(value, nullptr, nullptr),
                        nullptr);
        else
            add_texts(map, node, rule->label, value->labels, nullptr);
    }
}

static void add_values(struct mapping *map, const char *subject, const struct value_rule *rule,
                       struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++)
        add_value(map, subject, rule, &values.items[i]);
}

/* `properties` has the predicates for the email address, the phone number and the URL, in that
 * order. */
static void add_addresses(struct mapping *map, const char *subject,
                          const struct fc_desc_agent *agent, const char *const properties[3])
{
    char uri[sizeof "mailto:" + FC_CONTACT_BYTES];
    if (agent->email) {
        (void)snprintf(uri, sizeof uri, "mailto:%s", agent->email);
        add_reference(map, subject, properties[0], uri);
    }
    if (agent->phone) {
        (void)snprintf(uri, sizeof uri, "tel:%s", agent->phone);
        for (char *space = strchr(uri, ' '); space; space = strchr(space, ' '))
            *space = '-';
        add_reference(map, subject, properties[1], uri);
    }
    add_link(map, subject, properties[2], agent->url);
}

static void add_foaf_addresses(struct mapping *map, const char *subject,
                               const struct fc_desc_agent *agent)
{
    static const char *const properties[] = {FC_FOAF "mbox", FC_FOAF "phone", FC_FOAF "homepage"};
    add_addresses(map, subject, agent, properties);
}

/* An agent without a name is only referred to; its own entry may describe it. */
static void add_agent(struct mapping *map, const char *predicate, const struct fc_desc_agent *agent)
{
    struct blank blank;
    if (agent->names.count == 0) {
        add_reference(map, map->key, predicate, is_iri(agent->iri) ? agent->iri : nullptr);
        return;
    }
    const char *node = add_child(map, map->key, predicate, FC_FOAF "Agent", agent->iri, &blank);
    add_texts(map, node, FC_FOAF "name", agent->names, nullptr);
    add_foaf_addresses(map, node, agent);
}

static void add_agents(struct mapping *map)
{
    static const char *const vcard[] = {FC_VCARD "hasEmail", FC_VCARD "hasTelephone",
                                        FC_VCARD "hasURL"};
    const struct fc_description *about = map->about;
    bool has_publisher = about->publisher.iri || about->publisher.names.count > 0;
    add_agent(map, FC_DCT "publisher", has_publisher ? &about->publisher : &about->provider);
    for (uint32_t i = 0; i < about->creators.count; i++)
        add_agent(map, FC_DCT "creator", &about->creators.items[i]);
    for (uint32_t i = 0; i < about->contacts.count; i++) {
        const struct fc_desc_agent *contact = &about->contacts.items[i];
        struct blank blank;
        add_child(map, map->key, FC_DCAT "contactPoint", FC_VCARD "Kind", nullptr, &blank);
        add_texts(map, blank.label, FC_VCARD "fn", contact->names, nullptr);
        add_addresses(map, blank.label, contact, vcard);
    }
}

static void add_coverage(struct mapping *map)
{
    static const struct value_rule place = {FC_DCT "spatial", FC_DCT "Location", SKOS "prefLabel"};
    const struct fc_description *about = map->about;
    struct blank blank;
    add_values(map, map->key, &place, about->places);
    for (uint32_t i = 0; i < about->area_count; i++) {
        const struct fc_bbox_wkt wkt = fc_bbox_wkt(&about->areas[i]);
        add_child(map, map->key, place.property, place.type, nullptr, &blank);
        add_literal(map, blank.label, FC_DCAT "bbox", wkt.text,
                    "http://www.opengis.net/ont/geosparql#wktLiteral");
    }
    for (uint32_t i = 0; i < about->period_count; i++) {
        add_child(map, map->key, FC_DCT "temporal", FC_DCT "PeriodOfTime", nullptr, &blank);
        add_date(map, blank.label, FC_DCAT "startDate", about->periods[i].start);
        add_date(map, blank.label, FC_DCAT "endDate", about->periods[i].end);
    }
}

/* DCAT-AP allows only IRIs as themes, so the others become keywords. */
static void add_themes(struct mapping *map)
{
    for (uint32_t i = 0; i < map->about->themes.count; i++) {
        const struct fc_desc_value *theme = &map->about->themes.items[i];
        if (is_iri(theme->iri))
            add_reference(map, map->key, FC_DCAT "theme", theme->iri);
        else
            add_texts(map, map->key, FC_DCAT "keyword", theme->labels, nullptr);
    }
}

static void add_classification(struct mapping *map)
{
    const struct fc_description *about = map->about;
    const struct {
        struct value_rule rule;
        struct fc_desc_values values;
    } lists[] = {
        {{FC_DCT "language", FC_DCT "LinguisticSystem", RDFS_LABEL}, about->languages},
        {{FC_DCT "accrualPeriodicity", FC_DCT "Frequency", RDFS_LABEL}, about->frequencies},
        {{FC_DCT "accessRights", FC_DCT "RightsStatement", RDFS_LABEL}, about->access_rights},
        {{FC_DCT "conformsTo", FC_DCT "Standard", FC_DCT "title"}, about->standards},
        {{DCAT_AP "applicableLegislation", nullptr, nullptr}, about->legislation},
        {{DCAT_AP "hvdCategory", nullptr, nullptr}, about->hvd_categories},
        {rights, about->rights},
    };
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        add_values(map, map->key, &lists[i].rule, lists[i].values);
    /* Terms and conditions become rights statements. */
    for (uint32_t i = 0; i < about->terms.count; i++) {
        const struct fc_desc_value terms = {.iri = about->terms.items[i]};
        add_value(map, map->key, &rights, &terms);
    }
}

/* Without these, a withdrawn or expired entry, such as a register's row, would look current. */
static void add_validity(struct mapping *map)
{
    static const struct value_rule status = {ADMS "status", SKOS "Concept", SKOS "prefLabel"};
    const struct fc_code *lifecycle = map->about->lifecycle;
    add_date(map, map->key, "https://schema.org/expires", map->about->valid_until);
    if (lifecycle && strcmp(lifecycle->code, "current") != 0)
        add_value(map, map->key, &status, &(struct fc_desc_value){.code = lifecycle});
}

static bool has_link(struct fc_desc_strings iris)
{
    for (uint32_t i = 0; i < iris.count; i++)
        if (is_link(iris.items[i]))
            return true;
    return false;
}

/* DCAT-AP requires an access URL, so this falls back to the download URL and then to the landing
 * page. */
static void add_access(struct mapping *map, const char *node,
                       const struct fc_desc_distribution *file)
{
    const char *url = fc_desc_distribution_url(file);
    if (has_link(file->access_urls))
        add_links(map, node, FC_DCAT "accessURL", file->access_urls);
    else if (is_link(url))
        add_link(map, node, FC_DCAT "accessURL", url);
    else
        add_links(map, node, FC_DCAT "accessURL", map->about->homepages);
    add_links(map, node, FC_DCAT "downloadURL", file->download_urls);
    /* Access through a service also gets a dcat:DataService, if it has the title and the endpoint
     * that DCAT-AP requires of one. */
    if (file->service && file->titles.count > 0 && has_link(file->access_urls)) {
        struct blank blank;
        add_child(map, node, FC_DCAT "accessService", FC_DCAT "DataService", nullptr, &blank);
        add_texts(map, blank.label, FC_DCT "title", file->titles, map->about->language);
        add_links(map, blank.label, FC_DCAT "endpointURL", file->access_urls);
    }
}

static void add_distribution(struct mapping *map, const struct fc_desc_distribution *file)
{
    const struct fc_description *about = map->about;
    struct blank blank;
    char bytes[24];
    /* If the distribution is a service, its IRI names that service, so the distribution itself
     * becomes a blank node. */
    const char *node = add_child(map, map->key, FC_DCAT "distribution", FC_DCAT "Distribution",
                                 file->service ? nullptr : file->iri, &blank);
    add_texts(map, node, FC_DCT "title", file->titles, about->language);
    add_texts(map, node, FC_DCT "description", file->descriptions, about->language);
    add_access(map, node, file);
    add_links(map, node, FC_FOAF "page", file->documentation);
    add_values(map, node, &format, file->formats);
    add_values(map, node, &license,
               file->licenses.count > 0 ? file->licenses : about->own_licenses);
    add_date(map, node, FC_DCT "modified", file->modified);
    (void)snprintf(bytes, sizeof bytes, "%" PRIu64, file->bytes);
    add_literal(map, node, FC_DCAT "byteSize", file->bytes ? bytes : nullptr,
                FC_XSD "nonNegativeInteger");
}

/* Adds a dataset's distributions. If it has none, one is made from its endpoints. Without endpoints
 * either, the formats are stated on the dataset itself. */
static void add_distributions(struct mapping *map)
{
    const struct fc_description *about = map->about;
    for (uint32_t i = 0; i < about->distribution_count; i++)
        add_distribution(map, &about->distributions[i]);
    if (about->distribution_count == 0 && has_link(about->endpoints)) {
        const struct fc_desc_distribution only = {.access_urls = about->endpoints,
                                                  .formats = about->formats};
        add_distribution(map, &only);
    } else if (about->distribution_count == 0) {
        add_values(map, map->key, &format, about->formats);
    }
}

static void add_resource(struct mapping *map)
{
    const struct fc_description *about = map->about;
    const char *key = map->key;
    bool is_dataset = strcmp(about->kind, "dataset") == 0;
    /* A general service counts as a data service only if it has the title and the endpoint that
     * DCAT-AP requires. */
    bool is_service = strcmp(about->kind, "data service") == 0 ||
                      (strcmp(about->kind, "service") == 0 && about->titles.count > 0 &&
                       has_link(about->endpoints));
    if (is_service)
        add_reference(map, key, FC_RDF_TYPE, FC_DCAT "DataService");
    else if (is_dataset)
        add_reference(map, key, FC_RDF_TYPE, FC_DCAT "Dataset");
    else
        add_reference(map, key, FC_RDF_TYPE, FC_DCAT "Resource");

    add_texts(map, key, FC_DCT "title", about->titles, about->language);
    add_texts(map, key, FC_DCT "alternative", about->alternative_titles, about->language);
    add_texts(map, key, FC_DCT "description", about->descriptions, about->language);
    add_texts(map, key, FC_DCAT "keyword", about->keywords, about->language);
    for (uint32_t i = 0; i < about->identifiers.count; i++)
        add_literal(map, key, FC_DCT "identifier", about->identifiers.items[i], nullptr);
    add_date(map, key, FC_DCT "issued", about->issued);
    add_date(map, key, FC_DCT "modified", about->modified);
    add_literal(map, key, FC_DCAT "version", about->version, nullptr);
    add_links(map, key, FC_DCAT "landingPage", about->homepages);
    add_links(map, key, FC_FOAF "page", about->documentation);
    add_links(map, key, FC_DCT "source", about->sources);
    /* `licenses` includes those of the distributions, and `own_licenses` does not. A dataset needs
     * only its own, because its distributions are exported with theirs. */
    add_values(map, key, &license, is_dataset ? about->own_licenses : about->licenses);
    add_agents(map);
    add_themes(map);
    add_classification(map);
    add_coverage(map);
    add_validity(map);

    if (is_dataset) {
        add_distributions(map);
        return;
    }
    add_values(map, key, &format, about->formats);
    if (is_service)
        add_links(map, key, FC_DCAT "endpointURL", about->endpoints);
}

static void add_participant(struct mapping *map, const char *iri)
{
    const struct fc_description *about = map->about;
    add_reference(map, iri, FC_RDF_TYPE, FC_FOAF "Agent");
    add_texts(map, iri, FC_FOAF "name", about->titles, nullptr);
    add_links(map, iri, FC_FOAF "homepage", about->homepages);
    for (uint32_t i = 0; i < about->contacts.count; i++)
        add_foaf_addresses(map, iri, &about->contacts.items[i]);
}

enum fc_err fc_dcat_map(struct fc_rdf *rdf, const char *key, const struct fc_description *about)
{
    struct mapping map = {.rdf = rdf, .key = key, .about = about};
    if (strcmp(about->kind, "participant") != 0 || about->titles.count == 0) {
        add_resource(&map);
        return map.err;
    }
    add_participant(&map, key);
    /* If the entry is a credential, its key differs from the IRI of its subject. Other entries
     * refer to the participant by that IRI, so describe it there too. */
    if (about->node && is_iri(about->node->id))
        add_participant(&map, about->node->id);
    return map.err;
}

static const char *name_property(bool is_agent)
{
    return is_agent ? FC_FOAF "name" : FC_DCT "title";
}

struct fc_dcat_missing fc_dcat_find_missing(const struct fc_rdf *own, fc_rdf_id entry)
{
    const bool is_agent = fc_dcat_is_agent(own, entry);
    return (struct fc_dcat_missing){
        .is_agent = is_agent,
        .name = fc_rdf_object(own, entry, name_property(is_agent)) == FC_RDF_NONE,
        .description = fc_rdf_object(own, entry, FC_DCT "description") == FC_RDF_NONE,
    };
}

enum fc_err fc_dcat_map_missing(struct fc_rdf *rdf, const char *key,
                                const struct fc_description *about, struct fc_dcat_missing missing)
{
    struct mapping map = {.rdf = rdf, .key = key, .about = about};
    if (missing.is_agent && about->titles.count > 0)
        add_reference(&map, key, FC_RDF_TYPE, FC_FOAF "Agent");
    if (missing.name)
        add_texts(&map, key, name_property(missing.is_agent), about->titles, about->language);
    if (missing.description)
        add_texts(&map, key, FC_DCT "description", about->descriptions, about->language);
    return map.err;
}
