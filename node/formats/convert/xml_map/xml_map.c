#include "node/formats/convert/xml_map/xml_map.h"

#include <stdarg.h>
#include <stdio.h>

#include "store/model/codes/bbox.h"
#include "store/model/codes/codes.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/url.h"

struct fc_xml_used { /* a property that a subject has */
    const char *property;
    struct fc_xml_used *next;
};

static void *allocate(struct fc_xml_map *map, size_t bytes)
{
    void *memory = map->err == FC_OK ? fc_arena_alloc(&map->arena, bytes) : nullptr;
    if (!memory && map->err == FC_OK)
        map->err = fc_arena_error(&map->arena);
    return memory;
}

const char *fc_xml_sprintf(struct fc_xml_map *map, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int len = vsnprintf(nullptr, 0, format, arguments);
    va_end(arguments);
    char *text = len > 0 ? allocate(map, (size_t)len + 1) : nullptr;
    if (!text)
        return "";
    va_start(arguments, format);
    (void)vsnprintf(text, (size_t)len + 1, format, arguments);
    va_end(arguments);
    return text;
}

const char *fc_xml_escape(struct fc_xml_map *map, const char *text, bool all)
{
    char *out = allocate(map, (3 * strlen(text)) + 1), *at = out;
    if (!out)
        return "";
    for (; *text; text++) {
        uint8_t c = (uint8_t)*text;
        bool plain;
        if (all)
            plain = fc_ascii_letter(c) || fc_ascii_digit(c) || strchr("-._~", c);
        else
            plain = c > ' ' && c != 0x7f && !strchr("<>\"{}|\\^`", c);
        if (plain)
            *at++ = *text;
        else
            at += snprintf(at, 4, "%%%02X", c);
    }
    *at = 0;
    return out;
}

struct selection {
    struct fc_xml_map *map;
    const struct fc_xml_node **nodes;
    size_t count;
};

static bool append_match(void *ctx, const struct fc_xml_node *node)
{
    struct selection *selection = ctx;
    const size_t count = selection->count;
    /* The capacity is a power of two and includes the final NULL, so the array is full when count +
     * 1 is a power of two. */
    if ((count & (count + 1)) == 0) {
        void *larger = allocate(selection->map, 2 * (count + 1) * sizeof(void *));
        if (!larger)
            return false;
        selection->nodes = memcpy(larger, (const void *)selection->nodes, count * sizeof(void *));
    }
    selection->nodes[selection->count++] = node;
    selection->nodes[selection->count] = nullptr;
    return true;
}

const struct fc_xml_node *const *fc_xml_select(struct fc_xml_map *map,
                                               const struct fc_xml_node *node, const char *path)
{
    static const struct fc_xml_node *none[] = {nullptr};
    struct selection selection = {map, none, 0};
    return fc_xml_each(node, path, append_match, &selection) ? selection.nodes : none;
}

bool fc_xml_has_property(const struct fc_xml_subject *subject, const char *property)
{
    const struct fc_xml_used *used = subject->used;
    while (used && strcmp(used->property, property) != 0)
        used = used->next;
    return used != nullptr;
}

/* Gets a term's id in the graph, adding the term if it is new. Returns false on failure. A term
 * that the graph refuses is only reported; other errors are stored in the map. */
static bool intern(struct fc_xml_map *map, const struct fc_rdf_term *term, fc_rdf_id *id)
{
    if (map->err != FC_OK)
        return false;
    bool large = term->text.len > FC_RDF_TERM_BYTES_MAX;
    enum fc_err err = large ? FC_E_FORMAT : fc_rdf_intern(map->rdf, term, id);
    if (err == FC_E_FORMAT) {
        (void)fc_rdf_diagnostics_add(
            map->diagnostics, FC_RDF_DIAGNOSTIC_TEXT, term->text,
            fc_span_str(large ? "is longer than 1 MiB: skipped" : "is not a valid value: skipped"));
    } else {
        map->err = err;
    }
    return err == FC_OK;
}

static void add_statement(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const char *property, fc_rdf_id object);

/* Adds a subject to the graph just before its first statement, with its class and the link from its
 * parent. That link adds the parent in turn. */
static bool add_subject(struct fc_xml_map *map, struct fc_xml_subject *subject)
{
    char label[24];
    /* The term count grows with each new term, so it makes a blank node's label unique. */
    fc_rdf_snprintf(label, sizeof label, "xml/%u", fc_rdf_term_count(map->rdf));
    const struct fc_rdf_term term = subject->iri ? fc_rdf_iri(subject->iri) : fc_rdf_blank(label);
    subject->added = intern(map, &term, &subject->id);
    if (subject->added)
        fc_xml_add_iri(map, subject, FC_RDF_TYPE, subject->type);
    if (subject->added && subject->parent)
        add_statement(map, subject->parent, subject->property, subject->id);
    return subject->added;
}

