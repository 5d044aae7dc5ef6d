#include "node/formats/dcat_export/mapping.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/formats/dcat_export/statements.h"
#include "store/model/document/contact.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"
#include "store/util/url.h"

#define DCAT_AP    "http://data.europa.eu/r5r/"
#define RDFS_LABEL "http://www.w3.org/2000/01/rdf-schema#label"
#define SKOS       "http://www.w3.org/2004/02/skos/core#"

struct mapping {
    struct fc_rdf *rdf;
    const char *key;
    const struct fc_description *about;
    unsigned blanks;
    enum fc_err err;
};

struct blank {
    char label[24];
};

/* A property with coded or named values, and how to state a value that has no IRI. */
struct range {
    const char *property, *type, *label;
};
static const struct range license = {FC_DCT "license", FC_DCT "LicenseDocument", RDFS_LABEL},
                          format = {FC_DCT "format", FC_DCT "MediaTypeOrExtent", RDFS_LABEL},
                          rights = {FC_DCT "rights", FC_DCT "RightsStatement", RDFS_LABEL};

static void add_node(struct mapping *m, const char *s, const char *p, const char *o)
{
    if (m->err == FC_OK)
        m->err = fc_dcat_say_iri(m->rdf, s, p, o);
}

static bool is_iri(const char *text)
{
    return text && fc_iri_ok(text);
}

static bool is_link(const char *text)
{
    return text && (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0 ||
                    fc_iri_ok(text));
}

/* The URLs of files often have spaces and other characters that an IRI must escape. */
static void add_link(struct mapping *m, const char *s, const char *p, const char *url)
{
    struct fc_buf iri = {0};
    if (!is_link(url) || m->err != FC_OK)
        return;
    for (const char *at = url; *at;) {
        size_t plain = strcspn(at, " \"<>\\^`{|}");
        fc_buf_append(&iri, at, plain);
        at += plain;
        if (*at)
            fc_percent_encode(fc_span(at++, 1), &iri);
    }
    fc_buf_append(&iri, "", 1);
    m->err = fc_buf_check(&iri);
    add_node(m, s, p, (const char *)iri.data);
    fc_buf_finish(&iri);
}

static void add_links(struct mapping *m, const char *s, const char *p, struct fc_desc_strings urls)
{
    for (uint32_t i = 0; i < urls.count; i++)
        add_link(m, s, p, urls.items[i]);
}

static void add_literal(struct mapping *m, const char *s, const char *p, const char *text,
                        const char *datatype)
{
    if (m->err == FC_OK && text)
        m->err = fc_dcat_say_text(m->rdf, s, p, fc_span_str(text), datatype, NULL);
}

/* `language` is that of untagged texts; it may be NULL. */
static void add_texts(struct mapping *m, const char *s, const char *p, struct fc_desc_texts texts,
                      const char *language)
{
    for (uint32_t i = 0; i < texts.count && m->err == FC_OK; i++) {
        const struct fc_desc_text *text = &texts.items[i];
        m->err = fc_dcat_say_text(m->rdf, s, p, fc_span_str(text->text), NULL,
                                  text->language ? text->language : language);
    }
}

static void add_date(struct mapping *m, const char *s, const char *p, const char *text)
{
    static const char *const types[] = {[FC_DATE_YEAR] = FC_XSD "gYear",
                                        [FC_DATE_MONTH] = FC_XSD "gYearMonth",
                                        [FC_DATE_DAY] = FC_XSD "date",
                                        [FC_DATE_TIME] = FC_XSD "dateTime"};
    struct fc_date date;
    bool valid = text && (fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date) ||
                          (fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date) &&
                           date.precision < FC_DATE_DAY));
    add_literal(m, s, p, text, valid ? types[date.precision] : NULL);
}

/* Links `s` to a node of a class and returns its name: `iri` if that is one, else a new label. */
static const char *add_child(struct mapping *m, const char *s, const char *p, const char *type,
                             const char *iri, struct blank *blank)
{
    (void)snprintf(blank->label, sizeof blank->label, "_:mapped%u", m->blanks++);
    const char *child = iri && fc_iri_ok(iri) && strcmp(iri, m->key) != 0 ? iri : blank->label;
    add_node(m, s, p, child);
    add_node(m, child, FC_RDF_TYPE, type);
    return child;
}

