#include "node/ingest/harvesters/oai/record.h"

#include <stdio.h>
#include <string.h>

#include "node/formats/convert/datacite.h"
#include "node/formats/convert/datacite_values.h"
#include "node/formats/convert/iso/record.h"
#include "node/formats/dcat_import/split.h"
#include "node/ingest/harvesters/oai/response.h"
#include "store/model/codes/codes.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/xml_events.h"

static bool has_root(struct fc_span metadata, const char *name)
{
    size_t from = 1, to = 1;
    for (; to < metadata.len && !memchr(" \t\r\n/>", metadata.data[to], 6); to++)
        from = metadata.data[to] == ':' ? to + 1 : from;
    return metadata.len > 0 &&
           fc_span_eq(fc_span(metadata.data + from, to - from), fc_span_str(name));
}

/* Checks the root element first, because unused RDF namespace declarations are common. */
static enum fc_oai_format format_of(struct fc_span metadata)
{
    static const char rdf[] = FC_RDF_NS;
    if (has_root(metadata, "MD_Metadata") || has_root(metadata, "MI_Metadata"))
        return FC_OAI_ISO;
    if (has_root(metadata, "resource") || has_root(metadata, "oai_datacite"))
        return FC_OAI_DATACITE;
    return !has_root(metadata, "dc") && memmem(metadata.data, metadata.len, rdf, sizeof rdf - 1)
               ? FC_OAI_RDF
               : FC_OAI_DUBLIN_CORE;
}

void fc_oai_record_skip(struct fc_catalogue *catalogue, const char *key, const char *why)
{
    char text[300];
    fc_rdf_format(text, sizeof text, "the record is skipped: %s", why);
    (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, fc_span_str(key),
                                 fc_span_str(text));
    fc_inventory_record(&catalogue->inventory, key, NULL);
}

/* -- RDF --------------------------------------------------------------------------------------- */

/* Lists a record's entries in the inventory. */
static void list_entries(struct fc_inventory *inventory, const char *key, const struct fc_rdf *rdf)
{
    size_t count, before = inventory->records.count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    for (size_t i = 0; i < count; i++) {
        const struct fc_rdf_term subject = fc_rdf_term(rdf, all[i].s);
        if ((i == 0 || all[i].s != all[i - 1].s) && subject.kind == FC_RDF_IRI &&
            fc_dcat_has(rdf, (const char *)subject.text.data))
            fc_inventory_record(inventory, key, (const char *)subject.text.data);
    }
    if (inventory->records.count == before)
        fc_inventory_record(inventory, key, NULL);
}

/* Parses the record separately first, so that an invalid one cannot corrupt the shared graph. */
static enum fc_err add_rdf(struct fc_catalogue *catalogue, const char *key, struct fc_span metadata,
                           struct fc_error *fault)
{
    struct fc_catalogue alone = {.contexts = catalogue->contexts};
    enum fc_err err = fc_catalogue_add(&alone, key, FC_RDF_XML, metadata, NULL, fault);
    if (err == FC_OK) {
        fc_rdf_sort(alone.rdf);
        list_entries(&catalogue->inventory, key, alone.rdf);
    }
    fc_catalogue_finish(&alone);
    if (err != FC_OK)
        return err == FC_E_BOUND ? FC_E_FORMAT : err;
    return fc_catalogue_add(catalogue, key, FC_RDF_XML, metadata, NULL, fault);
}

/* -- Dublin Core ------------------------------------------------------------------------------- */

/* LINK: a URL becomes a reference; AGENT: a name. */
enum form { TEXT, LINK, AGENT, DATE, TYPE, RIGHTS };
static const struct element {
    const char *word, *property;
    enum form form;
} elements[] = {{"title", FC_DCT "title", TEXT},
                {"creator", FC_DCT "creator", AGENT},
                {"subject", FC_DCAT "keyword", TEXT},
                {"description", FC_DCT "description", TEXT},
                {"abstract", FC_DCT "description", TEXT},
                {"publisher", FC_DCT "publisher", AGENT},
                {"contributor", FC_DCT "contributor", AGENT},
                {"date", FC_DCT "date", DATE},
                {"type", FC_DCT "type", TYPE},
                {"format", FC_DCT "format", TEXT},
                {"identifier", FC_DCT "identifier", TEXT},
                {"source", FC_DCT "source", LINK},
                {"language", FC_DCT "language", TEXT},
                {"relation", FC_DCT "relation", LINK},
                {"coverage", FC_DCT "coverage", TEXT},
                {"rights", FC_DCT "rights", RIGHTS}};

struct reading {
    struct fc_rdf *rdf;
    fc_rdf_id node;
    const struct element *element; /* current element, or NULL */
    char language[40];
    struct fc_buf text;
    char issued[40]; /* the earliest date without a qualifier so far */
    bool dataset, landed, stated_issued;
};

