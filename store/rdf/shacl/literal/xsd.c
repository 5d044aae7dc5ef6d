#include "store/rdf/shacl/literal/xsd.h"

#include <stdlib.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/names.h"

#define DIGITS "0123456789"

/* A decimal number without leading or trailing zeros. */
struct decimal {
    bool negative;
    struct fc_span integer, fraction; /* the digits before and after the point */
};

static const char *skip_sign(const char *text)
{
    return *text == '-' || *text == '+' ? text + 1 : text;
}

/* Returns the end of the number, or NULL if it has no digit. */
static const char *read_decimal(const char *text, struct decimal *out)
{
    *out = (struct decimal){.negative = *text == '-'};
    text = skip_sign(text);
    size_t integer = strspn(text, DIGITS), zeros = strspn(text, "0"), fraction = 0;
    out->integer = fc_span(text + zeros, integer - zeros);
    text += integer;

    if (*text == '.')
        fraction = strspn(++text, DIGITS);
    out->fraction = fc_span(text, fraction);
    while (out->fraction.len > 0 && text[out->fraction.len - 1] == '0')
        out->fraction.len--;
    if (out->integer.len == 0 && out->fraction.len == 0)
        out->negative = false; /* -0 equals 0 */
    return integer + fraction > 0 ? text + fraction : nullptr;
}

static int compare_decimals(const char *left, const char *right)
{
    struct decimal a, b;
    read_decimal(left, &a);
    read_decimal(right, &b);
    if (a.negative != b.negative)
        return a.negative ? -1 : 1;
    int order = (a.integer.len > b.integer.len) - (a.integer.len < b.integer.len);
    if (order == 0)
        order = fc_span_cmp(a.integer, b.integer);
    if (order == 0)
        order = fc_span_cmp(a.fraction, b.fraction);
    return a.negative ? -order : order;
}

static bool is_integer(const char *text)
{
    text = skip_sign(text);
    return *text && text[strspn(text, DIGITS)] == '\0';
}

static bool is_decimal(const char *text)
{
    struct decimal number;
    const char *end = read_decimal(text, &number);
    return end && *end == '\0';
}

static bool is_floating(const char *text)
{
    struct decimal number;
    const char *end = read_decimal(text, &number);
    if (!end)
        return strcmp(text, "NaN") == 0 || strcmp(skip_sign(text), "INF") == 0;
    return *end == '\0' || ((*end == 'e' || *end == 'E') && is_integer(end + 1));
}

static bool is_boolean(const char *text)
{
    return strcmp(text, "true") == 0 || strcmp(text, "false") == 0 || strcmp(text, "1") == 0 ||
           strcmp(text, "0") == 0;
}

static bool is_normalized(const char *text)
{
    return !strpbrk(text, "\t\r\n");
}

static bool is_token(const char *text)
{
    return is_normalized(text) && *text != ' ' && !strstr(text, "  ") &&
           (!*text || text[strlen(text) - 1] != ' ');
}

static bool is_language(const char *text)
{
    return fc_rdf_language_ok(fc_span_str(text));
}

static bool is_name_token(const char *text)
{
    struct fc_span rest = fc_span_str(text);
    while (rest.len > 0) {
        unsigned len;
        uint32_t code = fc_char_decode(rest, &len);
        if (!fc_char_is_name_part(code) && code != '.' && code != ':')
            return false;
        rest = fc_span(rest.data + len, rest.len - len);
    }
    return *text != '\0';
}

static bool is_name(const char *text)
{
    unsigned len;
    uint32_t first = fc_char_decode(fc_span_str(text), &len);
    return (fc_char_is_name_start(first) || first == '_' || first == ':') && is_name_token(text);
}

static bool is_local_name(const char *text)
{
    return is_name(text) && !strchr(text, ':');
}

static bool is_hex(const char *text)
{
    size_t len = strspn(text, DIGITS "abcdefABCDEF");
    return text[len] == '\0' && len % 2 == 0;
}

