#include "node/formats/sheet/rows/offer_price.h"

#include "node/formats/sheet/rows/offer_cells.h"
#include "node/formats/sheet/service.h"

/* Reads what a cell's number format shows, such as "€/month". */
static struct fc_sheet_note format_of(const struct fc_sheet_cell *cell)
{
    return fc_sheet_note_read(FC_COL_PRICE, fc_span_str(fc_sheet_format_unit_of(cell)));
}

/* Returns the cell of the price or the set-up fee, and splits its text into `parts`. Returns NULL
 * if there is none, or if it is published as text and so implies nothing. */
static const struct fc_sheet_cell *find_charge(struct fc_sheet_reading *reading,
                                               enum fc_sheet_field_id field,
                                               struct fc_sheet_price *parts)
{
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, field);
    *parts = (struct fc_sheet_price){};
    if (!cell || fc_local_is_placeholder(cell->text) ||
        fc_sheet_column_remark(reading, field, cell)[0])
        return nullptr;
    const bool is_read =
        fc_sheet_split_price(fc_span_str(cell->text), parts) || fc_sheet_is_on_request(cell->text);
    return is_read ? cell : nullptr;
}

/* Warns if a number format shows text that is neither a unit nor an unambiguous currency. */
static void warn_of_unclear_format(struct fc_sheet_reading *reading,
                                   const struct fc_sheet_cell *price)
{
    const char *shown = fc_sheet_format_unit_of(price);
    if (format_of(price).remark[0])
        fc_sheet_report(reading, price, "unclear_value", true,
                        "the cell's format shows \"%s\", which names no one currency: add a column "
                        "\"Currency\" with a code such as SEK",
                        shown);
}

/* Supplies the default for the column "Currency". `field` is the price or the set-up fee. The
 * currency is taken from that cell's text ("12 €"), else from its number format, else from its
 * heading ("Price (EUR)"). `earlier_currency` holds what the previous call found, or "", and is
 * updated: the price and the fee must agree. */
static void supply_currency(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                            enum fc_sheet_field_id field, char earlier_currency[4])
{
    struct fc_sheet_price parts;
    const struct fc_sheet_cell *price = find_charge(reading, field, &parts);
    const struct fc_sheet_cell *currency_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_CURRENCY);
    char currency[4] = "", cell_currency[4];
    if (!price)
        return;

    /* The text counts only if it differs from the published price. */
    if (strcmp(price->text, fc_sheet_render_cell(&reading->model, node, field, "")) != 0)
        memcpy(currency, parts.currency, sizeof currency);
    /* "Currency" says which dollar a "$" is, but cannot overrule any other symbol. */
    if (!currency[0] && !(currency_cell && strchr(fc_sheet_format_unit_of(price), '$')))
        memcpy(currency, format_of(price).currency, sizeof currency);

    if (!currency[0])
        memcpy(currency, price->column->note.currency, sizeof currency);
    if (!currency[0]) {
        if (!currency_cell)
            warn_of_unclear_format(reading, price);
        return;
    }

    if (earlier_currency[0] && strcmp(earlier_currency, currency) != 0)
        fc_sheet_report(reading, price, "conflict", false, "the price is in %s: make them equal",
                        earlier_currency);
    memcpy(earlier_currency, currency, sizeof currency);
    if (currency_cell && fc_local_parse_currency(fc_span_str(currency_cell->text), cell_currency) &&
        strcmp(cell_currency, currency) != 0)
        fc_sheet_report(reading, currency_cell, "conflict", false,
                        "the price is in %s: make them equal", currency);
    fc_sheet_set_default_text(reading, node, FC_COL_CURRENCY, price->column, currency);
}

/* Returns the standard form of a unit, written to `out`, or `text` if the unit is unknown. */
static const char *standard_unit(const char *text, char out[FC_LOCAL_BYTES])
{
    return fc_sheet_normalise_counted_unit(fc_span_str(text), out) ? out : text;
}

/* Takes the price's unit from its text ("250 €/month"), else from the cell's format, else from the
 * heading ("Price (EUR/month)"). The text counts only if the price was edited. */
