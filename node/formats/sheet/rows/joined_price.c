#include "node/formats/sheet/rows/joined_price.h"

#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/rows/split_price.h"
#include "store/util/append.h"

static struct fc_sheet_cell *filled_cell(const struct fc_sheet_reading *reading,
                                         enum fc_sheet_field_id field)
{
    struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, field);
    return cell && !fc_local_is_placeholder(cell->text) ? cell : nullptr;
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
    struct fc_buf text = {};
    fc_buf_format(&text, "%s%s%s/%s", amount, currency[0] ? " " : "", currency, unit);
    return with_tax(model, fc_sheet_adopt_buf(model, &text), tax);
}

/* Whether any of the offer's worksheets has the column "Tax" or "Monthly cap". FC_PRICE_PART_NONE
 * asks for "Other plans". */
static bool has_column_for(struct fc_sheet_reading *reading, enum fc_price_part part)
{
    const struct fc_sheet_layout *previous = nullptr;
    for (size_t row = 0; row < reading->row_count; row++) {
        const struct fc_sheet_layout *layout =
            fc_sheet_layout_of(reading, reading->rows[row].index);
        for (size_t i = 0; i < layout->column_count && layout != previous; i++) {
            const struct fc_sheet_column *column = &layout->columns[i];
            const bool lists_plans = column->is_imported && column->meaning.field == FC_COL_PLANS;
            if (column->price_part == part && (lists_plans || part == FC_PRICE_PART_TAX))
                return true;
        }
        previous = layout;
    }
    return false;
}

