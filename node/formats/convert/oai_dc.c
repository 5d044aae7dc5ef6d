#include "node/formats/convert/oai_dc.h"

#include "node/formats/convert/iso/dublin_core.h"
#include "node/formats/convert/xml_map/xml_map.h"
#include "node/formats/convert/xml_map/xml_sniff.h"
#include "node/formats/dsp/upstream_ids.h"
#include "store/model/codes/license_mentions.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text/value_name.h"

bool fc_oai_is_dataset_type(const char *type)
{
    /* The identifiers are COAR's resource type "dataset" and its narrower types. */
    static const char *const marks[] = {
        "dataset",   "data set",  "research data", "researchdata", "forschungsdaten",
        "c_ddb1",    "c_cb28",    "ACF7-8YT9",     "FXF3-D3G7",    "AM6W-6QAW",
        "63NG-B465", "A8F1-NPV9", "2H0M-X761",     "H41Y-FW7B",    "DD58-GFSX",
        "FF4C-28RK", "CQMR-7K63", "W2XT-7017",     "NHD0-W6SY"};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (strcasestr(type, marks[i]))
            return true;
    const char *kind = fc_kind_named(fc_span_str(type));
    return kind && strcmp(kind, "dataset") == 0;
}

/* Classifies the text of a dc:date. If it starts with a qualifier, such as "Created:", returns the
 * property for that and moves `*date` past it. Returns NULL for a plain date, and dct:date for a
 * text that does not start with a digit. */
static const char *date_property(const char **date)
{
    static const char *const qualifiers[][2] = {
        {"info:eu-repo/date/embargoEnd/", FC_DCT "available"},
        {"info:eu-repo/date/publication/", FC_DCT "issued"},
        {"Available:", FC_DCT "available"},
        {"Created:", FC_DCT "created"},
        {"Issued:", FC_DCT "issued"},
        {"Updated:", FC_DCT "modified"},
    };
    for (size_t i = 0; i < sizeof qualifiers / sizeof qualifiers[0]; i++) {
        if (fc_ascii_begins(fc_span_str(*date), qualifiers[i][0])) {
            *date += strlen(qualifiers[i][0]);
            *date += strspn(*date, " ");
            return qualifiers[i][1];
        }
    }
    return fc_ascii_digit((uint8_t)**date) ? nullptr : FC_DCT "date";
}

bool fc_oai_is_license_url(const char *url)
{
    return fc_code_find(FC_CODES_LICENSE, fc_span_str(url)) || strcasestr(url, "licen") ||
           strcasestr(url, "lizenz");
}

const struct fc_code *fc_oai_license_in(const char *text)
{
    const struct fc_code *code = fc_code_find(FC_CODES_LICENSE, fc_span_str(text));
    struct fc_license_mentions found = {};
    if (code)
        return code;
    fc_license_mentions_add(fc_span_str(text), &found);
    return found.count == 1 && !found.restriction ? found.codes[0] : nullptr;
}

/* An identifier that is a globally unique IRI is the key itself. Any other is unique only within
 * its repository, so the key is URL#ID. The test and the encoding are shared with the Dataspace
 * Protocol's ids, hence the fc_dsp_upstream_* calls. */
void fc_oai_key(struct fc_buf *key, const char *url, const char *id)
{
    bool is_oai_iri =
        strncmp(id, "oai:", 4) == 0 && fc_iri_ok(id); /* includes the repository's name */
    if (is_oai_iri || fc_dsp_upstream_is_key(id)) {
        fc_buf_append(key, id, strlen(id));
    } else {
        fc_buf_append(key, url, strcspn(url, "?#"));
        fc_buf_append(key, "#", 1);
        fc_dsp_upstream_part(id, key);
    }
    fc_buf_append(key, "", 1);
}

/* -- the mapping ------------------------------------------------------------------------------- */

/* Repositories list the dates of deposit, release and issue alike. A date with a qualifier gets
 * that property. The earliest of the rest becomes the date of issue, unless the record states one;
 * the others become dct:date, the rule's property. */