static bool is_base64(const char *text)
{
    size_t digits = 0, padding = 0;
    char last = 'A';
    for (const char *at = text; *at; at++) {
        uint8_t c = (uint8_t)*at;
        if (c == '=') {
            padding++;
        } else if (!padding && (fc_ascii_letter(c) || fc_ascii_digit(c) || c == '+' || c == '/')) {
            digits++;
            last = *at;
        } else if (c != ' ') {
            return false;
        }
    }
    if (!is_token(text) || padding > 2 || (digits + padding) % 4 != 0)
        return false;
    /* Before "=", the last digit's low two bits are unused; before "==", its low four bits are. The
     * unused bits must be zero. The strings list the digits for which they are. */
    return padding == 0 || strchr(padding == 1 ? "AEIMQUYcgkosw048" : "AQgw", last);
}

enum { DATE = FC_XSD_YEAR | FC_XSD_MONTH | FC_XSD_DAY };

/* The datatypes whose lexical forms are checked, by their names in the XSD namespace. */
static const struct datatype {
    const char *name;
    enum fc_xsd_kind kind;
    unsigned parts;                  /* of an instant or duration */
    bool (*valid)(const char *text); /* checks the lexical form of the other kinds */
    const char *low, *high;          /* an integer type's inclusive bounds, or NULL */
} datatypes[] = {
    {"date", FC_XSD_INSTANT, DATE},
    {"dateTime", FC_XSD_INSTANT, DATE | FC_XSD_CLOCK},
    {"integer", FC_XSD_INTEGER, 0, is_integer},
    {"decimal", FC_XSD_DECIMAL, 0, is_decimal},
    {"boolean", FC_XSD_BOOLEAN, 0, is_boolean},
    {"double", FC_XSD_DOUBLE, 0, is_floating},
    {"float", FC_XSD_FLOAT, 0, is_floating},
    {"nonNegativeInteger", FC_XSD_INTEGER, 0, is_integer, "0"},
    {"positiveInteger", FC_XSD_INTEGER, 0, is_integer, "1"},
    {"nonPositiveInteger", FC_XSD_INTEGER, 0, is_integer, nullptr, "0"},
    {"negativeInteger", FC_XSD_INTEGER, 0, is_integer, nullptr, "-1"},
    {"long", FC_XSD_INTEGER, 0, is_integer, "-9223372036854775808", "9223372036854775807"},
    {"int", FC_XSD_INTEGER, 0, is_integer, "-2147483648", "2147483647"},
    {"short", FC_XSD_INTEGER, 0, is_integer, "-32768", "32767"},
    {"byte", FC_XSD_INTEGER, 0, is_integer, "-128", "127"},
    {"unsignedLong", FC_XSD_INTEGER, 0, is_integer, "0", "18446744073709551615"},
    {"unsignedInt", FC_XSD_INTEGER, 0, is_integer, "0", "4294967295"},
    {"unsignedShort", FC_XSD_INTEGER, 0, is_integer, "0", "65535"},
    {"unsignedByte", FC_XSD_INTEGER, 0, is_integer, "0", "255"},
    {"dateTimeStamp", FC_XSD_INSTANT, DATE | FC_XSD_CLOCK | FC_XSD_ZONE},
    {"time", FC_XSD_INSTANT, FC_XSD_CLOCK},
    {"gYear", FC_XSD_INSTANT, FC_XSD_YEAR},
    {"gYearMonth", FC_XSD_INSTANT, FC_XSD_YEAR | FC_XSD_MONTH},
    {"gMonth", FC_XSD_INSTANT, FC_XSD_MONTH},
    {"gMonthDay", FC_XSD_INSTANT, FC_XSD_MONTH | FC_XSD_DAY},
    {"gDay", FC_XSD_INSTANT, FC_XSD_DAY},
    {"duration", FC_XSD_DURATION, FC_XSD_MONTH | FC_XSD_DAY},
    {"yearMonthDuration", FC_XSD_DURATION, FC_XSD_MONTH},
    {"dayTimeDuration", FC_XSD_DURATION, FC_XSD_DAY},
    {"hexBinary", FC_XSD_OTHER, 0, is_hex},
    {"base64Binary", FC_XSD_OTHER, 0, is_base64},
    {"normalizedString", FC_XSD_STRING, 0, is_normalized},
    {"token", FC_XSD_STRING, 0, is_token},
    {"language", FC_XSD_STRING, 0, is_language},
    {"NMTOKEN", FC_XSD_STRING, 0, is_name_token},
    {"Name", FC_XSD_STRING, 0, is_name},
    {"NCName", FC_XSD_STRING, 0, is_local_name},
};