/* DCAT-AP asks for the authorities' IRIs, but a licence keeps its own, which may name a port. */
static void add_value(struct mapping *m, const char *s, const struct range *range,
                      const struct fc_desc_value *value)
{
    const char *iri = value->code ? value->code->iri : NULL;
    struct blank blank;
    if (is_iri(value->iri) && (!iri || range == &license))
        iri = value->iri;
    if (iri) {
        add_node(m, s, range->property, iri);
    } else if (range->type) {
        const char *node = add_child(m, s, range->property, range->type, NULL, &blank);
        if (value->code || value->labels.count == 0)
            add_literal(m, node, range->label, fc_desc_value_name(value, NULL, NULL), NULL);
        else
            add_texts(m, node, range->label, value->labels, NULL);
    }
}

static void add_values(struct mapping *m, const char *s, const struct range *range,
                       struct fc_desc_values values)
{
    for (uint32_t i = 0; i < values.count; i++)
        add_value(m, s, range, &values.items[i]);
}

static void add_addresses(struct mapping *m, const char *s, const struct fc_desc_agent *agent,
                          const char *const properties[3])
{
    char uri[sizeof "mailto:" + FC_CONTACT_BYTES];
    if (agent->email) {
        (void)snprintf(uri, sizeof uri, "mailto:%s", agent->email);
        add_node(m, s, properties[0], uri);
    }
    if (agent->phone) {
        (void)snprintf(uri, sizeof uri, "tel:%s", agent->phone);
        for (char *space = uri; (space = strchr(space, ' '));)
            *space = '-';
        add_node(m, s, properties[1], uri);
    }
    add_link(m, s, properties[2], agent->url);
}

static void add_foaf_addresses(struct mapping *m, const char *s, const struct fc_desc_agent *agent)
{
    static const char *const properties[] = {FC_FOAF "mbox", FC_FOAF "phone", FC_FOAF "homepage"};
    add_addresses(m, s, agent, properties);
}

/* An agent without a name is only referred to; its own entry may describe it. */
static void add_agent(struct mapping *m, const char *p, const struct fc_desc_agent *agent)
{
    struct blank blank;
    if (agent->names.count == 0) {
        add_node(m, m->key, p, is_iri(agent->iri) ? agent->iri : NULL);
        return;
    }
    const char *node = add_child(m, m->key, p, FC_FOAF "Agent", agent->iri, &blank);
    add_texts(m, node, FC_FOAF "name", agent->names, NULL);
    add_foaf_addresses(m, node, agent);
}

static void add_agents(struct mapping *m)
{
    static const char *const vcard[] = {FC_VCARD "hasEmail", FC_VCARD "hasTelephone",
                                        FC_VCARD "hasURL"};
    const struct fc_description *about = m->about;
    bool published = about->publisher.iri || about->publisher.names.count > 0;
    add_agent(m, FC_DCT "publisher", published ? &about->publisher : &about->provider);
    for (uint32_t i = 0; i < about->creators.count; i++)
        add_agent(m, FC_DCT "creator", &about->creators.items[i]);
    for (uint32_t i = 0; i < about->contacts.count; i++) {
        const struct fc_desc_agent *contact = &about->contacts.items[i];
        struct blank blank;
        add_child(m, m->key, FC_DCAT "contactPoint", FC_VCARD "Kind", NULL, &blank);
        add_texts(m, blank.label, FC_VCARD "fn", contact->names, NULL);
        add_addresses(m, blank.label, contact, vcard);
    }
}

static void add_coverage(struct mapping *m)
{
    static const struct range place = {FC_DCT "spatial", FC_DCT "Location", SKOS "prefLabel"};
    const struct fc_description *about = m->about;
    struct blank blank;
    add_values(m, m->key, &place, about->places);
    for (uint32_t i = 0; i < about->area_count; i++) {
        const struct fc_bbox_wkt wkt = fc_bbox_wkt(&about->areas[i]);
        add_child(m, m->key, place.property, place.type, NULL, &blank);
        add_literal(m, blank.label, FC_DCAT "bbox", wkt.text,
                    "http://www.opengis.net/ont/geosparql#wktLiteral");
    }
    for (uint32_t i = 0; i < about->period_count; i++) {
        add_child(m, m->key, FC_DCT "temporal", FC_DCT "PeriodOfTime", NULL, &blank);
        add_date(m, blank.label, FC_DCAT "startDate", about->periods[i].start);
        add_date(m, blank.label, FC_DCAT "endDate", about->periods[i].end);
    }
}

