/* The mapper's conversions of a text to an RDF term. */
#include "node/formats/convert/json_map/json_map.h"
#include "node/formats/dcat_ap/values.h"
#include "store/model/codes/bbox.h"
#include "store/model/codes/codes.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/text.h"
#include "store/util/text/theme.h"
#include "store/util/url.h"

#define LABEL     "http://www.w3.org/2000/01/rdf-schema#label"
#define GEOSPARQL "http://www.opengis.net/ont/geosparql#"
#define THEMES    "http://publications.europa.eu/resource/authority/data-theme/"

/* The subject and property of a statement whose value is being converted. */
struct target {
    struct fc_json_map *map;
    fc_rdf_id subject;
    const char *property;
};

static void add_literal(const struct target *target, const char *text, const char *datatype,
                        const char *language)
{
    struct fc_rdf_term term = {
        .kind = FC_RDF_LITERAL, .text = fc_span_str(text), .datatype = fc_span_str(datatype)};
    if (language && fc_rdf_language_ok(fc_span_str(language)))
        term.language = fc_span_str(language);
    fc_json_map_add_term(target->map, target->subject, target->property, &term);
}

/* Reports a problem with a value, quoting the property's local name and the start of the value. */
static void report_value(const struct target *target, const char *text, const char *problem)
{
    const char *name = target->property + strlen(target->property);
    while (name > target->property && name[-1] != '/' && name[-1] != '#')
        name--;
    int len = (int)fc_utf8_fit(fc_span_str(text), 60);
    fc_json_map_report(
        target->map, fc_json_map_sprintf(target->map, "%s \"%.*s\" %s", name, len, text, problem));
}

/* Adds a text as an IRI. It may lack its scheme, or be relative if it starts with "/", "." or
 * "?". */
static void add_iri(const struct target *target, const char *text)
{
    struct fc_buf absolute = {}, iri = {};
    const struct fc_span given = fc_span_str(text);
    const char *base = target->map->base;
    if (fc_iri_is_absolute(given))
        fc_buf_append(&absolute, given.data, given.len);
    else if (!fc_iri_add_missing_scheme(given, &absolute) && base && strchr("/.?", text[0]))
        fc_iri_resolve(fc_span_str(base), given, &absolute);
    if (absolute.len > 0)
        fc_iri_repair(fc_buf_span(&absolute), &iri);
    const struct fc_rdf_term term = {.kind = FC_RDF_IRI, .text = fc_buf_span(&iri)};
    if (absolute.failed || iri.failed)
        target->map->err = FC_E_NOMEM;
    else if (iri.len > 0 && fc_rdf_iri_ok(term.text))
        fc_json_map_add_term(target->map, target->subject, target->property, &term);
    else
        report_value(target, text, "is not a URL: skipped");
    fc_buf_finish(&absolute);
    fc_buf_finish(&iri);
}

static void add_mailto(const struct target *target, const char *text)
{
    if (fc_ascii_begins(fc_span_str(text), "mailto:"))
        text += strlen("mailto:");
    for (text += strspn(text, " ,;"); *text; text += strspn(text, " ,;")) {
        size_t len = strcspn(text, ",;");
        const struct fc_span address = fc_ascii_trim(fc_span(text, len));
        const char *iri = fc_json_map_sprintf(target->map, "mailto:%.*s", (int)address.len, text);
        if (strchr(iri, '@') && !strchr(iri, ' '))
            add_iri(target, iri);
        else
            report_value(target, text, "is not an email address: skipped");
        text += len;
    }
}

/* Adds a text in the normal form that DCAT-AP requires for this kind of value. Returns false if it
 * cannot be converted. */
