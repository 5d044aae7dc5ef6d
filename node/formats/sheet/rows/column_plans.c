#include "node/formats/sheet/rows/column_plans.h"

#include <stdlib.h>

#include "node/formats/sheet/plan.h"

#define PLANS (fc_sheet_fields[FC_COL_PRICE].via)

enum match {
    MATCH_NONE,
    MATCH_VARIANT, /* the plan has further conditions */
    MATCH_EXACT,
};

/* What either side leaves unstated is no difference. */
static bool agrees(const char *heading, const char *plan)
{
    return !heading[0] || !plan || strcmp(heading, plan) == 0;
}

static bool has_unit(const struct fc_sheet_charge *charge, const char *unit)
{
    char standard[FC_LOCAL_BYTES];
    if (charge->unit && fc_sheet_normalise_counted_unit(fc_span_str(charge->unit), standard))
        return agrees(unit, standard);
    return agrees(unit, charge->unit);
}

static enum match match_of(struct fc_sheet_reading *reading, const struct fc_sheet_note *heading,
                           const struct fc_sheet_node *node)
{
    struct fc_sheet_plan plan;
    fc_sheet_plan_of(&reading->model, node, &plan);
    if (fc_sheet_label(node) || plan.charge_count == 0)
        return MATCH_NONE;
    const enum fc_sheet_tax tax = plan.charges[0].conditions.tax;
    if (!has_unit(&plan.charges[0], heading->unit) || !agrees(heading->currency, plan.currency) ||
        (heading->tax != FC_SHEET_TAX_UNSTATED && tax != FC_SHEET_TAX_UNSTATED &&
         tax != heading->tax) ||
        !agrees(heading->min_term, plan.min_term ? plan.min_term : "") ||
        (heading->country &&
         (plan.place_count != 1 || strcmp(plan.places[0], heading->country) != 0)))
        return MATCH_NONE;
    const bool has_own_term =
        plan.min_term && !heading->min_term[0] && !fc_sheet_has_column(reading, FC_COL_MIN_TERM);
    const bool has_own_place = plan.place_count > 0 && !heading->country;
    return has_own_term || has_own_place || plan.valid_from || plan.valid_until ? MATCH_VARIANT
                                                                                : MATCH_EXACT;
}

static struct fc_sheet_statement *next_plan(const struct fc_sheet_statement *link)
{
    return fc_sheet_find_link(link->next, link->predicate);
}

bool fc_column_plans_has_column(struct fc_sheet_reading *reading, const struct fc_sheet_node *plan)
{
    const struct fc_sheet_layout *layout = fc_sheet_layout_of(reading, reading->merged.index);
    for (size_t i = 0; i < layout->column_count; i++) {
        const struct fc_sheet_column *column = &layout->columns[i];
        if (column->is_imported && column->meaning.field == FC_COL_PRICE &&
            match_of(reading, &column->note, plan) == MATCH_EXACT)
            return true;
    }
    return false;
}

void fc_column_plans_remove_variants(struct fc_sheet_reading *reading,
                                     const struct fc_sheet_column *column)
{
    struct fc_sheet_node *subject = reading->model.subject;
    struct fc_sheet_statement *first = fc_sheet_first_link(subject, PLANS);
    for (const struct fc_sheet_statement *each = first; each; each = next_plan(each))
        if (!each->node->has_price_column &&
            match_of(reading, &column->note, each->node) == MATCH_EXACT)
            return;
    for (const struct fc_sheet_statement *each = first; each; each = next_plan(each))
        if (!each->node->has_price_column &&
            match_of(reading, &column->note, each->node) == MATCH_VARIANT &&
            !fc_column_plans_has_column(reading, each->node))
            fc_sheet_remove_statement(subject, each);
}

struct fc_sheet_statement *fc_column_plans_find_rate(struct fc_sheet_model *model, const char *unit)
{
    struct fc_sheet_plan plan;
    for (struct fc_sheet_statement *each = fc_sheet_first_link(model->subject, PLANS); each;
         each = next_plan(each)) {
        fc_sheet_plan_of(model, each->node, &plan);
        if (!plan.name && plan.charge_count > 0 && plan.charges[0].unit &&
            has_unit(&plan.charges[0], unit))
            return each;
    }
    return nullptr;
}

static double amount_of(const struct fc_sheet_statement *link)
{
    return strtod(fc_sheet_amount_of(link->node), nullptr);
}

/* An empty cell removes a monthly plan only if that caps an hourly one. In an export it removes
 * none, because the cell is also empty if the offer's caps were under "Other plans". */
struct fc_sheet_statement *fc_column_plans_find_cap(struct fc_sheet_reading *reading)
{
    const struct fc_sheet_joined_price *joined = &reading->joined;
    struct fc_sheet_note heading = {.unit = "month"};
    struct fc_sheet_statement *best = nullptr;
    if (!joined->has_separate_cap || fc_sheet_has_column(reading, FC_COL_PLANS))
        return nullptr;
    if (!joined->cap && (fc_sheet_cells_of(reading, &reading->merged, FC_COL_TOKEN) ||
                         !fc_column_plans_find_rate(&reading->model, "hour")))
        return nullptr;
    memcpy(heading.currency, joined->cap_currency, sizeof heading.currency);
    for (struct fc_sheet_statement *each = fc_sheet_first_link(reading->model.subject, PLANS); each;
         each = next_plan(each))
        if (fc_sheet_property_text(each->node, " unitText unitCode ")[0] &&
            match_of(reading, &heading, each->node) == MATCH_EXACT &&
            (!best || amount_of(each) > amount_of(best)))
            best = each;
    return best;
}