/* DCAT-AP allows only IRIs as themes, so the others become keywords. */
static void add_themes(struct mapping *m)
{
    for (uint32_t i = 0; i < m->about->themes.count; i++) {
        const struct fc_desc_value *theme = &m->about->themes.items[i];
        if (is_iri(theme->iri))
            add_node(m, m->key, FC_DCAT "theme", theme->iri);
        else
            add_texts(m, m->key, FC_DCAT "keyword", theme->labels, NULL);
    }
}

static void add_classification(struct mapping *m)
{
    const struct fc_description *about = m->about;
    const struct {
        struct range range;
        struct fc_desc_values values;
    } lists[] = {
        {{FC_DCT "language", FC_DCT "LinguisticSystem", RDFS_LABEL}, about->languages},
        {{FC_DCT "accrualPeriodicity", FC_DCT "Frequency", RDFS_LABEL}, about->frequencies},
        {{FC_DCT "accessRights", FC_DCT "RightsStatement", RDFS_LABEL}, about->access_rights},
        {{FC_DCT "conformsTo", FC_DCT "Standard", FC_DCT "title"}, about->standards},
        {{DCAT_AP "applicableLegislation", NULL, NULL}, about->legislation},
        {{DCAT_AP "hvdCategory", NULL, NULL}, about->hvd_categories},
        {rights, about->rights},
    };
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++)
        add_values(m, m->key, &lists[i].range, lists[i].values);
    for (uint32_t i = 0; i < about->terms.count; i++) {
        const struct fc_desc_value terms = {.iri = about->terms.items[i]};
        add_value(m, m->key, &rights, &terms);
    }
}

static bool has_link(struct fc_desc_strings iris)
{
    uint32_t i = 0;
    while (i < iris.count && !is_link(iris.items[i]))
        i++;
    return i < iris.count;
}

/* DCAT-AP requires an access URL, which is the download URL or the landing page at the least. */
static void add_access(struct mapping *m, const char *node, const struct fc_desc_distribution *file)
{
    const char *url = fc_desc_distribution_url(file);
    if (has_link(file->access_urls))
        add_links(m, node, FC_DCAT "accessURL", file->access_urls);
    else if (is_link(url))
        add_link(m, node, FC_DCAT "accessURL", url);
    else
        add_links(m, node, FC_DCAT "accessURL", m->about->homepages);
    add_links(m, node, FC_DCAT "downloadURL", file->download_urls);
    if (file->service && file->titles.count > 0 && has_link(file->access_urls)) {
        struct blank blank;
        add_child(m, node, FC_DCAT "accessService", FC_DCAT "DataService", NULL, &blank);
        add_texts(m, blank.label, FC_DCT "title", file->titles, m->about->language);
        add_links(m, blank.label, FC_DCAT "endpointURL", file->access_urls);
    }
}

static void add_distribution(struct mapping *m, const struct fc_desc_distribution *file)
{
    const struct fc_description *about = m->about;
    struct blank blank;
    char bytes[24];
    const char *node = add_child(m, m->key, FC_DCAT "distribution", FC_DCAT "Distribution",
                                 file->service ? NULL : file->iri, &blank);
    add_texts(m, node, FC_DCT "title", file->titles, about->language);
    add_texts(m, node, FC_DCT "description", file->descriptions, about->language);
    add_access(m, node, file);
    add_links(m, node, FC_FOAF "page", file->documentation);
    add_values(m, node, &format, file->formats);
    add_values(m, node, &license, file->licenses.count > 0 ? file->licenses : about->own_licenses);
    add_date(m, node, FC_DCT "modified", file->modified);
    (void)snprintf(bytes, sizeof bytes, "%" PRIu64, file->bytes);
    add_literal(m, node, FC_DCAT "byteSize", file->bytes ? bytes : NULL,
                FC_XSD "nonNegativeInteger");
}