static enum fc_err say(struct reading *r, fc_rdf_id s, const char *property,
                       const struct fc_rdf_term *value)
{
    fc_rdf_id p, o;
    enum fc_err err = fc_rdf_intern_iri(r->rdf, property, &p);
    if (err == FC_OK)
        err = fc_rdf_intern(r->rdf, value, &o);
    return err == FC_OK ? fc_rdf_add_ids(r->rdf, s, p, o) : err;
}

static enum fc_err say_agent(struct reading *r, const char *property,
                             const struct fc_rdf_term *name)
{
    char label[24];
    fc_rdf_id agent;
    const struct fc_rdf_term type = fc_rdf_iri(FC_FOAF "Agent");
    snprintf(label, sizeof label, "oai/%u", fc_rdf_term_count(r->rdf));
    const struct fc_rdf_term blank = fc_rdf_blank(label);
    enum fc_err err = fc_rdf_intern(r->rdf, &blank, &agent);
    if (err == FC_OK)
        err = say(r, r->node, property, &blank);
    if (err == FC_OK)
        err = say(r, agent, FC_RDF_TYPE, &type);
    return err == FC_OK ? say(r, agent, FC_FOAF "name", name) : err;
}

static bool is_address(const char *text)
{
    return (strncmp(text, "https://", 8) == 0 || strncmp(text, "http://", 7) == 0) &&
           fc_iri_ok(text);
}

static enum fc_err say_plain(struct reading *r, const char *property, const char *text)
{
    const struct fc_rdf_term value = {.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
    return say(r, r->node, property, &value);
}

/* Repositories list the dates of deposit, release and issue alike. The earliest is taken for the
 * date of issue, and the others stay plain dates. */
static enum fc_err say_date(struct reading *r, const char *text)
{
    const char *property = fc_oai_date_property(&text);
    if (property || strlen(text) >= sizeof r->issued) {
        r->stated_issued |= property && strcmp(property, FC_DCT "issued") == 0;
        return say_plain(r, property ? property : FC_DCT "date", text);
    }
    bool earliest = !r->issued[0] || strcmp(text, r->issued) < 0;
    enum fc_err err = FC_OK;
    if (r->issued[0] && strcmp(text, r->issued) != 0)
        err = say_plain(r, FC_DCT "date", earliest ? r->issued : text);
    if (earliest)
        snprintf(r->issued, sizeof r->issued, "%s", text);
    return err;
}

/* dc:rights holds licences, access rights and other statements alike. */
static enum fc_err say_rights(struct reading *r, const char *text, const struct fc_rdf_term *value)
{
    const struct fc_code *access = fc_code_find(FC_CODES_ACCESS, value->text);
    if (access) {
        const struct fc_rdf_term iri = fc_rdf_iri(access->iri);
        return say(r, r->node, FC_DCT "accessRights", &iri);
    }
    const struct fc_rdf_term link = fc_rdf_iri(text);
    if (is_address(text))
        return say(r, r->node, fc_oai_is_license_url(text) ? FC_DCT "license" : FC_DCT "rights",
                   &link);
    const struct fc_code *license = fc_oai_license_in(text);
    if (license && !license->iri)
        return say(r, r->node, FC_DCT "license", value);
    enum fc_err err = say(r, r->node, FC_DCT "rights", value);
    if (err != FC_OK || !license)
        return err;
    const struct fc_rdf_term iri = fc_rdf_iri(license->iri);
    return say(r, r->node, FC_DCT "license", &iri);
}

/* What is known only after the last element. */
static enum fc_err say_summary(struct reading *r)
{
    const struct fc_rdf_term type = fc_rdf_iri(r->dataset ? FC_DCAT "Dataset" : FC_DCAT "Resource");
    enum fc_err err = say(r, r->node, FC_RDF_TYPE, &type);
    if (err == FC_OK && r->issued[0])
        err = say_plain(r, r->stated_issued ? FC_DCT "date" : FC_DCT "issued", r->issued);
    return err;
}

static enum fc_err say_element(struct reading *r)
{
    const struct element *element = r->element;
    struct fc_span text = fc_buf_span(&r->text);
    while (text.len > 0 && memchr(" \t\r\n", text.data[0], 4))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && memchr(" \t\r\n", text.data[text.len - 1], 4))
        text.len--;
    if (text.len == 0)
        return FC_OK;
    r->text.data[(size_t)(text.data - r->text.data) + text.len] = 0; /* space is reserved */
    const char *words = (const char *)text.data;
    bool address = is_address(words);
    struct fc_rdf_term value = {.kind = FC_RDF_LITERAL, .text = text};
    if (element->form != AGENT && fc_rdf_language_ok(fc_span_str(r->language)))
        value.language = fc_span_str(r->language);
    if (element->form == AGENT)
        return say_agent(r, element->property, &value);
    if (element->form == DATE)
        return say_date(r, words);
    if (element->form == RIGHTS)
        return say_rights(r, words, &value);
    r->dataset = r->dataset || (element->form == TYPE && fc_oai_is_dataset_type(words));
    const struct fc_rdf_term link = fc_rdf_iri(words);
    enum fc_err err =
        say(r, r->node, element->property, address && element->form == LINK ? &link : &value);
    if (err == FC_OK && address && !r->landed && strcmp(element->word, "identifier") == 0) {
        r->landed = true;
        err = say(r, r->node, FC_DCAT "landingPage", &link);
    }
    return err;
}

