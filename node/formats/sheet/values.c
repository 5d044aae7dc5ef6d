/* Converts the text of a cell to an RDF value. */
#include <stdlib.h>
#include <strings.h>

#include "node/formats/sheet/service.h"
#include "store/model/document/contact.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"
#include "store/util/date.h"
#include "store/util/text/theme.h"
#include "store/util/text/value_name.h"

#define PREFERRED_LABEL "http://www.w3.org/2004/02/skos/core#prefLabel"
#define LABEL           "http://www.w3.org/2000/01/rdf-schema#label"

/* Translated names of codes. The names stand between bars, and exports use the first. */
static const struct {
    const char *language, *code, *names;
} code_names[] = {
#include "code_names.inc"
};
enum { CODE_NAMES = sizeof code_names / sizeof code_names[0] };

enum { BOTH_CONVENTIONS = FC_FIRST_READING | FC_SECOND_READING };

unsigned fc_sheet_readings(const struct fc_heading *column, const char *language, const char *text,
                           char out[2][FC_LOCAL_BYTES])
{
    enum fc_sheet_value_type type = fc_sheet_fields[column->field].type;
    unsigned valid = 0;
    char amount[FC_LOCAL_BYTES];
    if (type == FC_VALUE_PRICE && fc_sheet_split_price(text, amount)[0])
        text = amount;
    for (unsigned i = 0; i < 2; i++) {
        const bool is_second = i == 1; /* month first, or a decimal comma */
        char currency[4];
        bool parsed = false;
        if (type == FC_VALUE_DATE)
            parsed = fc_local_date(text, is_second, language, out[i]);
        else if (type == FC_VALUE_BYTES)
            parsed = fc_local_bytes(text, is_second, column->note, out[i]);
        else if (type == FC_VALUE_PRICE)
            parsed = fc_local_price(text, is_second, out[i], currency);
        if (parsed)
            valid |= is_second ? FC_SECOND_READING : FC_FIRST_READING;
    }
    return valid;
}

const char *fc_sheet_normal(enum fc_sheet_field_id field, const struct fc_sheet_column *column,
                            const char *item, char out[FC_LOCAL_BYTES])
{
    const struct fc_heading bare = {.field = field};
    char values[2][FC_LOCAL_BYTES];
    const unsigned valid = fc_sheet_readings(column ? &column->about : &bare, "", item, values);
    if (!valid)
        return fc_local_plain(item, out);
    const bool prefers_second = column && column->reading == FC_SECOND_READING;
    const bool is_second =
        valid == FC_SECOND_READING || (valid == BOTH_CONVENTIONS && prefers_second);
    const char *value = is_second ? values[1] : values[0];

    /* A time without a zone may pass through a date cell, which rounds it and drops midnight. */
    const char *time_part = strchr(value, 'T');
    uint64_t time_ms;
    if (time_part && fc_time_read(value, &time_ms) && !strpbrk(time_part, "Z+-")) {
        fc_time_text((int64_t)(time_ms + 500) / 1000, out);
        const bool is_midnight = strstr(out, "T00:00:00") != NULL;
        out[is_midnight ? strlen("2026-03-01") : strlen("2026-03-01T12:00:00")] = '\0';
    } else {
        memcpy(out, value, strlen(value) + 1);
    }
    return out;
}

/* A date cell that has lost its format shows a number of five digits. */
static bool read_serial(const struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                        char out[FC_LOCAL_BYTES])
{
    double serial = strtod(cell->text, NULL);
    return cell->kind == FC_CELL_NUMBER && serial >= 10000 && serial < 80000 &&
           fc_serial_date(serial, reading->book.epoch_1904, out);
}

/* Returns the convention that a date or number in the cell must follow, or 0 if either will do.
 * Numeric cells always have a decimal point. */
static unsigned required_convention(const struct fc_sheet_reading *reading,
                                    const struct fc_sheet_cell *cell, bool is_date)
{
    const bool is_date_column = fc_sheet_fields[cell->column->about.field].type == FC_VALUE_DATE;
    if (is_date && !is_date_column)
        return (unsigned)reading->options->dates;
    return cell->kind == FC_CELL_NUMBER && !is_date ? FC_FIRST_READING : cell->column->reading;
}

