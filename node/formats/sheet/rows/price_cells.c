#include "node/formats/sheet/rows/price_cells.h"

#include "node/formats/sheet/durations.h"
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/rows/column_plans.h"
#include "store/util/append.h"

#define PLANS (&fc_sheet_fields[FC_COL_PLANS].property)

/* Returns the field's first cell, unless that is a placeholder such as "n/a". */
static const struct fc_sheet_cell *filled_cell(const struct fc_sheet_reading *reading,
                                               enum fc_sheet_field_id field)
{
    const struct fc_sheet_cell *cell = fc_sheet_cells_of(reading, &reading->merged, field);
    return cell && !fc_local_is_placeholder(cell->text) ? cell : nullptr;
}

bool fc_sheet_has_several_price_columns(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, reading->merged.index);
    size_t count = 0;
    for (size_t i = 0; i < layout->column_count; i++)
        count += layout->columns[i].is_imported && layout->columns[i].meaning.field == FC_COL_PRICE;
    return count > 1;
}

/* Returns the row's minimum term, or NULL if it has none. */
static const struct fc_sheet_cell *term_cell(const struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cell = filled_cell(reading, FC_COL_MIN_TERM);
    const bool is_none = cell && (strcmp(cell->text, "0") == 0 ||
                                  fc_service_word_is(fc_span_str(cell->text), FC_SERVICE_NONE));
    return is_none ? nullptr : cell;
}

static size_t count_unnamed_plans(const struct fc_sheet_node *subject)
{
    size_t count = 0;
    for (const struct fc_sheet_statement *each = fc_sheet_first_link(subject, PLANS); each;
         each = fc_sheet_find_link(each->next, each->predicate))
        count += !fc_sheet_label(each->node);
    return count;
}

static bool is_more_than_a_price(struct fc_sheet_model *model, const char *text)
{
    struct fc_sheet_plan plan = {};
    return fc_sheet_price_remainder(fc_span_str(text)).len > 0 &&
           (fc_sheet_split_plan(model, text, &plan).len == 0 ||
            fc_sheet_possible_place(model, nullptr, text));
}

bool fc_sheet_prices_are_plans(struct fc_sheet_reading *reading,
                               const struct fc_sheet_statement *main_plan)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_node *old = main_plan ? main_plan->node : nullptr;
    const struct fc_sheet_cell *price = filled_cell(reading, FC_COL_PRICE);
    if (!fc_sheet_has_column(reading, FC_COL_PRICE))
        return false;
    if (fc_sheet_has_several_price_columns(reading) || reading->joined.cap ||
        fc_column_plans_find_cap(reading) || !fc_sheet_plan_fits_columns(model, old))
        return true;
    /* Any of the plans without a name may be one that "Other plans" lists. */
    const bool is_own_sheet = model->origin == FC_ORIGIN_SHEET &&
                              !fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN);
    if (is_own_sheet && filled_cell(reading, FC_COL_PLANS) && !reading->is_new &&
        count_unnamed_plans(model->subject) > (price ? 1 : 0))
        return true;
    if (!price)
        return false;
    const struct fc_sheet_note *note = &price->column->note;
    return term_cell(reading) || note->min_term[0] || note->country ||
           (strcmp(price->text, fc_sheet_render_cell(model, old, FC_COL_PRICE, "")) != 0 &&
            is_more_than_a_price(model, price->text));
}

/* -- one cell ---------------------------------------------------------------------------------- */

static struct fc_sheet_item item_of(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                                    const struct fc_sheet_cell *cell)
{
    const char *remark = fc_sheet_column_remark(reading, field, cell);
    return (struct fc_sheet_item){.reading = reading,
                                  .field = field,
                                  .cell = cell,
                                  .text = cell->text,
                                  .column_remark = remark[0] ? remark : nullptr};
}

/* What the columns beside the price say. Texts are "" if they say nothing. */
struct defaults {
    const char *currency, *unit, *min_term;
    const struct fc_sheet_cell *fee;
    bool is_amount;            /* the price is a numeric cell, which cannot state a fee itself */
    struct fc_sheet_node *old; /* the plan that is being edited, or NULL */
};

/* Returns a column's value. If the sheet lacks the column, that of the old plan still holds. */
static const char *value_of(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                            const struct fc_sheet_node *old)
{
    const struct fc_sheet_cell *cell = filled_cell(reading, field);
    struct fc_sheet_statement value = {};
    if (!fc_sheet_has_column(reading, field))
        return fc_sheet_property_text(old, fc_sheet_fields[field].property.aliases);
    if (!cell)
        return "";
    const struct fc_sheet_item item = item_of(reading, field, cell);
    return fc_sheet_read_value(&item, &value) ? value.text : "";
}

