#include "node/formats/sheet/attribute_cells.h"

#include "node/formats/sheet/service.h"
#include "store/rdf/graph/names.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

/* Returns the name of the attribute that a statement gives a value, or an empty span. */
static struct fc_span stated_name(const struct fc_sheet_statement *link)
{
    if (!link->node || strcmp(link->local_name, "additionalProperty") != 0)
        return fc_span_str("");
    return fc_span_str(fc_sheet_property_text(link->node, " propertyID "));
}

static bool states(const struct fc_sheet_statement *link, enum fc_attribute attribute)
{
    const struct fc_span name = stated_name(link);
    return name.len > 0 && fc_ascii_eq(name, fc_attributes[attribute].name);
}

/* Text that is not understood is shown as it is. */
static const char *shown_text(struct fc_sheet_model *model, enum fc_attribute attribute,
                              const char *text, const char *unit)
{
    char digits[FC_ATTRIBUTE_TEXT_BYTES];
    struct fc_buf shown = {};
    const struct fc_attribute_value value =
        fc_attribute_read(attribute, fc_span_str(text), fc_span_str(unit));
    if (value.is_known)
        fc_buf_text(&shown, fc_attribute_text(attribute, &value, digits));
    else if (text[0])
        fc_buf_format(&shown, "%s%s%s", text, unit[0] ? " " : "", unit);
    return fc_sheet_adopt_buf(model, &shown);
}

const char *fc_sheet_render_attribute(struct fc_sheet_model *model, enum fc_attribute attribute)
{
    for (const struct fc_sheet_statement *each = model->subject->first; each; each = each->next)
        if (states(each, attribute))
            return shown_text(model, attribute, fc_sheet_property_text(each->node, " value "),
                              fc_sheet_property_text(each->node, " unitText unitCode "));
    return "";
}

uint32_t fc_sheet_stated_attributes(const struct fc_sheet_model *model)
{
    static_assert(FC_ATTRIBUTES <= 32);
    uint32_t stated = 0;
    for (const struct fc_sheet_statement *each = model->subject->first; each; each = each->next) {
        const struct fc_span name = stated_name(each);
        for (unsigned i = 0; name.len > 0 && i < FC_ATTRIBUTES; i++)
            if (fc_ascii_eq(name, fc_attributes[i].name))
                stated |= 1U << i;
    }
    return stated;
}

/* Returns the text with a decimal point, or NULL after reporting that its number is ambiguous. */
static const char *with_decimal_point(struct fc_sheet_reading *reading, enum fc_attribute attribute,
                                      const struct fc_sheet_cell *cell, const char *text)
{
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    char values[2][FC_LOCAL_BYTES];
    if (definition->type != FC_ATTRIBUTE_QUANTITY || cell->kind == FC_CELL_NUMBER)
        return text;
    const unsigned valid = fc_sheet_parse_both_ways(&cell->column->meaning, "", text, values);
    if (valid == 0)
        return text;
    bool has_comma = valid == FC_SECOND_CONVENTION;
    if (valid == (FC_FIRST_CONVENTION | FC_SECOND_CONVENTION) &&
        strcmp(values[0], values[1]) != 0) {
        /* These attributes have no values in the thousands. */
        if (definition->unit != FC_UNIT_PERCENT && !definition->lower_is_better)
            return fc_sheet_parse_date_or_number(reading, cell, FC_COL_ATTRIBUTE, text);
        has_comma = strchr(values[1], '.') != nullptr;
    }
    return fc_sheet_copy_text(&reading->model, fc_span_str(values[has_comma]));
}

/* Writes what a cell of the attribute may hold, to follow "write". */
static void advise(enum fc_attribute attribute, struct fc_buf *out)
{
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    if (!definition->codes) {
        fc_buf_text(out, "one number or code, and only its unit in the heading's brackets");
        return;
    }
    fc_buf_text(out, "one of");
    const char *separator = " ";
    for (struct fc_span rest = fc_span_str(definition->codes); rest.len > 0; separator = ", ") {
        struct fc_span spellings = fc_span_take(&rest, ' ');
        fc_buf_text(out, separator);
        fc_buf_put(out, fc_span_take(&spellings, '='));
    }
}

/* "None" is 0 of what a machine may lack, and is no GPU's model. Returns NULL for any other text.
 */
