#include "node/formats/sheet/rows/joined_price.h"

#include "node/formats/sheet/plan.h"
#include "store/util/append.h"

static struct fc_sheet_cell *filled_cell(const struct fc_sheet_reading *reading,
                                         enum fc_sheet_field_id field)
{
    struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, field);
    return cell && !fc_local_is_placeholder(cell->text) ? cell : NULL;
}

/* Returns a cell's text in the form of an English export, or "". */
static const char *text_of(struct fc_sheet_reading *reading, enum fc_sheet_field_id field)
{
    const struct fc_sheet_cell *cell = filled_cell(reading, field);
    return cell ? fc_sheet_from_local(&reading->model, field, cell->text) : "";
}

/* Returns the amount in its standard form, or NULL after reporting an error. */
static const char *amount_of(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    return fc_sheet_parse_date_or_number(reading, cell, FC_COL_PRICE, cell->text);
}

static const char *with_tax(struct fc_sheet_model *model, const char *text, enum fc_sheet_tax tax)
{
    return fc_sheet_with_conditions(model, text, (struct fc_sheet_conditions){.tax = tax});
}

/* Returns the text of a plan such as "5 EUR/month excl. VAT". `currency` may be "". */
static const char *plan_text(struct fc_sheet_model *model, const char *amount, const char *currency,
                             const char *unit, enum fc_sheet_tax tax)
{
    struct fc_buf text = {0};
    fc_buf_format(&text, "%s%s%s/%s", amount, currency[0] ? " " : "", currency, unit);
    return with_tax(model, fc_sheet_adopt_buf(model, &text), tax);
}

/* -- tax --------------------------------------------------------------------------------------- */

static enum fc_sheet_tax read_tax(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cell = reading->tax_cell;
    char rest[FC_PRICE_TEXT_BYTES];
    if (!cell || fc_local_is_placeholder(cell->text))
        return FC_SHEET_TAX_UNSTATED;
    (void)snprintf(rest, sizeof rest, "%s", cell->text);
    const enum fc_sheet_tax tax = fc_price_words_take_tax(rest);
    if (tax != FC_SHEET_TAX_UNSTATED && !rest[0])
        return tax;
    fc_sheet_report(reading, cell, "unclear_value", true,
                    "\"%.60s\" is not imported, because it does not say whether the price includes "
                    "tax: write \"excl. VAT\" or \"incl. VAT\"",
                    cell->text);
    return FC_SHEET_TAX_UNSTATED;
}

static void add_tax(struct fc_sheet_reading *reading, struct fc_sheet_cell *cell,
                    enum fc_sheet_tax tax)
{
    struct fc_sheet_price price;
    if (fc_local_is_placeholder(cell->text) || fc_sheet_is_on_request(cell->text))
        return;
    if (cell->kind != FC_CELL_NUMBER && !fc_sheet_split_price(fc_span_str(cell->text), &price)) {
        fc_sheet_report(reading, reading->tax_cell, "unclear_value", true,
                        "this cell is not imported, because the price is more than one amount: "
                        "clear it, and state the tax in the price's text");
        return;
    }
    enum fc_sheet_tax stated = cell->column->note.tax;
    if (cell->kind != FC_CELL_NUMBER && price.conditions.tax != FC_SHEET_TAX_UNSTATED)
        stated = price.conditions.tax;
    if (stated == tax)
        return;
    if (stated != FC_SHEET_TAX_UNSTATED) {
        fc_sheet_report(reading, reading->tax_cell, "conflict", false,
                        "the price or its heading says the opposite: make them equal");
        return;
    }
    const char *text = cell->kind == FC_CELL_NUMBER ? amount_of(reading, cell) : cell->text;
    if (text)
        cell->text = with_tax(&reading->model, text, tax);
}

/* -- cap --------------------------------------------------------------------------------------- */

/* Whether the published entry has its monthly plan first, which a CSV export has under "Price". */
static bool has_monthly_main_plan(struct fc_sheet_model *model)
{
    const struct fc_sheet_statement *plan = fc_sheet_main_plan(model->subject);
    return plan && !fc_sheet_label(plan->node) &&
           strcmp(fc_sheet_property_text(plan->node, " unitText "), "month") == 0;
}

static void add_text(struct fc_sheet_model *model, const struct fc_sheet_text **list,
                     enum fc_sheet_field_id field, const char *text)
{
    struct fc_sheet_text *cell = fc_sheet_alloc(model, sizeof *cell);
    if (!cell)
        return;
    *cell = (struct fc_sheet_text){.next = *list, .field = field, .language = "", .text = text};
    *list = cell;
}

/* The three cells of an hourly price with a cap, with one of the two under "Price". */
struct capped_cells {
    const char *price, *unit, *other_plan;
};

/* Puts the plan under "Price" that the entry has there, so that an unedited row changes nothing.
 * `cap` is the joined cell, and `monthly` its amount. */
