#include "node/formats/sheet/offer_price.h"

#include "node/formats/sheet/offer_cells.h"
#include "node/formats/sheet/service.h"

/* Splits what a cell's number format shows, such as "€/month", into `currency` and the returned
 * unit. Either may be "". The unit points into the scratch buffer `text`. */
static const char *parse_number_format(const struct fc_sheet_reading *reading,
                                       const struct fc_sheet_cell *cell, char text[FC_LOCAL_BYTES],
                                       char currency[4])
{
    char amount[FC_LOCAL_BYTES], digits[FC_LOCAL_BYTES];
    /* Put a dummy amount in front, so that the format's text can be parsed as a price. */
    (void)snprintf(text, FC_LOCAL_BYTES, "1 %s", fc_sheet_format_unit_of(reading, cell));
    const char *unit = fc_sheet_split_price(text, amount);
    if (!fc_local_parse_price(amount, false, digits, currency))
        currency[0] = '\0';
    return unit;
}

/* Warns if a number format shows text that is neither a unit nor an unambiguous currency. */
static void warn_of_unclear_format(struct fc_sheet_reading *reading,
                                   const struct fc_sheet_cell *price)
{
    char text[FC_LOCAL_BYTES], currency[4];
    const char *shown = fc_sheet_format_unit_of(reading, price);
    if (shown[0] && !parse_number_format(reading, price, text, currency)[0] && !currency[0])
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
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, field);
    const struct fc_sheet_cell *currency_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_CURRENCY);
    char amount[FC_LOCAL_BYTES], text[FC_LOCAL_BYTES], currency[4] = "", cell_currency[4];
    /* Below, `price` is the cell of either field. `amount` only receives output that is not
     * needed. */
    if (!price || fc_local_is_placeholder(price->text))
        return;

    /* Copy the price without its unit into `text`: "250 €" for "250 €/month". */
    (void)fc_sheet_split_price(price->text, text);

    /* The text counts only if it differs from the published price. It may have a decimal point or a
     * decimal comma. */
    const bool is_edited =
        strcmp(price->text, fc_sheet_render_cell(&reading->model, node, field, "")) != 0;
    const bool is_parsed = is_edited && (fc_local_parse_price(text, false, amount, currency) ||
                                         fc_local_parse_price(text, true, amount, currency));
    if (!is_parsed)
        currency[0] = '\0';

    if (!currency_cell && !currency[0])
        (void)parse_number_format(reading, price, text, currency);

    /* `note` is the text in the heading's brackets. For a new offer, "EUR/month" is cut to "EUR".
     * For an existing one it stays whole, and so is not recognised; supply_unit says why. */
    struct fc_span note = fc_span_str(price->column->meaning.note);
    if (reading->is_new)
        note = fc_span_take(&note, '/');
    if (!currency[0] && !fc_local_parse_currency(note, currency)) {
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
    return fc_sheet_normalise_unit(fc_span_str(text), out) ? out : text;
}

/* Takes the price's unit from its text ("250 €/month"), else from the cell's format, else from the
 * heading ("Price (EUR/month)"). The heading counts only for a new offer: earlier releases ignored
 * it, and the offers that they imported must not change. */
static void supply_unit(struct fc_sheet_reading *reading, struct fc_sheet_node *node)
{
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    const struct fc_sheet_cell *unit_cell =
        fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE_UNIT);
    char amount[FC_LOCAL_BYTES], unit_buffer[FC_LOCAL_BYTES], cell_unit_buffer[FC_LOCAL_BYTES];
    /* There is nothing to do if the price is missing, is a placeholder such as "n/a", or equals the
     * published one. */
    if (!price || fc_local_is_placeholder(price->text) ||
        strcmp(price->text, fc_sheet_render_cell(&reading->model, node, FC_COL_PRICE, "")) == 0)
        return;

    const char *unit = fc_sheet_split_price(price->text, amount);
    const char *note = price->column->meaning.note;
    char format[FC_LOCAL_BYTES], currency[4];
    if (!unit[0] && !unit_cell)
        unit = parse_number_format(reading, price, format, currency);
    if (!unit[0] && !unit_cell && reading->is_new &&
        fc_sheet_normalise_unit(fc_span_str(note), unit_buffer))
        unit = note;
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
    supply_currency(reading, node, FC_COL_PRICE, currency);
    supply_currency(reading, node, FC_COL_SETUP_FEE, currency);
    supply_unit(reading, node);
}