const char *fc_sheet_read_part(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                               enum fc_sheet_field_id field, const char *text)
{
    const bool is_date = fc_sheet_fields[field].type == FC_VALUE_DATE;
    char values[2][FC_LOCAL_BYTES], unpadded[32];
    const struct fc_sheet_column *column = cell->column;
    (void)snprintf(unpadded, sizeof unpadded, "%.15g", strtod(cell->text, NULL));
    struct fc_heading heading = column->about;
    heading.field = field;
    if (fc_local_is_size_unit(fc_sheet_unit_of(reading, cell)))
        (void)snprintf(heading.note, sizeof heading.note, "%s", fc_sheet_unit_of(reading, cell));
    unsigned valid = fc_sheet_readings(&heading, fc_sheet_layout_of(reading, cell->row)->language,
                                       cell->kind == FC_CELL_NUMBER ? unpadded : text, values);
    if (is_date && !valid && read_serial(reading, cell, values[0]))
        return fc_sheet_copy(&reading->model, fc_span_str(values[0]));

    unsigned required = required_convention(reading, cell, is_date);
    if (required)
        valid &= required;
    if (valid == 0 && is_date)
        fc_sheet_report(reading, cell, "invalid_date", false,
                        "\"%.60s\" is not a valid date: write it like 2026-03-31", text);
    else if (valid == 0)
        fc_sheet_report(reading, cell, "invalid_number", false,
                        "\"%.60s\" is not a valid number: write it like %s", text,
                        field == FC_COL_SIZE ? "1500000 or 1.5 MB"
                                             : "12.50, 0, 250 EUR/month or \"on request\"; a sum "
                                               "of prices goes in \"Other plans\"");
    else if (valid == BOTH_CONVENTIONS && strcmp(values[0], values[1]) != 0)
        fc_sheet_report(reading, cell, is_date ? "ambiguous_date" : "ambiguous_number", false,
                        "\"%s\" is ambiguous: it can mean %s or %s. Write it %s", text, values[0],
                        values[1],
                        is_date ? "like that, or specify --dates dmy or --dates mdy"
                                : "with another number of decimals, or specify --decimal point or "
                                  "--decimal comma");
    else
        return fc_sheet_copy(&reading->model,
                             fc_span_str(valid == FC_SECOND_READING ? values[1] : values[0]));
    return NULL;
}

/* Returns `start` followed by `rest`, in which the characters that an IRI may not contain are
 * percent-encoded. The model owns the result. */
static const char *make_iri(struct fc_sheet_model *model, const char *start, const char *rest)
{
    struct fc_buf iri = {0};
    fc_buf_text(&iri, start);
    for (const uint8_t *at = (const uint8_t *)rest; *at; at++) {
        char escape[4];
        if (*at <= ' ' || *at == 0x7f || strchr("<>\"{}|\\^`", *at))
            fc_buf_append(&iri, escape, (size_t)snprintf(escape, sizeof escape, "%%%02X", *at));
        else
            fc_buf_append(&iri, at, 1);
    }
    return fc_sheet_keep(model, &iri);
}

const char *fc_sheet_url(struct fc_sheet_model *model, const char *text)
{
    size_t scheme = strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+");
    bool www = strncasecmp(text, "www.", 4) == 0;
    bool absolute = scheme > 1 && strncmp(text + scheme, "://", 3) == 0;
    if (!www && !absolute)
        return fc_sheet_is_iri(text) ? text : NULL;
    const char *host = www ? text : text + scheme + 3;
    size_t len = strcspn(host, "/?# \n");
    const char *url = make_iri(model, www ? "https://" : "", text);
    const bool has_host = len > 0 && !fc_ascii_space((uint8_t)host[len]);
    return has_host && fc_rdf_iri_ok(fc_span_str(url)) ? url : NULL;
}

/* Returns the mailto: IRI for "a@example.org" or "Name <a@example.org>", or NULL. */
static const char *email_of(struct fc_sheet_model *model, const char *text)
{
    char address[FC_CONTACT_BYTES];
    const char *bracket = strchr(text, '<');
    if (bracket && text[strlen(text) - 1] == '>')
        text = fc_sheet_copy(model, fc_span(bracket + 1, strlen(bracket) - 2));
    if (strchr(text, ' ') || !fc_contact_email(text, address))
        return NULL;
    return make_iri(model, "mailto:", address);
}

/* Reads a URL or an email address, from the cell's hyperlink if the text is only a caption. Returns
 * NULL after reporting an error. */
static const char *read_address(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                                const char *item, bool is_email)
{
    const char *(*convert)(struct fc_sheet_model *, const char *) =
        is_email ? email_of : fc_sheet_url;
    const char *iri = convert(&reading->model, item);
    if (!iri && cell->link[0])
        iri = convert(&reading->model, cell->link);
    if (!iri)
        fc_sheet_report(reading, cell, is_email ? "invalid_email" : "invalid_url", false,
                        "\"%.80s\" is not %s", item,
                        is_email ? "an email address: write it like data@example.org"
                                 : "a URL: write it in full, like https://example.org/data");
    return iri;
}

static const struct fc_code *find_code(enum fc_code_list list, const char *item)
{
    const struct fc_code *code = fc_code_find(list, fc_span_str(item));
    char name[FC_HEADING_BYTES];
    if (code || list == FC_CODES_LICENSE || list == FC_CODES_FORMAT)
        return code;
    (void)snprintf(name, sizeof name, "|%s|", item);
    for (size_t i = 0; i < CODE_NAMES && !code; i++)
        if (strcasestr(code_names[i].names, name))
            code = fc_code_find(list, fc_span_str(code_names[i].code));
    return code;
}