/* A bare number is in the unit of its heading, or else in months. */
static const char *read_term(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *cell = term_cell(reading);
    char duration[FC_LOCAL_BYTES];
    struct fc_buf typed = {};
    if (!cell)
        return "";
    const struct fc_sheet_note *note = &cell->column->note;
    fc_buf_text(&typed, cell->text);
    if (fc_span_is_made_of(fc_span_str(cell->text), "0123456789"))
        fc_buf_format(&typed, " %s", note->unit[0] ? note->unit : "month");
    if (note->remark[0])
        fc_buf_format(&typed, " (remark: %s)", note->remark);
    const char *text = fc_sheet_adopt_buf(&reading->model, &typed);
    if (fc_sheet_read_duration(fc_span_str(text), duration))
        return fc_sheet_copy_text(&reading->model, fc_span_str(duration));
    fc_sheet_report(
        reading, cell, "unclear_value", true,
        "\"%.80s\" is not a length of time, so no price filter finds the offer: write it "
        "like 12 months, or \"none\"",
        text);
    return fc_sheet_mark_unclear(&reading->model, text);
}

static const char *first_stated(const char *a, const char *b, const char *c)
{
    if (a[0])
        return a;
    return b[0] ? b : c;
}

static void report_conflict(struct fc_sheet_reading *reading, enum fc_sheet_field_id field,
                            const char *stated, const char *in_price)
{
    const struct fc_sheet_cell *cell = filled_cell(reading, field);
    if (cell && stated[0] && in_price && strcmp(stated, in_price) != 0)
        fc_sheet_report(reading, cell, "conflict", false,
                        "the price says \"%.40s\": make them equal", in_price);
}

static bool has_fee(const struct fc_sheet_plan *plan)
{
    for (size_t i = 1; i < plan->charge_count; i++)
        if (strcmp(plan->charges[i].unit, FC_SERVICE_ONCE) == 0)
            return true;
    return false;
}

static void add_fee(struct fc_sheet_reading *reading, const struct defaults *defaults,
                    const struct fc_sheet_plan *plan, struct fc_sheet_node *node)
{
    struct fc_sheet_model *model = &reading->model;
    const char *predicate = fc_sheet_fields[FC_COL_SETUP_FEE].property.iri;
    struct fc_sheet_statement fee;
    struct fc_sheet_price parts;
    if (!fc_sheet_has_column(reading, FC_COL_SETUP_FEE) && defaults->old && !has_fee(plan)) {
        struct fc_sheet_plan old;
        fc_sheet_plan_of(model, defaults->old, &old);
        if (old.charge_count > 1 &&
            (fc_sheet_plan_fits_columns(model, defaults->old) ||
             (defaults->is_amount && fc_sheet_plan_fits_columns_with_term(&old))))
            fc_sheet_add_statement(model, node, predicate,
                                   fc_sheet_link_to(fc_sheet_charge_node(model, &old.charges[1])));
    }
    if (!defaults->fee)
        return;
    const struct fc_sheet_note format =
        fc_sheet_note_read(FC_COL_PRICE, fc_span_str(fc_sheet_format_unit_of(defaults->fee)));
    (void)fc_sheet_split_price(fc_span_str(defaults->fee->text), &parts);
    report_conflict(
        reading, FC_COL_SETUP_FEE,
        first_stated(parts.currency, format.currency, defaults->fee->column->note.currency),
        plan->currency);
    if (has_fee(plan))
        fc_sheet_report(reading, defaults->fee, "conflict", false,
                        "the price has a set-up fee too: remove one of them");
    const struct fc_sheet_item item = item_of(reading, FC_COL_SETUP_FEE, defaults->fee);
    if (fc_sheet_read_value(&item, &fee))
        fc_sheet_add_statement(model, node, predicate, fee);
}

static void warn_of_unused_cell(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell)
{
    if (cell)
        fc_sheet_report(reading, cell, "missing_value", true,
                        "this cell is not imported, because it applies to a price under \"Price\", "
                        "and the row has none that is understood: add one, or write it in the "
                        "plan's text");
}

void fc_sheet_check_unused_tax(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_cell *price = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    while (price && fc_local_is_placeholder(price->text))
        price = price->next;
    if (!price && reading->joined.tax != FC_SHEET_TAX_UNSTATED)
        warn_of_unused_cell(reading, reading->tax_cell);
}