static void add_dates(struct fc_xml_map *map, struct fc_xml_subject *subject,
                      const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *earliest = "";
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, "**/date"); *at; at++) {
        const char *text = (*at)->text, *property = date_property(&text);
        if (!property && (!earliest[0] || strcmp(text, earliest) < 0)) {
            /* The earliest so far is superseded. At first it is "", which adds nothing. */
            fc_xml_add_text(map, subject, rule->property, earliest, nullptr);
            earliest = text;
        } else if (property || strcmp(text, earliest) != 0) {
            fc_xml_add_text(map, subject, property ? property : rule->property, text, nullptr);
        }
    }
    fc_xml_add_text(map, subject,
                    fc_xml_has_property(subject, FC_DCT "issued") ? rule->property
                                                                  : FC_DCT "issued",
                    earliest, nullptr);
}

/* Converts one rights element, which may hold an access level, a URL, the name of a licence or free
 * text; the branches follow that order. Whatever is neither an access level nor a licence becomes
 * dct:rights, the rule's property. A text whose licence has an IRI is added both ways: the text as
 * dct:rights, and the IRI as dct:license. */
static void add_rights(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *text = node->text, *language = fc_xml_text(node, "@lang");
    const struct fc_code *access = fc_code_find(FC_CODES_ACCESS, fc_span_str(text));
    const struct fc_code *license = fc_oai_license_in(text);
    const bool is_license_element = strcmp(node->name, "license") == 0;
    if (access) {
        fc_xml_add_iri(map, subject, FC_DCT "accessRights", access->iri);
    } else if (fc_xml_is_url(text) && fc_iri_ok(text)) {
        fc_xml_add_iri(map, subject,
                       is_license_element || fc_oai_is_license_url(text) ? FC_DCT "license"
                                                                         : rule->property,
                       text);
    } else if (license && license->iri) {
        fc_xml_add_text(map, subject, rule->property, text, language);
        fc_xml_add_iri(map, subject, FC_DCT "license", license->iri);
    } else {
        fc_xml_add_text(map, subject,
                        is_license_element || license ? FC_DCT "license" : rule->property, text,
                        language);
    }
}

/* The URL of an identifier, which may be a DOI; else NULL. */
static const char *url_of(struct fc_xml_map *map, const char *text)
{
    const char *doi = text;
    if (fc_ascii_begins(fc_span_str(text), "doi:"))
        doi += strlen("doi:");
    if (strncmp(doi, "10.", 3) == 0 && strchr(doi, '/'))
        text = fc_xml_sprintf(map, "https://doi.org/%s", doi);
    return fc_xml_is_url(text) && fc_iri_ok(text) ? text : nullptr;
}

/* The first identifier that is the URL of a page, or else a DOI; NULL if there is none. */
static const char *landing_page_of(struct fc_xml_map *map, const struct fc_xml_node *record)
{
    const char *doi = nullptr;
    for (const struct fc_xml_node *const *at = fc_xml_select(map, record, "**/identifier"); *at;
         at++) {
        const char *url = url_of(map, (*at)->text);
        const bool is_written_as_url = url == (*at)->text; /* url_of returned its argument */
        /* Skip a URL that has a file's extension. A DOI may end like a file name, but leads to a
         * page. */
        if (is_written_as_url && (!fc_xml_file_format(url) || strstr(url, "doi.org/")))
            return url;
        if (!doi && !is_written_as_url)
            doi = url;
    }
    return doi;
}

/* EPrints and others list a record's files among its identifiers. */
static void add_file(struct fc_xml_map *map, struct fc_xml_subject *subject,
                     const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject file = fc_xml_child(subject, rule->property, FC_DCAT "Distribution");
    const char *url = node->text;
    const char *format =
        fc_xml_is_url(url) && !strstr(url, "doi.org/") ? fc_xml_file_format(url) : nullptr;
    const struct fc_code *code =
        format ? fc_code_find(FC_CODES_FORMAT, fc_span_str(format)) : nullptr;
    if (code) {
        fc_xml_add_iri(map, &file, FC_DCAT "accessURL", url);
        fc_xml_add_iri(map, &file, FC_DCAT "downloadURL", url);
        fc_xml_add_iri(map, &file, FC_DCT "format", code->iri);
    }
}