static void order_plans(struct fc_sheet_reading *reading, struct fc_sheet_cell *cap,
                        const char *monthly, enum fc_sheet_tax tax)
{
    struct fc_sheet_model *model = &reading->model;
    struct fc_sheet_cell *price = filled_cell(reading, FC_COL_PRICE);
    struct fc_sheet_cell *unit = filled_cell(reading, FC_COL_PRICE_UNIT);
    const char *currency = text_of(reading, FC_COL_CURRENCY);
    struct fc_sheet_price parts;
    if (!price || price->next || !currency[0] || filled_cell(reading, FC_COL_SETUP_FEE) ||
        filled_cell(reading, FC_COL_MIN_TERM) ||
        strcmp(text_of(reading, FC_COL_PRICE_UNIT), "hour") != 0)
        return;
    if (price->kind != FC_CELL_NUMBER &&
        (!fc_sheet_split_price(fc_span_str(price->text), &parts) || parts.unit[0] ||
         parts.currency[0] || parts.conditions.is_lowest || parts.conditions.tax != tax))
        return;
    const char *hourly = amount_of(reading, price);
    if (!hourly)
        return;

    const struct capped_cells hourly_first = {with_tax(model, hourly, tax), "hour", cap->text};
    const struct capped_cells monthly_first = {with_tax(model, monthly, tax), "month",
                                               plan_text(model, hourly, currency, "hour", tax)};
    const struct capped_cells *other = &monthly_first;
    if (has_monthly_main_plan(model)) {
        price->text = monthly_first.price;
        price->kind = FC_CELL_NUMBER;
        unit->text = monthly_first.unit;
        cap->text = monthly_first.other_plan;
        other = &hourly_first;
    }
    add_text(model, &reading->swapped_price, FC_COL_PRICE, other->price);
    add_text(model, &reading->swapped_price, FC_COL_PRICE_UNIT, other->unit);
    add_text(model, &reading->swapped_price, FC_COL_PLANS, other->other_plan);
}

/* A cap that is more than an amount is left to be read like any other plan. */
static void join_cap(struct fc_sheet_reading *reading, struct fc_sheet_cell *cap, bool is_only_plan,
                     enum fc_sheet_tax tax)
{
    struct fc_sheet_price parts = {0};
    if (!fc_sheet_split_price(fc_span_str(cap->text), &parts) || parts.unit[0] ||
        parts.conditions.is_lowest)
        return;
    const char *amount = amount_of(reading, cap);
    const char *currency = parts.currency[0] ? parts.currency : text_of(reading, FC_COL_CURRENCY);
    if (!amount)
        return;
    const bool is_bare = !parts.currency[0] && parts.conditions.tax == FC_SHEET_TAX_UNSTATED;
    if (parts.conditions.tax != FC_SHEET_TAX_UNSTATED)
        tax = parts.conditions.tax;
    cap->text = plan_text(&reading->model, amount, currency, "month", tax);
    cap->kind = FC_CELL_NUMBER; /* so that its decimal point is not ambiguous */
    if (is_bare && is_only_plan)
        order_plans(reading, cap, amount, tax);
}

void fc_joined_price_apply(struct fc_sheet_reading *reading)
{
    const enum fc_sheet_tax tax = read_tax(reading);
    struct fc_sheet_cell *plans = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PLANS);
    reading->swapped_price = NULL;
    if (tax != FC_SHEET_TAX_UNSTATED)
        for (struct fc_sheet_cell *cell =
                 fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
             cell; cell = cell->next)
            add_tax(reading, cell, tax);
    for (struct fc_sheet_cell *cell = plans; cell && !reading->failed; cell = cell->next)
        if (cell->column->price_part == FC_PRICE_PART_CAP)
            join_cap(reading, cell, !plans->next, tax);
}

/* -- minimum term ------------------------------------------------------------------------------ */

/* Returns false if the cell is not one amount. */
static bool read_charge(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                        struct fc_sheet_charge *out)
{
    struct fc_sheet_price price;
    char amount[FC_LOCAL_BYTES];
    if (!fc_sheet_split_price(fc_span_str(cell->text), &price) || price.unit[0] ||
        price.currency[0])
        return false;
    const struct fc_sheet_column *column = cell->kind == FC_CELL_NUMBER ? NULL : cell->column;
    const char *normal = fc_sheet_normalise_item(FC_COL_PRICE, column, price.amount, amount);
    out->amount = fc_sheet_copy_text(&reading->model, fc_span_str(normal));
    out->conditions = price.conditions;
    return true;
}

const struct fc_sheet_text *fc_joined_price_other_form(struct fc_sheet_reading *reading)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_cell *price = filled_cell(reading, FC_COL_PRICE);
    const struct fc_sheet_cell *fee = filled_cell(reading, FC_COL_SETUP_FEE);
    const struct fc_sheet_text *cells = NULL;
    struct fc_sheet_plan plan = {
        .currency = text_of(reading, FC_COL_CURRENCY),
        .min_term = text_of(reading, FC_COL_MIN_TERM),
        .charges = {{.unit = text_of(reading, FC_COL_PRICE_UNIT)}, {.unit = FC_SERVICE_ONCE}},
        .charge_count = fee ? 2 : 1};
    if (!plan.min_term[0])
        return reading->swapped_price;
    if (!price || !read_charge(reading, price, &plan.charges[0]) ||
        (fee && !read_charge(reading, fee, &plan.charges[1])))
        return NULL;

    add_text(model, &cells, FC_COL_PRICE, fc_sheet_format_plan(model, &plan, false));
    add_text(model, &cells, FC_COL_CURRENCY, "");
    add_text(model, &cells, FC_COL_PRICE_UNIT, "");
    add_text(model, &cells, FC_COL_SETUP_FEE, "");
    add_text(model, &cells, FC_COL_MIN_TERM, "");
    return cells;
}