/* Returns the tax for the charges that state none. The column "Tax" must not contradict any. */
static enum fc_sheet_tax default_tax(struct fc_sheet_reading *reading,
                                     const struct fc_sheet_plan *plan, enum fc_sheet_tax beside)
{
    const enum fc_sheet_tax tax = reading->joined.tax;
    if (tax == FC_SHEET_TAX_UNSTATED)
        return beside;
    bool differs = beside != FC_SHEET_TAX_UNSTATED && beside != tax;
    for (size_t i = 0; i < plan->charge_count; i++)
        differs |= plan->charges[i].conditions.tax != FC_SHEET_TAX_UNSTATED &&
                   plan->charges[i].conditions.tax != tax;
    if (differs)
        fc_sheet_report(reading, reading->tax_cell, "conflict", false,
                        "the price or its heading says the opposite: make them equal");
    return tax;
}

/* Publishes a price that is not understood as text, with a warning. */
static struct fc_sheet_node *plan_as_text(const struct fc_sheet_item *item,
                                          const struct defaults *defaults)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_sheet_note *note = &item->cell->column->note;
    struct fc_sheet_node *node =
        fc_sheet_node(model, nullptr, fc_sheet_fields[FC_COL_PRICE].via->range);
    struct fc_sheet_statement value;
    if (!fc_sheet_read_value(item, &value))
        return nullptr;
    warn_of_unused_cell(item->reading, defaults->fee);
    warn_of_unused_cell(item->reading, term_cell(item->reading));
    fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "price", value);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "unitText",
                      first_stated(note->unit, defaults->unit, ""));
    const char *place = note->country;
    if (!place)
        place = fc_sheet_possible_place(model, nullptr, item->text);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "eligibleRegion", place);
    return node;
}

/* Returns NULL after reporting an error. */
static struct fc_sheet_node *read_cell(struct fc_sheet_reading *reading,
                                       const struct fc_sheet_cell *cell,
                                       const struct defaults *defaults)
{
    struct fc_sheet_model *model = &reading->model;
    const struct fc_sheet_item item = item_of(reading, FC_COL_PRICE, cell);
    const struct fc_sheet_note *heading = &cell->column->note;
    const struct fc_sheet_note format =
        fc_sheet_note_read(FC_COL_PRICE, fc_span_str(fc_sheet_format_unit_of(cell)));
    const struct fc_sheet_statement *label =
        defaults->old ? fc_sheet_label(defaults->old) : nullptr;
    struct fc_sheet_plan plan = {.name = label ? label->text : nullptr};
    if (item.column_remark || fc_sheet_split_plan(model, cell->text, &plan).len > 0)
        return plan_as_text(&item, defaults);

    const char *unit = first_stated(format.unit, heading->unit, defaults->unit);
    const char *term = first_stated(heading->min_term, defaults->min_term, "");
    const bool has_own_unit = plan.charges[0].unit != nullptr;
    if (!has_own_unit && unit[0] && strcmp(plan.charges[0].amount, FC_SERVICE_ON_REQUEST) != 0)
        plan.charges[0].unit = fc_sheet_copy_text(model, fc_span_str(unit));
    report_conflict(reading, FC_COL_MIN_TERM, defaults->min_term, plan.min_term);
    if (!plan.min_term && term[0])
        plan.min_term = term;
    if (plan.place_count == 0 && heading->country)
        plan.places[plan.place_count++] = heading->country;
    const enum fc_sheet_tax tax = default_tax(
        reading, &plan, format.tax != FC_SHEET_TAX_UNSTATED ? format.tax : heading->tax);
    if (!fc_sheet_resolve_plan(&item, &plan,
                               first_stated(format.currency, heading->currency, defaults->currency),
                               tax))
        return nullptr;
    if (!fc_sheet_has_several_price_columns(reading) && cell != reading->joined.cap) {
        report_conflict(reading, FC_COL_CURRENCY, defaults->currency, plan.currency);
        report_conflict(reading, FC_COL_PRICE_UNIT, defaults->unit, plan.charges[0].unit);
    }
    struct fc_sheet_node *node = fc_sheet_plan_node(model, &plan);
    add_fee(reading, defaults, &plan, node);
    return node;
}

/* -- all cells --------------------------------------------------------------------------------- */

static struct fc_sheet_node *find_equal_plan(struct fc_sheet_model *model,
                                             const struct fc_sheet_node *node)
{
    const char *text = fc_sheet_plan_text(model, node, true);
    for (const struct fc_sheet_statement *each = fc_sheet_first_link(model->subject, PLANS); each;
         each = fc_sheet_find_link(each->next, each->predicate))
        if (strcmp(fc_sheet_plan_text(model, each->node, true), text) == 0)
            return each->node;
    return nullptr;
}