/* Looks up a name or a code in the field's list of codes, themes or countries. Returns its IRI, or
 * NULL. For a code or a theme, it also sets `*name` to the English name, or to NULL if it is not
 * listed. */
static const char *listed_iri(struct fc_sheet_model *model, const struct fc_sheet_field *field,
                              const char *item, const char **name)
{
    struct fc_span text = fc_span_str(item);
    if (field->type == FC_VALUE_CODE) {
        const struct fc_code *code = find_code(field->codes, item);
        *name = code ? code->name : NULL;
        return code ? code->iri : NULL;
    }
    if (field->type == FC_VALUE_THEME) {
        bool is_iri = fc_span_begins(text, fc_span_str(FC_SHEET_THEMES));
        const char *code = fc_theme_find(is_iri ? fc_span_str(fc_iri_local(item)) : text);
        *name = code ? fc_theme_english(fc_span_str(code)) : NULL;
        if (!code)
            return NULL;
        char upper[8] = "";
        for (size_t i = 0; code[i] && i < sizeof upper - 1; i++)
            upper[i] = (char)(code[i] & ~0x20);
        return make_iri(model, FC_SHEET_THEMES, upper);
    }
    if (field->type != FC_VALUE_PLACE || fc_iri_ok(item))
        return NULL;
    /* "DE" and "BRA" are country codes, but "Bra" is a town and "DE-BY" a region. */
    bool is_code = text.len == 2 || (text.len == 3 && fc_ascii_upper(text.data[2]));
    const char *country = is_code ? fc_country_find(text) : fc_country_named(text);
    const char *alpha3 = country ? fc_country_alpha3(country) : NULL;
    return alpha3 ? make_iri(model, FC_SHEET_COUNTRIES, alpha3) : NULL;
}

static const char *with_decimal_mark(struct fc_sheet_model *model, const char *item, char mark)
{
    char text[FC_LOCAL_BYTES];
    double value;
    if (!fc_local_number(item, &value, NULL) || !strpbrk(item, ".,"))
        return item;
    (void)snprintf(text, sizeof text, "%s", item);
    text[strcspn(text, ".,")] = mark;
    return fc_sheet_copy(model, fc_span_str(text));
}

const char *fc_sheet_from_local(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                const char *item)
{
    const char *kind = field == FC_COL_TYPE ? fc_kind_named(fc_span_str(item)) : NULL;
    if (kind && strcmp(kind, "dataset") == 0)
        return "Dataset";
    if (kind)
        return strcmp(kind, "service") == 0 ? "Service" : item;
    if (fc_sheet_fields[field].type == FC_VALUE_PRICE)
        return with_decimal_mark(model, item, '.');
    if (fc_sheet_is_service_value(field))
        return fc_sheet_service_value_from_local(model, field, item);
    const char *name = NULL, *iri = listed_iri(model, &fc_sheet_fields[field], item, &name);
    name = iri && !name ? fc_country_find(fc_span_str(iri)) : name;
    return name ? name : item;
}

/* Returns an item in the locale's language, or NULL if it has no translation. */
static const char *translate_item(struct fc_sheet_model *model,
                                  const struct fc_sheet_locale *locale, enum fc_sheet_field_id id,
                                  const char *item)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    const char *language = locale->language, *name = NULL;
    const char *iri = listed_iri(model, field, item, &name);
    if (field->type == FC_VALUE_PRICE && fc_local_has_decimal_comma(language))
        return with_decimal_mark(model, item, ',');
    if (fc_sheet_is_service_value(id))
        return fc_sheet_service_value_to_local(model, locale, id, item);
    if (id == FC_COL_TYPE && strcmp(item, "API") != 0)
        return locale->name(language, "kind", fc_kind_named(fc_span_str(item)));
    if (iri && id == FC_COL_THEME)
        return locale->name(language, "theme", fc_iri_local(iri));
    if (iri && id == FC_COL_PLACE)
        return locale->name(language, "countries", item);

    const struct fc_code *code = name ? find_code(field->codes, name) : NULL;
    if (code && id == FC_COL_LANGUAGE)
        return locale->name(language, "languages", code->code);
    for (size_t i = 0; code && i < CODE_NAMES; i++) {
        const char *first = code_names[i].names + 1;
        if (strcmp(code_names[i].code, code->code) == 0 &&
            strcmp(code_names[i].language, language) == 0)
            return fc_sheet_copy(model, fc_span(first, strcspn(first, "|")));
    }
    return NULL;
}