static const char *meaning_of_none(enum fc_attribute attribute, const char *text)
{
    const bool may_be_zero = attribute == FC_ATTRIBUTE_DISK || attribute == FC_ATTRIBUTE_GPUS ||
                             attribute == FC_ATTRIBUTE_TRAFFIC;
    if ((!may_be_zero && attribute != FC_ATTRIBUTE_GPU) ||
        !fc_service_word_is(fc_span_str(text), "none"))
        return nullptr;
    return may_be_zero ? "0" : "";
}

/* The heading's brackets give the unit. Anything else in them is a remark on the value. */
static const char *read_cell(struct fc_sheet_reading *reading, enum fc_attribute attribute,
                             const struct fc_sheet_cell *cell)
{
    struct fc_sheet_model *model = &reading->model;
    const char *note = cell->column->meaning.note, *text = fc_sheet_plain_spaces(model, cell->text);
    double unused;
    if (meaning_of_none(attribute, text))
        return meaning_of_none(attribute, text);
    const bool is_unit = !note[0] || (fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY &&
                                      fc_attribute_read_amount(attribute, fc_span_str("1"),
                                                               fc_span_str(note), &unused));
    const char *number = with_decimal_point(reading, attribute, cell, text);
    if (!number)
        return "";
    const char *format = fc_sheet_format_unit_of(cell), *unit = format[0] ? format : note;
    struct fc_buf remarked = {};
    if (is_unit && fc_attribute_read(attribute, fc_span_str(number), fc_span_str(unit)).is_known)
        return shown_text(model, attribute, number, unit);
    fc_buf_format(&remarked, "%s%s%s", text, format[0] ? " " : "", format);
    if (fc_attribute_read(attribute, fc_buf_span(&remarked), fc_span_str("")).is_known)
        fc_buf_format(&remarked, " (remark: %s)", note);
    const char *kept = fc_sheet_adopt_buf(model, &remarked);
    if (strcmp(kept, fc_sheet_render_attribute(model, attribute)) == 0)
        return kept;
    struct fc_buf advice = {};
    advise(attribute, &advice);
    fc_sheet_report(reading, cell, "unclear_value", true,
                    "\"%.60s\" is not understood as %s, and is kept as text: write %s", kept,
                    fc_attributes[attribute].name, fc_sheet_adopt_buf(model, &advice));
    return kept;
}

static void add_value(struct fc_sheet_model *model, enum fc_attribute attribute, const char *text)
{
    const bool is_number =
        fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY &&
        fc_attribute_read(attribute, fc_span_str(text), fc_span_str("")).is_known;
    struct fc_sheet_node *node = fc_sheet_node(model, nullptr, FC_SERVICE_SCHEMA "PropertyValue");
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "propertyID", fc_attributes[attribute].name);
    fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "value",
                           fc_sheet_literal(text, is_number ? FC_XSD "decimal" : "", ""));
    if (is_number)
        fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "unitText",
                          fc_attribute_unit_symbol(attribute));
    fc_sheet_add_statement(
        model, model->subject,
        fc_sheet_predicate(model->subject, &fc_sheet_fields[FC_COL_ATTRIBUTE].property),
        fc_sheet_link_to(node));
}

bool fc_sheet_apply_attribute(struct fc_sheet_reading *reading, enum fc_attribute attribute,
                              const struct fc_sheet_cell *cells)
{
    struct fc_sheet_model *model = &reading->model;
    const char *old = fc_sheet_render_attribute(model, attribute), *text = "";
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next) {
        const bool is_kept =
            strcmp(cell->text, old) == 0 && !cell->column->meaning.note[0] && !cell->unit;
        if (!is_kept && fc_local_is_placeholder(cell->text))
            continue;
        const char *value = is_kept ? old : read_cell(reading, attribute, cell);
        if (text[0] && strcmp(text, value) != 0)
            fc_sheet_report(reading, cell, "conflict", false,
                            "row %u has another value for the same offer: make them equal, or give "
                            "each size its own ID",
                            reading->book.rows[cells->row].number);
        text = value;
    }
    if (strcmp(text, old) == 0)
        return false;
    for (const struct fc_sheet_statement *each = model->subject->first; each; each = each->next)
        if (states(each, attribute))
            fc_sheet_remove_statement(model->subject, each);
    if (text[0])
        add_value(model, attribute, text);
    return true;
}