static enum fc_err start(void *ctx, const char *name, const char **attributes, struct fc_span tag)
{
    struct reading *r = ctx;
    const char *colon = strchr(name, ':'), *word = colon ? colon + 1 : name;
    (void)tag;
    r->element = NULL;
    r->language[0] = 0;
    fc_buf_clear(&r->text);
    for (size_t i = 0; i < sizeof elements / sizeof elements[0]; i++)
        if (strcmp(word, elements[i].word) == 0)
            r->element = &elements[i];
    for (; attributes[0] && attributes[1]; attributes += 2)
        if (strcmp(attributes[0], "xml:lang") == 0)
            snprintf(r->language, sizeof r->language, "%s", attributes[1]);
    return FC_OK;
}

static enum fc_err end(void *ctx, const char *name, struct fc_span tag)
{
    struct reading *r = ctx;
    (void)name, (void)tag;
    fc_buf_append(&r->text, "", 1);
    r->text.len -= r->text.len > 0;
    enum fc_err err = fc_buf_check(&r->text);
    if (err == FC_OK && r->element)
        err = say_element(r);
    r->element = NULL;
    return err;
}

static enum fc_err text(void *ctx, struct fc_span piece)
{
    struct reading *r = ctx;
    if (r->element)
        fc_buf_append(&r->text, piece.data, piece.len);
    return fc_buf_check(&r->text);
}

static enum fc_err add_dublin_core(struct fc_catalogue *catalogue, const char *key,
                                   struct fc_span metadata, struct fc_error *fault)
{
    struct reading r = {.rdf = catalogue->rdf};
    const struct fc_xml_events events = {&r, start, end, text};
    enum fc_err err = fc_rdf_intern_iri(r.rdf, key, &r.node);
    if (err == FC_OK)
        err = fc_xml_events_read(metadata, &events, &catalogue->odds, fault);
    if (err == FC_OK)
        err = say_summary(&r);
    fc_buf_finish(&r.text);
    return err;
}

/* -- any format -------------------------------------------------------------------------------- */

static enum fc_err convert(struct fc_catalogue *catalogue, const char *key, const char *url,
                           struct fc_span metadata, struct fc_error *fault)
{
    enum fc_oai_format format = format_of(metadata);
    enum fc_err err;
    if (format == FC_OAI_RDF)
        return add_rdf(catalogue, key, metadata, fault);
    if (format == FC_OAI_ISO)
        err = fc_iso_add_bytes(catalogue, key, metadata);
    else if (format == FC_OAI_DATACITE)
        err = fc_datacite_add(catalogue, key, metadata, fault);
    else
        err = add_dublin_core(catalogue, key, metadata, fault);
    if (err == FC_OK && fc_iri_ok(url)) {
        const struct fc_rdf_term entry = fc_rdf_iri(key), original = fc_rdf_iri(url);
        const struct fc_rdf_term link = fc_rdf_iri(FC_FOAF "isPrimaryTopicOf");
        err = fc_rdf_add(catalogue->rdf, &entry, &link, &original);
    }
    if (err == FC_OK)
        fc_inventory_record(&catalogue->inventory, key, key);
    return err;
}

enum fc_err fc_oai_record_add(struct fc_catalogue *catalogue, const char *key, const char *url,
                              struct fc_span metadata)
{
    fc_rdf_id id;
    struct fc_error fault = {0};
    enum fc_err err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    if (err == FC_OK)
        err = fc_rdf_intern_iri(catalogue->rdf, key, &id);
    if (err != FC_OK)
        return err;
    key = (const char *)fc_rdf_term(catalogue->rdf, id).text.data; /* outlives diagnostics */
    catalogue->odds.file = key;
    err = convert(catalogue, key, url, metadata, &fault);
    if (err == FC_E_FORMAT)
        fc_oai_record_skip(catalogue, key, fault.text[0] ? fault.text : "it cannot be read");
    return err == FC_E_FORMAT ? FC_OK : err;
}