/* pycsw lists a record's links as references, and gives the protocol of each as its scheme. */
static void add_download(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    if (!strcasestr(fc_xml_text(node, "@scheme"), "download") || !fc_xml_is_url(node->text))
        return;
    struct fc_xml_subject file = fc_xml_child(subject, rule->property, FC_DCAT "Distribution");
    const char *format = fc_xml_file_format(node->text);
    const struct fc_code *code =
        format ? fc_code_find(FC_CODES_FORMAT, fc_span_str(format)) : nullptr;
    fc_xml_add_iri(map, &file, FC_DCAT "accessURL", node->text);
    if (code) {
        fc_xml_add_iri(map, &file, FC_DCAT "downloadURL", node->text);
        fc_xml_add_iri(map, &file, FC_DCT "format", code->iri);
    }
}

/* The number after a word: "northlimit=54.1;" in a DCMI Box, or "North 54.1,". */
static const char *number_after(struct fc_xml_map *map, const char *text, const char *word)
{
    const char *at = strcasestr(text, word);
    at = at ? at + strlen(word) : "";
    if (fc_ascii_begins(fc_span_str(at), "limit"))
        at += strlen("limit");
    at += strspn(at, " =:");
    return fc_xml_sprintf(map, "%.*s", (int)strspn(at, "+-.0123456789"), at);
}

/* Whether this is a <spatial> element with only numbers, which do not show which is the
 * latitude. */
static bool is_bare_numbers(const struct fc_xml_node *node)
{
    return node->text[0] && strcmp(node->name, "spatial") == 0 &&
           !node->text[strspn(node->text, "+-.,0123456789 ")];
}

/* dc:coverage may be a place or a period, so it becomes a location only if it has coordinates. */
static void add_coverage(struct fc_xml_map *map, struct fc_xml_subject *subject,
                         const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject place = fc_xml_child(subject, FC_DCT "spatial", FC_DCT "Location");
    const char *west = number_after(map, node->text, "west"),
               *south = number_after(map, node->text, "south");
    const char *east = number_after(map, node->text, "east"),
               *north = number_after(map, node->text, "north");
    if (east[0] && north[0])
        /* A point has only an east and a north value. */
        fc_xml_add_box(
            map, &place,
            (const char *[]){west[0] ? west : east, south[0] ? south : north, east, north});
    else if (!is_bare_numbers(node))
        fc_xml_add_text(map, subject, rule->property, node->text, fc_xml_text(node, "@lang"));
}

#define CALL(path, property, function) FC_XML_RULE(path, property, FC_XML_CALL, .call = (function))

/* Each rule gives a path, the RDF property and the form of the value (xml_map/xml_map.h). In a
 * path, "**" matches any depth, "a|b" either name, and "." the record itself. For the callbacks
 * that map titles and credits, `.type` holds the path that they read.
 *
 * Elements are matched at any depth because some servers wrap them in others. Many servers also add
 * terms of qualified Dublin Core. */
static const struct fc_xml_rule rules[] = {
    FC_XML_RULE(".", nullptr, FC_XML_CALL, .call = fc_xml_map_titles, .type = "**/title"),
    FC_XML_RULE("**/alternative", FC_DCT "alternative", FC_XML_TEXT),
    FC_XML_RULE("**/description|abstract", FC_DCT "description", FC_XML_TEXT),
    FC_XML_RULE("**/subject", FC_DCAT "keyword", FC_XML_TEXT),
    FC_XML_RULE("**/creator", FC_DCT "creator", FC_XML_AGENT),
    FC_XML_RULE(".", nullptr, FC_XML_CALL, .call = fc_xml_map_credit, .type = "**/creator"),
    FC_XML_RULE("**/publisher", FC_DCT "publisher", FC_XML_AGENT, .once = true),
    FC_XML_RULE("**/contributor", FC_DCT "contributor", FC_XML_AGENT),
    FC_XML_RULE("**/type", FC_DCT "type", FC_XML_TEXT),
    FC_XML_RULE("**/format", FC_DCT "format", FC_XML_TEXT),
    FC_XML_RULE("**/identifier", FC_DCT "identifier", FC_XML_TEXT),
    FC_XML_RULE("**/source", FC_DCT "source", FC_XML_LINK),
    FC_XML_RULE("**/language", FC_DCT "language", FC_XML_TEXT),
    FC_XML_RULE("**/relation|references|isPartOf", FC_DCT "relation", FC_XML_LINK),
    FC_XML_RULE("**/issued", FC_DCT "issued", FC_XML_DATE, .once = true),
    FC_XML_RULE("**/created", FC_DCT "created", FC_XML_DATE, .once = true),
    FC_XML_RULE("**/modified", FC_DCT "modified", FC_XML_DATE, .once = true),
    CALL(".", FC_DCT "date", add_dates),
    CALL("**/rights|license|accessRights", FC_DCT "rights", add_rights),
    CALL("**/coverage|spatial", FC_DCT "coverage", add_coverage),
    CALL("**/identifier", FC_DCAT "distribution", add_file),
    CALL("**/references", FC_DCAT "distribution", add_download),
    CALL("**/BoundingBox|WGS84BoundingBox", FC_DCT "spatial", fc_iso_map_corners),
    FC_XML_END};