static void add_statement(struct fc_xml_map *map, struct fc_xml_subject *subject,
                          const char *property, fc_rdf_id object)
{
    fc_rdf_id predicate;
    if ((!subject->added && !add_subject(map, subject)) || map->err != FC_OK)
        return;
    map->err = fc_rdf_intern_iri(map->rdf, property, &predicate);
    if (map->err == FC_OK)
        map->err = fc_rdf_add_ids(map->rdf, subject->id, predicate, object);
    struct fc_xml_used *used =
        fc_xml_has_property(subject, property) ? nullptr : allocate(map, sizeof *used);
    if (used) {
        *used = (struct fc_xml_used){property, subject->used};
        subject->used = used;
    }
}

static void add_term(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     const struct fc_rdf_term *term)
{
    fc_rdf_id object;
    if (term->text.len > 0 && intern(map, term, &object))
        add_statement(map, subject, property, object);
}

void fc_xml_add_text(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     const char *text, const char *language)
{
    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
    if (language && language[0] && fc_rdf_language_ok(fc_span_str(language)))
        term.language = fc_span_str(language);
    add_term(map, subject, property, &term);
}

void fc_xml_add_typed(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                      const char *text, const char *datatype)
{
    struct fc_rdf_term term = {.kind = FC_RDF_LITERAL, .text = fc_span_str(text)};
    if (datatype)
        term.datatype = fc_span_str(datatype);
    add_term(map, subject, property, &term);
}

void fc_xml_add_date(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                     const char *text)
{
    struct fc_date date;
    const char *datatype = nullptr;
    /* A date in XML Schema's form is used as it is. Of the other ISO 8601 forms, a day is
     * rewritten, and a time gets no datatype. */
    if (fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date)) {
        datatype = date.precision == FC_DATE_TIME ? FC_XSD "dateTime" : FC_XSD "date";
    } else if (fc_date_parse(fc_span_str(text), FC_DATE_ISO8601, &date)) {
        if (date.precision == FC_DATE_DAY)
            text = fc_xml_sprintf(map, "%04u-%02u-%02u", date.year, date.month, date.day);
        static const char *const by_precision[] = {FC_XSD "gYear", FC_XSD "gYearMonth",
                                                   FC_XSD "date", nullptr};
        datatype = by_precision[date.precision];
    }
    fc_xml_add_typed(map, subject, property, text, datatype);
}

void fc_xml_add_iri(struct fc_xml_map *map, struct fc_xml_subject *subject, const char *property,
                    const char *iri)
{
    if (iri && !fc_iri_ok(iri) && fc_xml_is_url(iri))
        iri = fc_xml_escape(map, iri, false);
    if (iri && fc_iri_ok(iri)) {
        const struct fc_rdf_term term = fc_rdf_iri(iri);
        add_term(map, subject, property, &term);
    }
}

bool fc_xml_is_url(const char *text)
{
    static const char *const schemes[] = {"https://", "http://", "ftp://", "ftps://", "sftp://"};
    for (size_t i = 0; i < sizeof schemes / sizeof schemes[0]; i++)
        if (fc_ascii_begins(fc_span_str(text), schemes[i]))
            return text[strlen(schemes[i])] != 0;
    return false;
}

const char *fc_xml_file_format(const char *url)
{
    const struct fc_span part = fc_url_split(fc_span_str(url)).path;
    const char *path = (const char *)part.data;
    const size_t len = part.len;
    const char *dot = len > 0 ? memrchr(path, '.', len) : nullptr;
    if (!dot || memchr(dot, '/', (size_t)(path + len - dot)))
        return nullptr;
    const struct fc_code *code =
        fc_code_find(FC_CODES_FORMAT, fc_span(dot + 1, (size_t)(path + len - dot - 1)));
    return code && !strstr(code->code, "HTML") ? code->code : nullptr;
}

/* The mark must outlast the map, which serves only one record. So it is kept in the graph's table
 * of terms, as a blank node "described/<id of the key>" that no statement uses. */
bool fc_xml_test_and_mark_key(struct fc_xml_map *map, const char *key)
{
    char label[24];
    fc_rdf_id id;
    if (map->err == FC_OK)
        map->err = fc_rdf_intern_iri(map->rdf, key, &id);
    if (map->err != FC_OK)
        return false;
    fc_rdf_snprintf(label, sizeof label, "described/%u", id);
    const struct fc_rdf_term mark = fc_rdf_blank(label);
    if (fc_rdf_find(map->rdf, &mark) != FC_RDF_NONE)
        return true;
    map->err = fc_rdf_intern(map->rdf, &mark, &id);
    return false;
}