static void supply_unit(struct fc_sheet_reading *reading, struct fc_sheet_node *node)
{
    struct fc_sheet_price parts;
    const struct fc_sheet_cell *price = find_charge(reading, FC_COL_PRICE, &parts);
    const struct fc_sheet_cell *unit_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE_UNIT);
    char unit_buffer[FC_LOCAL_BYTES], cell_unit_buffer[FC_LOCAL_BYTES];
    if (!price)
        return;

    const struct fc_sheet_note format = format_of(price);
    const char *unit = parts.unit;
    if (unit[0] &&
        strcmp(price->text, fc_sheet_render_cell(&reading->model, node, FC_COL_PRICE, "")) == 0)
        return;
    if (!unit[0])
        unit = format.unit;
    if (!unit[0] && !unit_cell)
        unit = price->column->note.unit;
    if (!unit[0])
        return;

    if (unit_cell && strcmp(standard_unit(unit_cell->text, cell_unit_buffer),
                            standard_unit(unit, unit_buffer)) != 0)
        fc_sheet_report(reading, unit_cell, "conflict", false,
                        "the price has the unit \"%.40s\": make them equal", unit);
    fc_sheet_set_default_text(reading, node, FC_COL_PRICE_UNIT, price->column, unit);
}

void fc_sheet_prepare_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node)
{
    char currency[4] = "";
    reading->model.main_plan = node;
    node->has_price_column = true;
    supply_currency(reading, node, FC_COL_PRICE, currency);
    supply_currency(reading, node, FC_COL_SETUP_FEE, currency);
    supply_unit(reading, node);
}

/* Whether the plan has this currency and unit. Either may be "", which any plan has. */
static bool has_currency_and_unit(const struct fc_sheet_node *plan, const char *currency,
                                  const char *unit)
{
    char stated[FC_LOCAL_BYTES], published[FC_LOCAL_BYTES];
    const char *plan_unit =
        fc_sheet_property_text(plan, fc_sheet_fields[FC_COL_PRICE_UNIT].property.aliases);
    if (currency[0] && strcmp(currency, fc_sheet_property_text(plan, " priceCurrency ")) != 0)
        return false;
    return !unit[0] ||
           strcmp(standard_unit(unit, stated), standard_unit(plan_unit, published)) == 0;
}

bool fc_sheet_price_suits_plan(struct fc_sheet_reading *reading, const struct fc_sheet_node *plan)
{
    struct fc_sheet_price parts;
    const struct fc_sheet_cell *price = find_charge(reading, FC_COL_PRICE, &parts);
    if (!price)
        return true;
    const struct fc_sheet_note format = format_of(price), *heading = &price->column->note;
    return has_currency_and_unit(plan, parts.currency, parts.unit) &&
           has_currency_and_unit(plan, format.currency, format.unit) &&
           has_currency_and_unit(plan, heading->currency, heading->unit);
}

/* Returns the conditions that the price's text, or else its number format or heading, states. */
static struct fc_sheet_conditions stated_conditions(struct fc_sheet_reading *reading)
{
    struct fc_sheet_price parts;
    const struct fc_sheet_cell *price = find_charge(reading, FC_COL_PRICE, &parts);
    if (price && parts.conditions.tax == FC_SHEET_TAX_UNSTATED)
        parts.conditions.tax = format_of(price).tax;
    if (price && parts.conditions.tax == FC_SHEET_TAX_UNSTATED)
        parts.conditions.tax = price->column->note.tax;
    return parts.conditions;
}

/* The amount is applied like any other value, while the plan's conditions are set aside. */
bool fc_sheet_apply_price(struct fc_sheet_reading *reading, struct fc_sheet_node *node,
                          const struct fc_sheet_slot *slot, const struct fc_sheet_cell *cells)
{
    const struct fc_sheet_conditions before = fc_sheet_conditions_of(node);
    fc_sheet_clear_conditions(node);
    const bool amount_changed = fc_sheet_apply_cells(reading, node, slot, cells);
    const struct fc_sheet_conditions stated = stated_conditions(reading);
    /* A published amount that is text, such as "250 € HT", stays as it is. */
    fc_sheet_set_conditions(&reading->model, node, stated);
    const struct fc_sheet_conditions after = fc_sheet_conditions_of(node);
    if (after.is_lowest == before.is_lowest && after.tax == before.tax)
        return amount_changed;
    fc_sheet_record_change(reading, slot->heading);
    return true;
}