static void add_distributions(struct mapping *m)
{
    const struct fc_description *about = m->about;
    for (uint32_t i = 0; i < about->distribution_count; i++)
        add_distribution(m, &about->distributions[i]);
    if (about->distribution_count == 0 && has_link(about->endpoints)) {
        const struct fc_desc_distribution only = {.access_urls = about->endpoints,
                                                  .formats = about->formats};
        add_distribution(m, &only);
    } else if (about->distribution_count == 0) {
        add_values(m, m->key, &format, about->formats);
    }
}

static void add_resource(struct mapping *m)
{
    const struct fc_description *about = m->about;
    const char *key = m->key;
    bool dataset = strcmp(about->kind, "dataset") == 0;
    bool service = strcmp(about->kind, "data service") == 0 ||
                   (strcmp(about->kind, "service") == 0 && about->titles.count > 0 &&
                    has_link(about->endpoints));
    add_node(m, key, FC_RDF_TYPE,
             service   ? FC_DCAT "DataService"
             : dataset ? FC_DCAT "Dataset"
                       : FC_DCAT "Resource");
    add_texts(m, key, FC_DCT "title", about->titles, about->language);
    add_texts(m, key, FC_DCT "alternative", about->alternative_titles, about->language);
    add_texts(m, key, FC_DCT "description", about->descriptions, about->language);
    add_texts(m, key, FC_DCAT "keyword", about->keywords, about->language);
    for (uint32_t i = 0; i < about->identifiers.count; i++)
        add_literal(m, key, FC_DCT "identifier", about->identifiers.items[i], NULL);
    add_date(m, key, FC_DCT "issued", about->issued);
    add_date(m, key, FC_DCT "modified", about->modified);
    add_literal(m, key, FC_DCAT "version", about->version, NULL);
    add_links(m, key, FC_DCAT "landingPage", about->homepages);
    add_links(m, key, FC_FOAF "page", about->documentation);
    add_links(m, key, FC_DCT "source", about->sources);
    add_values(m, key, &license, dataset ? about->own_licenses : about->licenses);
    add_agents(m);
    add_themes(m);
    add_classification(m);
    add_coverage(m);
    if (dataset) {
        add_distributions(m);
        return;
    }
    add_values(m, key, &format, about->formats);
    if (service)
        add_links(m, key, FC_DCAT "endpointURL", about->endpoints);
}

static void add_participant(struct mapping *m, const char *iri)
{
    const struct fc_description *about = m->about;
    add_node(m, iri, FC_RDF_TYPE, FC_FOAF "Agent");
    add_texts(m, iri, FC_FOAF "name", about->titles, NULL);
    add_links(m, iri, FC_FOAF "homepage", about->homepages);
    for (uint32_t i = 0; i < about->contacts.count; i++)
        add_foaf_addresses(m, iri, &about->contacts.items[i]);
}

enum fc_err fc_dcat_map(struct fc_rdf *rdf, const char *key, const struct fc_description *about)
{
    struct mapping m = {.rdf = rdf, .key = key, .about = about};
    if (strcmp(about->kind, "participant") != 0 || about->titles.count == 0) {
        add_resource(&m);
        return m.err;
    }
    add_participant(&m, key);
    /* Other entries refer to it by the subject of its credential. */
    if (about->node && is_iri(about->node->id))
        add_participant(&m, about->node->id);
    return m.err;
}

enum fc_err fc_dcat_map_missing(struct fc_rdf *rdf, const char *key,
                                const struct fc_description *about, const struct fc_rdf *own)
{
    struct mapping m = {.rdf = rdf, .key = key, .about = about};
    fc_rdf_id entry = fc_rdf_find_iri(own, key);
    bool agent = fc_dcat_is_agent(own, entry);
    const char *name = agent ? FC_FOAF "name" : FC_DCT "title";
    if (agent && about->titles.count > 0)
        add_node(&m, key, FC_RDF_TYPE, FC_FOAF "Agent");
    if (fc_rdf_object(own, entry, name) == FC_RDF_NONE)
        add_texts(&m, key, name, about->titles, about->language);
    if (fc_rdf_object(own, entry, FC_DCT "description") == FC_RDF_NONE)
        add_texts(&m, key, FC_DCT "description", about->descriptions, about->language);
    return m.err;
}