const char *fc_sheet_to_local(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                              enum fc_sheet_field_id field, const char *text)
{
    if (!locale->language || strcmp(locale->language, "en") == 0 ||
        strlen(text) > FC_SHEET_SHOWN_BYTES / 2)
        return text;
    struct fc_sheet_items items = fc_sheet_items(field, text);
    struct fc_buf local = {0};
    bool has_translation = false, reversible = true;
    while (reversible) {
        const char *item = fc_sheet_next_item(model, &items);
        if (!item)
            break;
        const char *name = translate_item(model, locale, field, item);
        if (name)
            has_translation = true;
        else
            name = item;
        reversible = strcmp(fc_sheet_from_local(model, field, name), item) == 0;
        fc_sheet_append_item(model, field, name, &local);
    }
    const char *translated = fc_sheet_keep(model, &local);
    return has_translation && reversible ? translated : text;
}

/* Makes the node for an agent, a place, a theme or a code. Its IRI comes from the field's list,
 * from the item if that is a URL, or from the cell's hyperlink. */
static struct fc_sheet_node *read_named_node(struct fc_sheet_reading *reading,
                                             const struct fc_sheet_field *field,
                                             const struct fc_sheet_cell *cell, const char *item)
{
    struct fc_sheet_model *model = &reading->model;
    const char *name = NULL, *iri = listed_iri(model, field, item, &name);
    if (!iri && !strchr(item, ' '))
        iri = fc_sheet_url(model, item);
    bool is_identified = iri != NULL; /* the item itself gave the IRI */
    if (!iri && cell->link[0] && strcmp(item, cell->text) == 0)
        iri = fc_sheet_url(model, cell->link);
    if (!iri && !name && field->examples)
        fc_sheet_report(reading, cell, "unknown_value", true,
                        "\"%.80s\" is not in the list for this column and is kept as text: use a "
                        "value such as %s, or a URL",
                        item, field->examples);

    /* DCAT-AP's shapes require agents and concepts to have a name, so one without a name gets no
     * class. Nor does a link to the offer itself. */
    bool is_agent = field->type == FC_VALUE_AGENT;
    bool is_concept =
        field->property.range && strcmp(fc_iri_local(field->property.range), "Concept") == 0;
    bool is_bare_link = (iri && strcmp(iri, model->subject->iri) == 0) ||
                        (is_identified && !name && (is_agent || is_concept));
    struct fc_sheet_node *node =
        fc_sheet_node(model, iri, is_bare_link ? NULL : field->property.range);
    if (is_bare_link || (is_identified && !is_concept))
        return node;

    const char *predicate = LABEL;
    if (is_agent)
        predicate = FC_FOAF "name";
    else if (is_concept || field->type == FC_VALUE_PLACE)
        predicate = PREFERRED_LABEL;
    fc_sheet_add(model, node, predicate,
                 fc_sheet_literal(name ? name : item, "", name ? "en" : ""));
    return node;
}

bool fc_sheet_parse(struct fc_sheet_reading *reading, enum fc_sheet_field_id id,
                    const struct fc_sheet_cell *cell, const char *item,
                    struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    const char *text = item, *datatype = "";
    char currency[4];
    if (field->type >= FC_VALUE_AGENT) { /* the types that are nodes with a name */
        *value = fc_sheet_link(read_named_node(reading, field, cell, item));
        return true;
    }
    if (field->type == FC_VALUE_URL || field->type == FC_VALUE_EMAIL) {
        text = read_address(reading, cell, item, field->type == FC_VALUE_EMAIL);
        bool typed = text && strcmp(text, model->subject->iri) != 0;
        *value = fc_sheet_link(fc_sheet_node(model, text, typed ? field->property.range : NULL));
        return text != NULL;
    }
    if (field->type == FC_VALUE_DATE) {
        text = fc_sheet_read_part(reading, cell, id, cell->text);
        datatype = text ? fc_local_date_type(text) : "";
    } else if (field->type == FC_VALUE_PRICE && fc_sheet_is_on_request(item)) {
        text = FC_SERVICE_ON_REQUEST;
    } else if (field->type == FC_VALUE_BYTES || field->type == FC_VALUE_PRICE) {
        text = fc_sheet_read_part(reading, cell, id, cell->text);
        datatype = field->type == FC_VALUE_BYTES ? FC_XSD "nonNegativeInteger" : FC_XSD "decimal";
    } else if (field->type == FC_VALUE_CURRENCY && fc_local_currency(fc_span_str(item), currency)) {
        text = fc_sheet_copy(model, fc_span_str(currency));
    } else if (field->type == FC_VALUE_CURRENCY) {
        fc_sheet_report(reading, cell, "unknown_value", false,
                        "\"%.40s\" is not a currency: write its code, such as EUR", item);
        return false;
    }
    *value = fc_sheet_literal(text, datatype, "");
    return text != NULL;
}
