/* Decides what happens to an item in a buyers' column that is not understood in full.
 *
 * Each parser returns its remainder: the part of the item that it did not consume. A remark outside
 * the item, as in its heading, is a remainder too. Any remainder may deny the rest, so the item is
 * then published as text, which passes no filter that promises something, and a warning says so. */
#include "node/formats/sheet/service.h"
#include "store/model/price/unit.h"
#include "store/util/append.h"
#include "store/util/text.h"

enum { REMARK_BYTES = 200 }; /* that are published with each item */

static bool unit_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    const char *text = item->text;
    if (fc_sheet_unit_has_loose_end(fc_span_str(text)) &&
        fc_price_unit_find(fc_span_str(text)) != FC_PER_OTHER)
        text = fc_sheet_mark_unclear(&item->reading->model, text);
    *value = fc_sheet_literal(text, "", "");
    return true;
}

static bool literal_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    *value = fc_sheet_literal(item->text, "", "");
    return true;
}

/* The reader of each type. An item of a type without `as_text` cannot be published as text, so its
 * remainder is an error. A type without `parse` is read by fc_sheet_parse_item. */
static const struct reader {
    fc_sheet_parser *parse;
    bool (*as_text)(const struct fc_sheet_item *item, struct fc_sheet_statement *value);
    const char *problem, *remedy;
} readers[FC_VALUE_CODE + 1] = {
    [FC_VALUE_UNIT] = {fc_sheet_parse_unit, unit_as_text, "is not a known unit",
                       FC_SHEET_UNIT_REMEDY},
    [FC_VALUE_PRICE] = {fc_sheet_parse_price, fc_sheet_price_as_text,
                        "is not a price that can be compared",
                        "write it like " FC_SHEET_TARIFF_EXAMPLE
                        ", and move remarks that do not change the cost to the description"},
    [FC_VALUE_PLAN] =
        {fc_sheet_parse_plan, fc_sheet_plan_as_text, "is not a plan that can be compared",
         "separate plans with semicolons, and write each like Pro: " FC_SHEET_TARIFF_EXAMPLE},
    [FC_VALUE_CERTIFICATE] = {fc_sheet_parse_certificate, fc_sheet_certificate_as_text,
                              "is not a known scheme",
                              "if it is one, separate certificates with semicolons, and write each "
                              "like " FC_SHEET_CERTIFICATE_EXAMPLE},
    [FC_VALUE_COUNTRY] = {fc_sheet_parse_country, fc_sheet_country_as_text, "is not a country",
                          "write a country's name or two-letter code, EU or EEA; for a site or an "
                          "office, also a town with its country's name, like Roubaix (France)"},
    [FC_VALUE_COMPANY] = {fc_sheet_parse_company, fc_sheet_company_as_text,
                          "is not one company with its country",
                          "write each like Acme Inc. (US), separate them with semicolons, or "
                          "write \"none\""},
    [FC_VALUE_NOTE] = {fc_sheet_parse_note, literal_as_text, "has no unit",
                       "add one, as in 30 days or 50 EUR"},
    [FC_VALUE_LINK] = {fc_sheet_parse_link, literal_as_text, "is not a URL",
                       "write a link like https://example.org/terms"},
    [FC_VALUE_RULE] = {fc_sheet_parse_rule, nullptr, "is not a listed rule",
                       "use rules such as \"no resale\", \"no commercial use\" or \"credit the "
                       "source\", and put others under \"Terms\""},
    [FC_VALUE_STATUS] =
        {fc_sheet_parse_status, literal_as_text, "is not a status",
         "write active, sold out, retired, withdrawn, obsolete, deprecated or discontinued"},
    [FC_VALUE_CODE] = {fc_sheet_parse_category, fc_sheet_category_as_text, "is not a category",
                       "write only its name, such as Object storage"},
};

static void report_remainder(const struct fc_sheet_item *item, const struct reader *reader,
                             struct fc_span remainder)
{
    const bool is_kept = reader->as_text != nullptr;
    const char *outcome = is_kept ? ", and is kept as text" : "";
    if (remainder.len == strlen(item->text))
        fc_sheet_report(item->reading, item->cell, "unclear_value", is_kept, "\"%.80s\" %s%s: %s",
                        item->text, reader->problem, outcome, reader->remedy);
    else
        fc_sheet_report(item->reading, item->cell, "unclear_value", is_kept,
                        "\"%.80s\" %s because of \"%.60s\"%s: %s", item->text, reader->problem,
                        fc_sheet_copy_text(&item->reading->model, remainder), outcome,
                        reader->remedy);
}

/* Reports an item that has a remark outside its text, and publishes both together. */
static bool read_with_remark(const struct fc_sheet_item *item, const struct reader *reader,
                             struct fc_sheet_statement *value)
{
    const bool is_kept = reader->as_text != nullptr;
    const char *outcome = is_kept ? "is kept as text" : "cannot be imported";
    struct fc_sheet_item whole = *item;
    struct fc_buf text = {};
    if (item->column_remark)
        fc_sheet_report(item->reading, item->cell, "unclear_value", is_kept,
                        "\"%.80s\" %s, because \"%.60s\" in the column's heading or format may "
                        "change its meaning: remove that, or give only a language, unit, currency "
                        "or tax word",
                        item->text, outcome, item->column_remark);
    else
        fc_sheet_report(
            item->reading, item->cell, "unclear_value", is_kept,
            "\"%.80s\" %s, because \"%.60s\" may be a remark on it: move remarks to the "
            "description, and separate items with semicolons",
            item->text, outcome, item->remark);
    /* The word "remark" also keeps a sign or a filler word from being ignored. */
    fc_buf_format(&text, "%s (remark: ", item->text);
    if (item->column_remark)
        fc_buf_format(&text, "%s%s", item->column_remark, item->remark ? ", " : "");
    if (item->remark)
        fc_buf_append(&text, item->remark, fc_utf8_fit(fc_span_str(item->remark), REMARK_BYTES));
    fc_buf_text(&text, ")");
    whole.text = fc_sheet_adopt_buf(&item->reading->model, &text);
    return is_kept && reader->as_text(&whole, value);
}

bool fc_sheet_read_value(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    const struct reader *reader = &readers[fc_sheet_fields[item->field].type];
    struct fc_span remainder = {};
    if (item->column_remark || item->remark)
        return read_with_remark(item, reader, value);
    if (!fc_sheet_makes_promise(item->field) || !reader->parse)
        return fc_sheet_parse_item(item->reading, item->field, item->cell, item->text, value);
    if (fc_sheet_is_none(item->field, item->text)) {
        *value = fc_sheet_literal(FC_SERVICE_NONE, "", "");
        return true;
    }
    if (!reader->parse(item, value, &remainder))
        return false;
    if (remainder.len == 0)
        return true;
    report_remainder(item, reader, remainder);
    return reader->as_text && reader->as_text(item, value);
}