/* Adds the statements of one Dublin Core record under `key`. The record is a dcat:Dataset if any of
 * its dc:type values denotes a dataset, and otherwise a dcat:Resource. */
static void describe_record(struct fc_xml_map *map, const char *key,
                            const struct fc_xml_node *record)
{
    struct fc_xml_subject subject = {.iri = key};
    const struct fc_xml_node *const *at = fc_xml_select(map, record, "**/type");
    while (*at && !fc_oai_is_dataset_type((*at)->text))
        at++;
    fc_xml_add_iri(map, &subject, FC_RDF_TYPE, *at ? FC_DCAT "Dataset" : FC_DCAT "Resource");

    fc_xml_map(map, &subject, record, rules);
    fc_xml_add_iri(map, &subject, FC_DCAT "landingPage", landing_page_of(map, record));
    for (at = fc_xml_select(map, record, "**/spatial"); *at; at++)
        if (is_bare_numbers(*at) && !fc_xml_has_property(&subject, FC_DCT "spatial"))
            fc_catalogue_report_omission(map->ctx,
                                         "coordinates that do not say which is the latitude");

    /* DCAT-AP allows only one publisher, so the others become contributors. */
    bool has_publisher = false;
    for (at = fc_xml_select(map, record, "**/publisher"); *at; at++) {
        struct fc_xml_subject agent = fc_xml_child(&subject, FC_DCT "contributor", FC_FOAF "Agent");
        if (has_publisher)
            fc_xml_add_text(map, &agent, FC_FOAF "name", (*at)->text, nullptr);
        else if ((*at)->text[0])
            has_publisher = true;
    }
}

/* -- records ----------------------------------------------------------------------------------- */

struct reader {
    struct fc_catalogue *catalogue;
    const char *key;       /* the key given to fc_oai_dc_add; NULL when converting a file */
    char repository[1024]; /* its URL; "": unknown */
};

static bool is_dc_wrapper(const char *name)
{
    return strcmp(name, "dc") == 0 || strcmp(name, "qualifieddc") == 0;
}

/* Selects the elements for add_record. Besides the records, these are two parts of an OAI-PMH
 * response: <request> has the repository's URL, and <resumptionToken> shows that more pages
 * follow. */
static bool is_record(void *ctx, const char *name, const char **attributes, unsigned depth)
{
    (void)ctx, (void)attributes, (void)depth;
    return is_dc_wrapper(name) || strcmp(name, "record") == 0 || strcmp(name, "request") == 0 ||
           strcmp(name, "resumptionToken") == 0;
}

/* Adds a record from a file. Its key is made from the identifier in its OAI-PMH header, as a
 * harvest would do. Without a usable identifier, its landing page is the key. */