static struct fc_sheet_note format_of(const struct fc_sheet_cell *cell)
{
    return fc_sheet_note_read(FC_COL_PRICE, fc_span_str(fc_sheet_format_unit_of(cell)));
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

/* Returns what the cell's number format or its heading says about tax. */
static enum fc_sheet_tax tax_beside(const struct fc_sheet_cell *cell)
{
    const enum fc_sheet_tax tax = format_of(cell).tax;
    return tax != FC_SHEET_TAX_UNSTATED ? tax : cell->column->note.tax;
}

/* A price that is more than one amount gets the tax when it is read as a plan. */
static void add_tax(struct fc_sheet_reading *reading, struct fc_sheet_cell *cell,
                    enum fc_sheet_tax tax)
{
    struct fc_sheet_price price;
    if (fc_local_is_placeholder(cell->text) || fc_sheet_is_on_request(cell->text) ||
        (cell->kind != FC_CELL_NUMBER && !fc_sheet_split_price(fc_span_str(cell->text), &price)))
        return;
    enum fc_sheet_tax stated = tax_beside(cell);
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
    add_text(model, &reading->joined.swapped, FC_COL_PRICE, other->price);
    add_text(model, &reading->joined.swapped, FC_COL_PRICE_UNIT, other->unit);
    add_text(model, &reading->joined.swapped, FC_COL_PLANS, other->other_plan);
}

/* A cap that is more than an amount is left to be read like any other plan. */
static void join_cap(struct fc_sheet_reading *reading, struct fc_sheet_cell *cap, bool is_only_plan,
                     enum fc_sheet_tax tax)
{
    struct fc_sheet_price parts = {};
    if (!fc_sheet_split_price(fc_span_str(cap->text), &parts) || parts.unit[0] ||
        parts.conditions.is_lowest)
        return;
    const char *amount = amount_of(reading, cap);
    const char *currency = parts.currency[0] ? parts.currency : text_of(reading, FC_COL_CURRENCY);
    if (!amount)
        return;
    const bool is_bare = strcmp(currency, text_of(reading, FC_COL_CURRENCY)) == 0 &&
                         parts.conditions.tax == FC_SHEET_TAX_UNSTATED;
    if (parts.conditions.tax != FC_SHEET_TAX_UNSTATED)
        tax = parts.conditions.tax;
    cap->text = plan_text(&reading->model, amount, currency, "month", tax);
    cap->kind = FC_CELL_NUMBER; /* so that its decimal point is not ambiguous */
    if (is_bare && is_only_plan)
        order_plans(reading, cap, amount, tax);
}

/* Notes the currency that the cap, or else the price, is stated in. */
static void find_cap_currency(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cells[] = {reading->joined.cap, filled_cell(reading, FC_COL_PRICE)};
    char *currency = reading->joined.cap_currency;
    struct fc_sheet_price parts;
    for (size_t i = 0; i < 2 && !currency[0]; i++) {
        if (!cells[i])
            continue;
        if (fc_sheet_split_price(fc_span_str(cells[i]->text), &parts))
            memcpy(currency, parts.currency, sizeof parts.currency);
        if (!currency[0])
            memcpy(currency, format_of(cells[i]).currency, sizeof parts.currency);
        if (!currency[0])
            memcpy(currency, cells[i]->column->note.currency, sizeof parts.currency);
    }
    if (!currency[0] &&
        !fc_local_parse_currency(fc_span_str(text_of(reading, FC_COL_CURRENCY)), currency))
        currency[0] = '\0';
}

/* Takes the cap out of the cells of "Other plans". */
static void separate_cap(struct fc_sheet_reading *reading, struct fc_sheet_cell **link)
{
    struct fc_sheet_joined_price *joined = &reading->joined;
    joined->has_separate_cap = fc_sheet_has_column(reading, FC_COL_PRICE);
    while (*link) {
        const struct fc_sheet_cell *cell = *link;
        if (cell->column->price_part != FC_PRICE_PART_CAP) {
            link = &(*link)->next;
            continue;
        }
        *link = cell->next;
        if (fc_local_is_placeholder(cell->text))
            continue;
        if (joined->cap)
            fc_sheet_report(reading, cell, "conflict", false,
                            "the same offer has another monthly cap: make them equal");
        else if (!joined->has_separate_cap)
            fc_sheet_report(reading, cell, "missing_value", false,
                            "a cap needs the price that it limits: add a column \"Price\"");
        joined->cap = cell;
    }
    find_cap_currency(reading);
}

/* A cap is one of the "Other plans" only if the row states all plans, and if the cap has no fee or
 * term to share with the price. `is_exported_pair` says that an export showed just these two. */
static void place_cap(struct fc_sheet_reading *reading, bool *has_column, bool is_exported_pair,
                      enum fc_sheet_tax tax)
{
    const int slot = fc_sheet_slot_of(reading, FC_COL_PLANS);
    struct fc_sheet_cell *plans = reading->merged.cells[slot];
    const bool has_list = has_column_for(reading, FC_PRICE_PART_NONE);
    const bool is_separate = !(has_list || is_exported_pair) ||
                             filled_cell(reading, FC_COL_SETUP_FEE) ||
                             filled_cell(reading, FC_COL_MIN_TERM);
    for (struct fc_sheet_cell *cell = plans; cell && !reading->failed; cell = cell->next)
        if (cell->column->price_part == FC_PRICE_PART_CAP)
            join_cap(reading, cell, !plans->next && !is_separate, tax);
    if (!is_separate)
        return;
    has_column[slot] = has_list;
    separate_cap(reading, &reading->merged.cells[slot]);
}

/* -- deleted columns --------------------------------------------------------------------------- */

/* Returns false unless the row comes from an XLSX export that split its price, whose "Price" is
 * still a number. `out` gets the cells that an export would have now. */
static bool find_exported_price(struct fc_sheet_reading *reading, struct fc_split_price *out)
{
    const struct fc_sheet_cell *price = filled_cell(reading, FC_COL_PRICE);
    return price && !price->next && price->kind == FC_CELL_NUMBER &&
           fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN) &&
           fc_split_price_of(&reading->model, out);
}