void fc_xml_add_box(struct fc_xml_map *map, struct fc_xml_subject *location,
                    const char *const sides[4])
{
    static const char wkt[] = "http://www.opengis.net/ont/geosparql#wktLiteral";
    struct fc_bbox box;
    const char *text =
        fc_xml_sprintf(map, "BOX(%s %s,%s %s)", sides[0], sides[1], sides[2], sides[3]);
    /* Skip a box without a report if all four sides are empty. */
    if (!sides[0][0] && !sides[1][0] && !sides[2][0] && !sides[3][0])
        return;
    if (!sides[0][0] || !sides[2][0] || !fc_bbox_parse(fc_span_str(text), &box)) {
        (void)fc_rdf_diagnostics_add(map->diagnostics, FC_RDF_DIAGNOSTIC_TEXT, fc_span_str(text),
                                     fc_span_str("is not a bounding box in degrees: skipped"));
    } else if (strcmp(sides[0], sides[2]) == 0 && strcmp(sides[1], sides[3]) == 0) {
        fc_xml_add_typed(map, location, FC_DCAT "centroid",
                         fc_xml_sprintf(map, "POINT(%s %s)", sides[0], sides[1]), wkt);
    } else {
        const struct fc_bbox_wkt polygon = fc_bbox_wkt(&box);
        fc_xml_add_typed(map, location, FC_DCAT "bbox", polygon.text, wkt);
    }
}

void fc_xml_map_titles(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    const char *seen[64]; /* the languages of the main title and its translations */
    size_t count = 0;
    for (const struct fc_xml_node *const *at = fc_xml_select(map, node, rule->type); *at; at++) {
        const char *language = fc_xml_text(*at, "@lang");
        /* A later title is a translation only if both it and the first state a language, and no
         * earlier title has that language. */
        bool is_main =
            count == 0 || (language[0] && seen[0][0] && count < sizeof seen / sizeof *seen);
        for (size_t i = 0; i < count && is_main; i++)
            is_main = strcasecmp(seen[i], language) != 0;
        if (is_main && (*at)->text[0])
            seen[count++] = language;
        fc_xml_add_text(map, subject, is_main ? FC_DCT "title" : FC_DCT "alternative", (*at)->text,
                        language);
    }
}

void fc_xml_map_credit(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    enum { CREDIT_BYTES_MAX = 1024 };
    const struct fc_xml_node *const *names = fc_xml_select(map, node, rule->type);
    /* A single name has no order to keep. The text then stays empty, and nothing is added. */
    const char *text = names[0] && names[1] ? names[0]->text : "";
    for (size_t i = 1; text[0] && names[i] && strlen(text) < CREDIT_BYTES_MAX; i++)
        text = fc_xml_sprintf(map, "%s; %s", text, names[i]->text);
    fc_xml_add_text(map, subject, "http://schema.org/creditText", text, nullptr);
}

static void apply_rule(struct fc_xml_map *map, struct fc_xml_subject *subject,
                       const struct fc_xml_node *node, const struct fc_xml_rule *rule)
{
    struct fc_xml_subject inner = {.parent = subject, .property = rule->property};
    const char *text = node->text, *language = fc_xml_text(node, "@lang");
    if (!language[0])
        language = map->language;
    switch (rule->form) {
    case FC_XML_LINK:
    case FC_XML_TEXT:
        if (rule->form == FC_XML_LINK && fc_xml_is_url(text) && fc_iri_ok(text))
            fc_xml_add_iri(map, subject, rule->property, text);
        else
            fc_xml_add_text(map, subject, rule->property, text, language);
        break;
    case FC_XML_PLAIN:
        fc_xml_add_typed(map, subject, rule->property, text, rule->type);
        break;
    case FC_XML_DATE:
        fc_xml_add_date(map, subject, rule->property, text);
        break;
    case FC_XML_IRI:
        fc_xml_add_iri(map, subject, rule->property, text);
        break;
    case FC_XML_AGENT:
        inner.type = FC_FOAF "Agent";
        fc_xml_add_text(map, &inner, FC_FOAF "name", text, nullptr);
        break;
    case FC_XML_NODE:
        inner.type = rule->type;
        fc_xml_map(map, rule->property ? &inner : subject, node, rule->rules);
        break;
    case FC_XML_CALL:
        rule->call(map, subject, node, rule);
        break;
    }
}

void fc_xml_map(struct fc_xml_map *map, struct fc_xml_subject *subject,
                const struct fc_xml_node *node, const struct fc_xml_rule *rules)
{
    for (const struct fc_xml_rule *rule = rules; rule->path; rule++) {
        const struct fc_xml_node *const *match = fc_xml_select(map, node, rule->path);
        for (; *match && !(rule->once && fc_xml_has_property(subject, rule->property)); match++)
            apply_rule(map, subject, *match, rule);
    }
}

enum fc_err fc_xml_map_finish(struct fc_xml_map *map)
{
    fc_arena_finish(&map->arena);
    return map->err;
}