/* Whether the cell is what an export writes for the old plan, and nothing stands beside it. */
static bool is_unedited(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                        const struct defaults *defaults)
{
    return defaults->old && !filled_cell(reading, FC_COL_CURRENCY) &&
           !filled_cell(reading, FC_COL_PRICE_UNIT) && !defaults->fee && !defaults->min_term[0] &&
           !cell->column->meaning.suffix_at &&
           strcmp(cell->text,
                  fc_sheet_render_cell(&reading->model, defaults->old, FC_COL_PRICE, "")) == 0;
}

static void apply_cell(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                       const struct defaults *defaults)
{
    struct fc_sheet_model *model = &reading->model;
    if (!fc_sheet_check_readable(reading, cell))
        return;
    struct fc_sheet_node *added =
        is_unedited(reading, cell, defaults) ? defaults->old : read_cell(reading, cell, defaults);
    if (!added)
        return;
    struct fc_sheet_node *equal = find_equal_plan(model, added), *plan = equal ? equal : added;
    plan->has_price_column = true;
    if (!model->main_plan)
        model->main_plan = plan;
    if (equal)
        return;
    if (fc_sheet_has_several_price_columns(reading) && cell != reading->joined.cap &&
        !fc_sheet_has_column(reading, FC_COL_PLANS))
        fc_column_plans_remove_variants(reading, cell->column);
    fc_sheet_copy_hidden_details(model, FC_COL_PLANS, defaults->old, plan);
    fc_sheet_add_statement(model, model->subject, fc_sheet_predicate(model->subject, PLANS),
                           fc_sheet_link_to(plan));
    fc_sheet_record_change(reading, cell->column->heading);
}

/* The rows of one offer may repeat its prices, but not contradict them. */
static bool check_rows_agree(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cells)
{
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next) {
        if (cell->row == cells->row)
            continue;
        fc_sheet_report(reading, cell, "conflict", false,
                        "row %u has another price for the same offer: make them equal, or give "
                        "different offers different IDs",
                        reading->book.rows[cells->row].number);
        return false;
    }
    return true;
}

/* The cap shares the row's fee and term, and the currency of its price. */
static void apply_cap(struct fc_sheet_reading *reading, struct defaults defaults,
                      const struct fc_sheet_statement *old)
{
    defaults.old = old ? old->node : nullptr;
    defaults.unit = "month";
    defaults.currency = first_stated(
        reading->joined.cap_currency,
        fc_sheet_property_text(reading->model.main_plan, " priceCurrency "), defaults.currency);
    apply_cell(reading, reading->joined.cap, &defaults);
}

void fc_sheet_apply_price_cells(struct fc_sheet_reading *reading,
                                struct fc_sheet_statement *main_plan)
{
    struct fc_sheet_model *model = &reading->model;
    const bool has_several = fc_sheet_has_several_price_columns(reading);
    const struct fc_sheet_cell *cells = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    struct fc_sheet_node *old = main_plan ? main_plan->node : nullptr;
    const struct fc_sheet_statement *cap = fc_column_plans_find_cap(reading);
    const struct defaults defaults = {
        .currency = value_of(reading, FC_COL_CURRENCY, cap && !old ? cap->node : old),
        .is_amount = cells && cells->kind == FC_CELL_NUMBER,
        .unit = value_of(reading, FC_COL_PRICE_UNIT, has_several ? nullptr : old),
        .min_term = read_term(reading),
        .fee = filled_cell(reading, FC_COL_SETUP_FEE),
        .old = has_several ? nullptr : old};
    if (!check_rows_agree(reading, cells))
        return;
    for (const struct fc_sheet_cell *cell = cells; cell; cell = cell->next)
        if (!fc_local_is_placeholder(cell->text))
            apply_cell(reading, cell, &defaults);
    if (reading->joined.cap)
        apply_cap(reading, defaults, cap);
    if (!model->main_plan && !reading->failed) {
        warn_of_unused_cell(reading, defaults.fee);
        warn_of_unused_cell(reading, term_cell(reading));
    }

    /* If there is a column "Other plans", it decides which of the remaining plans stay. */
    for (struct fc_sheet_statement *each = fc_sheet_first_link(model->subject, PLANS);
         each && !fc_sheet_has_column(reading, FC_COL_PLANS);
         each = fc_sheet_find_link(each->next, each->predicate)) {
        if (each->node->has_price_column || !fc_sheet_amount_of(each->node)[0])
            continue;
        const bool is_replaced =
            has_several ? fc_column_plans_has_column(reading, each->node) : each == main_plan;
        if (!is_replaced && each != cap)
            continue;
        fc_sheet_remove_statement(model->subject, each);
        fc_sheet_record_change(reading,
                               reading->slots[fc_sheet_slot_of(reading, FC_COL_PRICE)].heading);
    }
}