static const struct datatype *find_datatype(struct fc_span iri)
{
    size_t prefix = sizeof FC_XSD - 1;
    if (!fc_span_begins(iri, fc_span(FC_XSD, prefix)))
        return nullptr;
    struct fc_span name = fc_span(iri.data + prefix, iri.len - prefix);
    for (size_t i = 0; i < sizeof datatypes / sizeof *datatypes; i++)
        if (fc_span_eq(name, fc_span_str(datatypes[i].name)))
            return &datatypes[i];
    return nullptr;
}

static bool parse_lexical_form(const struct datatype *type, const char *text,
                               struct fc_xsd_time *parsed)
{
    if (type->kind == FC_XSD_INSTANT)
        return fc_xsd_instant_parse(text, type->parts, parsed);
    if (type->kind == FC_XSD_DURATION)
        return fc_xsd_duration_parse(text, type->parts, parsed);
    return type->valid(text) && (!type->low || compare_decimals(text, type->low) >= 0) &&
           (!type->high || compare_decimals(text, type->high) <= 0);
}

bool fc_xsd_parse(const struct fc_rdf_term *term, struct fc_xsd_value *value)
{
    *value = (struct fc_xsd_value){.text = term->text};
    if (term->kind != FC_RDF_LITERAL || term->language.len > 0)
        return true;
    if (term->datatype.len == 0) {
        value->kind = FC_XSD_STRING;
        return true;
    }

    const struct datatype *type = find_datatype(term->datatype);
    /* Unknown datatypes are accepted, but an rdf:langString needs a language tag. */
    if (!type)
        return !fc_span_eq(term->datatype, fc_span_str(FC_RDF_NS "langString"));
    if (!parse_lexical_form(type, (const char *)term->text.data, &value->time))
        return false;
    value->kind = type->kind;
    /* Only instants with the same parts can be compared. A required zone makes no difference to
     * that. */
    value->parts = type->parts & ~(unsigned)FC_XSD_ZONE;
    return true;
}

static enum fc_xsd_order order_of(int sign)
{
    if (sign == 0)
        return FC_XSD_EQUAL;
    return sign < 0 ? FC_XSD_LESS : FC_XSD_GREATER;
}

/* Converts a number to the floating-point kind `to`, with that kind's rounding. An xsd:float is
 * first rounded to single precision, even if it is then widened to a double. */
static double promote(const struct fc_xsd_value *value, enum fc_xsd_kind to)
{
    const char *text = (const char *)value->text.data;
    return to == FC_XSD_FLOAT || value->kind == FC_XSD_FLOAT ? strtof(text, nullptr)
                                                             : strtod(text, nullptr);
}

static enum fc_xsd_order compare_numbers(const struct fc_xsd_value *a, const struct fc_xsd_value *b)
{
    enum fc_xsd_kind wider = a->kind > b->kind ? a->kind : b->kind;
    if (wider <= FC_XSD_DECIMAL)
        return order_of(compare_decimals((const char *)a->text.data, (const char *)b->text.data));
    double x = promote(a, wider), y = promote(b, wider);
    return __builtin_isunordered(x, y) ? FC_XSD_UNORDERED : order_of((x > y) - (x < y));
}

static int boolean_value(const struct fc_xsd_value *value)
{
    return value->text.data[0] == 't' || value->text.data[0] == '1';
}

enum fc_xsd_order fc_xsd_compare(const struct fc_xsd_value *a, const struct fc_xsd_value *b)
{
    /* All kinds from FC_XSD_INTEGER on are numbers, and can be compared with each other. */
    if (a->kind >= FC_XSD_INTEGER && b->kind >= FC_XSD_INTEGER)
        return compare_numbers(a, b);
    if (a->kind != b->kind || a->kind == FC_XSD_OTHER)
        return FC_XSD_UNORDERED;
    if (a->kind == FC_XSD_INSTANT)
        return a->parts == b->parts ? fc_xsd_instant_compare(&a->time, &b->time) : FC_XSD_UNORDERED;
    if (a->kind == FC_XSD_DURATION)
        return fc_xsd_duration_compare(&a->time, &b->time);
    if (a->kind == FC_XSD_STRING)
        return order_of(fc_span_cmp(a->text, b->text));
    return order_of(boolean_value(a) - boolean_value(b));
}