/* A column that was deleted from an export leaves its part of the price as it is. */
static enum fc_sheet_tax kept_tax(struct fc_sheet_reading *reading,
                                  const struct fc_split_price *exported)
{
    char text[FC_PRICE_TEXT_BYTES];
    if (has_column_for(reading, FC_PRICE_PART_TAX) ||
        tax_beside(filled_cell(reading, FC_COL_PRICE)) != FC_SHEET_TAX_UNSTATED)
        return reading->joined.tax;
    (void)snprintf(text, sizeof text, "%s", exported->tax);
    return fc_price_words_take_tax(text);
}

static void keep_term_and_cap(struct fc_sheet_reading *reading,
                              const struct fc_split_price *exported)
{
    struct fc_sheet_cell *price = filled_cell(reading, FC_COL_PRICE);
    bool lists_unnamed_plan = false;
    if (exported->min_term[0] && !fc_sheet_has_column(reading, FC_COL_MIN_TERM) &&
        !price->column->note.min_term[0]) {
        struct fc_buf text = {};
        fc_buf_format(&text, "%s (minimum term %s)", price->text, exported->min_term);
        price->text = fc_sheet_adopt_buf(&reading->model, &text);
    }
    /* A CSV export that was saved as a workbook has either plan under "Price". */
    for (const struct fc_sheet_cell *cell =
             fc_sheet_cells_of(reading, &reading->merged, FC_COL_PLANS);
         cell; cell = cell->next)
        lists_unnamed_plan |=
            cell->column->price_part != FC_PRICE_PART_CAP && !strchr(cell->text, ':');
    reading->joined.is_hourly = exported->cap[0] && !lists_unnamed_plan &&
                                strcmp(text_of(reading, FC_COL_PRICE_UNIT), "month") != 0;
    reading->joined.lacks_cap =
        reading->joined.is_hourly && !has_column_for(reading, FC_PRICE_PART_CAP);
}

void fc_joined_price_apply(struct fc_sheet_reading *reading, bool *has_column)
{
    struct fc_split_price exported;
    reading->joined = (struct fc_sheet_joined_price){.tax = read_tax(reading)};
    const bool is_split = find_exported_price(reading, &exported);
    const enum fc_sheet_tax tax = is_split ? kept_tax(reading, &exported) : reading->joined.tax;
    if (tax != FC_SHEET_TAX_UNSTATED)
        for (struct fc_sheet_cell *cell =
                 fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
             cell; cell = cell->next)
            add_tax(reading, cell, tax);
    if (fc_sheet_has_column(reading, FC_COL_PLANS) && has_column_for(reading, FC_PRICE_PART_CAP))
        place_cap(reading, has_column, is_split && exported.cap[0], tax);
    if (is_split)
        keep_term_and_cap(reading, &exported);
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
    const struct fc_sheet_column *column = cell->kind == FC_CELL_NUMBER ? nullptr : cell->column;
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
    const struct fc_sheet_text *cells = nullptr;
    struct fc_sheet_plan plan = {
        .currency = text_of(reading, FC_COL_CURRENCY),
        .min_term = text_of(reading, FC_COL_MIN_TERM),
        .charges = {{.unit = text_of(reading, FC_COL_PRICE_UNIT)}, {.unit = FC_SERVICE_ONCE}},
        .charge_count = fee ? 2 : 1};
    if (!plan.min_term[0])
        return reading->joined.swapped;
    if (!price || !read_charge(reading, price, &plan.charges[0]) ||
        (fee && !read_charge(reading, fee, &plan.charges[1])))
        return nullptr;

    add_text(model, &cells, FC_COL_PRICE, fc_sheet_format_plan(model, &plan, false));
    add_text(model, &cells, FC_COL_CURRENCY, "");
    add_text(model, &cells, FC_COL_PRICE_UNIT, "");
    add_text(model, &cells, FC_COL_SETUP_FEE, "");
    add_text(model, &cells, FC_COL_MIN_TERM, "");
    return cells;
}