static bool add_normalised(const struct target *target, enum fc_dcat_value kind, const char *text)
{
    char buffer[FC_DCAT_ROOM_BYTES];
    const struct fc_rdf_term given = {.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
    struct fc_rdf_term fitted = given;
    if (fc_dcat_value_fit(kind, &given, &fitted, buffer) == FC_DCAT_UNFIT)
        return false;
    fc_json_map_add_term(target->map, target->subject, target->property, &fitted);
    return true;
}

static void add_typed(const struct target *target, enum fc_dcat_value kind, const char *text,
                      const char *problem)
{
    if (!add_normalised(target, kind, text)) {
        report_value(target, text, problem);
        add_literal(target, text, "", nullptr);
    }
}

static bool is_iri(const char *text)
{
    const struct fc_span span = fc_span_str(text);
    return !strpbrk(text, " \n") && (fc_url_is_web(span) || fc_ascii_begins(span, "urn:"));
}

/* Adds an IRI as it is, and any other text as a blank node with that label. */
static void add_resource(const struct target *target, const char *text)
{
    if (is_iri(text)) {
        add_iri(target, text);
        return;
    }
    const struct target label = {target->map, fc_json_map_node(target->map, nullptr), LABEL};
    add_literal(&label, text, "", target->map->language);
    fc_json_map_link(target->map, target->subject, target->property, label.subject);
}

static void add_code(const struct target *target, enum fc_code_list list, const char *text)
{
    const struct fc_code *code = is_iri(text) ? nullptr : fc_code_find(list, fc_span_str(text));
    add_resource(target, code && code->iri ? code->iri : text);
}

static void add_theme(const struct target *target, const char *text)
{
    const char *code = fc_theme_find(fc_span_str(text));
    if (is_iri(text)) {
        add_iri(target, text);
    } else if (code) {
        /* The IRI has the theme's code in upper case. Clearing bit 0x20 converts an ASCII
         * letter. */
        char upper[16] = "";
        for (size_t i = 0; code[i] && i + 1 < sizeof upper; i++)
            upper[i] = (char)(fc_ascii_letter((uint8_t)code[i]) ? code[i] & ~0x20 : code[i]);
        add_iri(target, fc_json_map_sprintf(target->map, THEMES "%s", upper));
    } else {
        const struct target keyword = {target->map, target->subject, FC_DCAT "keyword"};
        add_literal(&keyword, text, "", target->map->language);
    }
}

static void add_geometry(const struct target *target, const char *text)
{
    struct fc_bbox box;
    if (text[0] == '{') {
        add_literal(target, text, GEOSPARQL "geoJSONLiteral", nullptr);
    } else {
        bool wkt = strchr(text, '(') && fc_bbox_parse(fc_span_str(text), &box);
        add_literal(target, text, wkt ? GEOSPARQL "wktLiteral" : "", nullptr);
    }
}

static void add_form(const struct target *target, enum fc_json_form form, const char *text)
{
    switch (form) {
    case FC_JSON_AS_TEXT:
        add_literal(target, text, "", target->map->language);
        break;
    case FC_JSON_AS_PLAIN:
    case FC_JSON_AS_NODE:
    case FC_JSON_AS_CUSTOM:
        add_literal(target, text, "", nullptr);
        break;
    case FC_JSON_AS_IRI:
        add_iri(target, text);
        break;
    case FC_JSON_AS_MAILTO:
        add_mailto(target, text);
        break;
    case FC_JSON_AS_DATE:
        add_typed(target, FC_DCAT_DATE, text, "is not a date: kept as text");
        break;
    case FC_JSON_AS_COUNT:
        add_typed(target, FC_DCAT_COUNT, text, "is not a whole number: kept as text");
        break;
    case FC_JSON_AS_DECIMAL:
        add_typed(target, FC_DCAT_DECIMAL, text, "is not a number: kept as text");
        break;
    case FC_JSON_AS_DURATION:
        add_typed(target, FC_DCAT_DURATION, text, "is not a duration: kept as text");
        break;
    case FC_JSON_AS_HEX:
        add_typed(target, FC_DCAT_HEX, text, "is not hexadecimal: kept as text");
        break;
    case FC_JSON_AS_RESOURCE:
        add_resource(target, text);
        break;
    case FC_JSON_AS_FORMAT:
        add_code(target, FC_CODES_FORMAT, text);
        break;
    case FC_JSON_AS_MEDIA_TYPE:
        if (!add_normalised(target, FC_DCAT_MEDIA, text))
            add_resource(target, text);
        break;
    case FC_JSON_AS_LANGUAGE:
        add_code(target, FC_CODES_LANGUAGE, text);
        break;
    case FC_JSON_AS_FREQUENCY:
        add_code(target, FC_CODES_FREQUENCY, text);
        break;
    case FC_JSON_AS_ACCESS:
        add_code(target, FC_CODES_ACCESS, text);
        break;
    case FC_JSON_AS_LICENSE:
        add_code(target, FC_CODES_LICENSE, text);
        break;
    case FC_JSON_AS_THEME:
        add_theme(target, text);
        break;
    case FC_JSON_AS_GEOMETRY:
        add_geometry(target, text);
        break;
    }
}

void fc_json_map_add(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                     enum fc_json_form form, const char *text)
{
    const struct target target = {map, subject, property};
    if (!text || map->err != FC_OK)
        return;
    const struct fc_span stripped = fc_ascii_strip(fc_span_str(text));
    const size_t len = stripped.len;
    text = (const char *)stripped.data;
    if (len == 0)
        return;
    if (text[len] != '\0') /* copy it without its trailing white space */
        text = fc_json_map_sprintf(map, "%.*s", (int)len, text);
    add_form(&target, form, text);
}
