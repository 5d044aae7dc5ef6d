/* Converts JSON-LD values to RDF literals (JSON-LD 1.1 API, 8.2.2), in their canonical lexical
 * forms (8.6). */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/number.h"
#include "store/rdf/jsonld/reader.h"
#include "store/util/json/jcs.h"

enum { NUMBER_BYTES = FC_LD_NUMBER_BYTES };

/* Writes a canonical xsd:double such as "1.5E3": one digit, a point, and up to fifteen more without
 * trailing zeros. */
static void write_double(double value, char out[NUMBER_BYTES])
{
    char text[NUMBER_BYTES];
    if (!isfinite(value)) {
        snprintf(out, NUMBER_BYTES, "%sINF", value < 0 ? "-" : "");
        return;
    }
    /* The comparison turns negative zero into zero. */
    snprintf(text, sizeof text, "%.15E", value == 0 ? 0.0 : value);
    char *exponent = strchr(text, 'E'), *end = exponent;
    while (end[-1] == '0' && end[-2] != '.')
        end--;
    snprintf(out, NUMBER_BYTES, "%.*sE%d", (int)(end - text), text, atoi(exponent + 1));
}

/* Writes a number in canonical form and returns its datatype. Integers keep all their digits, even
 * beyond a double's precision. Negative zero becomes 0. */
static const char *write_number(const struct fc_json_view *value, bool as_double,
                                char out[NUMBER_BYTES])
{
    enum { DIGITS_MAX = 21 }; /* of an integer below 10^21 */
    double real = fc_json_view_real(value);
    size_t digits = value->text.data[0] == '-' ? value->text.len - 1 : value->text.len;
    /* By the specification, a number with a fraction or of at least 10^21 is a double. */
    if (as_double || real != floor(real) || fabs(real) >= 1e21) {
        write_double(real, out);
        return FC_XSD "double";
    }
    if (value->kind == FC_JSON_INT && real != 0 && digits <= DIGITS_MAX)
        snprintf(out, NUMBER_BYTES, "%.*s", (int)value->text.len, (const char *)value->text.data);
    else
        snprintf(out, NUMBER_BYTES, "%.0f", real == 0 ? 0.0 : real);
    return FC_XSD "integer";
}

const char *fc_ld_format_number(struct fc_span json, bool as_double, char out[FC_LD_NUMBER_BYTES])
{
    struct fc_json_view value = {.kind = FC_JSON_INT, .text = json};
    for (size_t i = 0; i < json.len; i++)
        if (json.data[i] == '.' || json.data[i] == 'e' || json.data[i] == 'E')
            value.kind = FC_JSON_REAL;
    return write_number(&value, as_double, out);
}

/* Makes `*term` an rdf:JSON literal, whose text is the canonical JSON (JCS, RFC 8785) of
 * `value`. */
static enum fc_err write_json(struct fc_ld *ld, const struct fc_json_view *value,
                              struct fc_rdf_term *term)
{
    struct fc_error error;
    fc_buf_clear(&ld->buf);
    enum fc_err err = fc_jcs_write_view(value, &ld->buf, &error);
    if (err == FC_E_FORMAT)
        return fc_ld_warn(ld, FC_LD_JSON_LITERAL, fc_ld_display_name(value), value->at, error.text);
    term->datatype = fc_span_str(FC_RDF_NS "JSON");
    if (err != FC_OK)
        return err;
    /* Concatenating with "" copies the text from the scratch buffer into the arena. */
    return fc_ld_concat(ld, fc_buf_span(&ld->buf), fc_span("", 0), &term->text);
}

enum fc_err fc_ld_value_to_literal(struct fc_ld *ld, const struct fc_ld_item *item,
                                   struct fc_rdf_term *term)
{
    const struct fc_json_view *value = item->value;
    struct fc_span type = item->type;
    const char *native_type = nullptr;
    *term = (struct fc_rdf_term){.kind = FC_RDF_LITERAL};
    if (type.data && fc_span_eq(type, fc_span_str("@json")))
        return write_json(ld, value, term);
    if (value->kind == FC_JSON_TEXT) {
        term->text = value->text;
        term->language = item->language;
    } else if (value->kind == FC_JSON_BOOL) {
        term->text = fc_span_str(value->truth ? "true" : "false");
        native_type = FC_XSD "boolean";
    } else if (value->kind == FC_JSON_INT || value->kind == FC_JSON_REAL) {
        bool as_double = type.data && fc_span_eq(type, fc_span_str(FC_XSD "double"));
        char *number = fc_arena_alloc(ld->current_arena, NUMBER_BYTES);
        if (!number)
            return fc_ld_no_memory(ld);
        native_type = write_number(value, as_double, number);
        term->text = fc_span_str(number);
    }

    if (type.data)
        term->datatype = type;
    else
        term->datatype = native_type ? fc_span_str(native_type) : fc_span("", 0);
    return FC_OK;
}