static void add_saved_record(struct fc_xml_map *map, struct reader *reader,
                             const struct fc_xml_node *record)
{
    struct fc_buf key = {};
    const char *id = fc_xml_text(record, "header/identifier");
    const struct fc_xml_node *content =
        fc_xml_first(record, "header") ? fc_xml_first(record, "metadata") : record;
    if (fc_xml_first(record, "header[status=deleted]")) {
        fc_catalogue_report_omission(reader->catalogue, "a record that is marked as deleted");
        return;
    }
    if (!fc_xml_text(content, "**/title|identifier|description")[0]) {
        (void)fc_rdf_diagnostics_add(map->diagnostics, FC_RDF_DIAGNOSTIC_PLACE,
                                     fc_span_str(id[0] ? id : "a record"),
                                     fc_span_str("the record is skipped: it has no Dublin Core"));
        reader->catalogue->inventory.unidentified++;
        return;
    }

    fc_oai_key(&key, reader->repository, id);
    const char *iri = id[0] && !key.failed ? (const char *)key.data : "";
    iri = fc_iri_ok(iri) ? iri : landing_page_of(map, content);
    if (key.failed)
        map->err = FC_E_NOMEM;
    else if (iri && fc_xml_test_and_mark_key(map, iri))
        fc_catalogue_report_omission(reader->catalogue,
                                     "a record with the identifier of an earlier one");
    else
        describe_record(map, iri, content);
    fc_buf_finish(&key);
}

/* Handles the single record of fc_oai_dc_add, or else an element that is_record has selected in a
 * file: <request>, a record, or <resumptionToken>. */
static enum fc_err add_record(void *ctx, const struct fc_xml_node *record)
{
    struct reader *reader = ctx;
    struct fc_xml_map map = {.rdf = reader->catalogue->rdf,
                             .diagnostics = &reader->catalogue->odds,
                             .ctx = reader->catalogue};
    if (reader->key) {
        describe_record(&map, reader->key, record);
    } else if (strcmp(record->name, "request") == 0) {
        if (!reader->repository[0] && fc_xml_is_url(record->text))
            fc_rdf_snprintf(reader->repository, sizeof reader->repository, "%s", record->text);
    } else if (strcmp(record->name, "resumptionToken") != 0) {
        add_saved_record(&map, reader, record);
    } else if (record->text[0]) {
        fc_catalogue_report_omission(
            reader->catalogue,
            "the list's next page, unless you saved it too. fedcat source add reads all pages");
    }
    return fc_xml_map_finish(&map);
}

enum fc_err fc_oai_dc_add(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes,
                          struct fc_error *error)
{
    struct reader reader = {.catalogue = catalogue, .key = key};
    struct fc_xml_records records = {.ctx = &reader, .each = add_record};
    enum fc_err err = fc_xml_records_read(bytes, &records, &catalogue->odds, error);
    return err == FC_OK && records.skipped > 0 ? FC_E_FORMAT : err;
}

/* Accepts XML that mentions Dublin Core and has a <dc> or <qualifieddc> element, or an OAI-PMH
 * <record>. The namespace alone is not enough, because RDF, feeds and web pages use it too. */
static bool detect(struct fc_span text)
{
    enum { HEAD_BYTES = 64 * 1024 };
    char name[FC_XML_NAME_BYTES] = "";
    struct fc_span rest = fc_span_head(text, HEAD_BYTES);
    bool has_oai_record = false;
    if (!fc_xml_begins(rest) ||
        !(fc_span_contains(rest, "purl.org/dc/") || fc_span_contains(rest, "oai_dc")))
        return false;
    const bool oai = fc_span_contains(rest, "openarchives.org/OAI/2.0");
    while (fc_xml_next_name(&rest, name) && !is_dc_wrapper(name)) {
        if (strcmp(name, "RDF") == 0 || strcmp(name, "html") == 0)
            return false;
        has_oai_record = has_oai_record || (oai && strcmp(name, "record") == 0);
    }
    return has_oai_record || is_dc_wrapper(name);
}

static enum fc_err convert(struct fc_catalogue *catalogue, const struct fc_catalogue_file *file,
                           struct fc_error *error)
{
    struct reader reader = {.catalogue = catalogue};
    struct fc_xml_records records = {.ctx = &reader, .is_record = is_record, .each = add_record};
    fc_rdf_snprintf(reader.repository, sizeof reader.repository, "%s",
                    file->base ? file->base : "");
    enum fc_err err = fc_xml_records_read(file->bytes, &records, &catalogue->odds, error);
    catalogue->inventory.unidentified += records.skipped;
    return err;
}

const struct fc_converter fc_oai_dc_converter = {"oai_dc", detect, convert};
