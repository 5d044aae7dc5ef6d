#include "node/formats/sheet/rows/price_unit_check.h"

#include "node/formats/sheet/plan.h"

static bool lacks_unit(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    struct fc_sheet_plan plan;
    double amount;
    fc_sheet_plan_of(model, node, &plan);
    return plan.charge_count > 0 && !plan.charges[0].unit && plan.charges[0].amount &&
           fc_local_parse_number(plan.charges[0].amount, &amount, nullptr) && amount > 0;
}

/* Of several price columns, returns the first that states no unit. May return NULL. */
static const struct fc_sheet_cell *cell_of(const struct fc_sheet_reading *reading,
                                           const struct fc_sheet_node *plan)
{
    if (!plan->has_price_column)
        return fc_sheet_cells_of(reading, &reading->merged, FC_COL_PLANS);
    const struct fc_sheet_cell *first = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PRICE);
    for (const struct fc_sheet_cell *cell = first; cell; cell = cell->next) {
        struct fc_sheet_price price;
        if (!cell->column->note.unit[0] && fc_sheet_split_price(fc_span_str(cell->text), &price) &&
            !price.unit[0])
            return cell;
    }
    return first;
}

void fc_sheet_check_price_units(struct fc_sheet_reading *reading)
{
    const bool is_unedited_export =
        fc_sheet_has_column(reading, FC_COL_TOKEN) && reading->change_count == 0;
    if (!fc_sheet_is_of_machines(reading) || is_unedited_export)
        return;
    for (const struct fc_sheet_statement *each =
             fc_sheet_first_link(reading->model.subject, fc_sheet_fields[FC_COL_PRICE].via);
         each; each = fc_sheet_find_link(each->next, each->predicate)) {
        const struct fc_sheet_cell *cell = cell_of(reading, each->node);
        if (cell && lacks_unit(&reading->model, each->node))
            fc_sheet_report(reading, cell, "unclear_value", true,
                            "the price has no unit, so it gives the machine no monthly cost: write "
                            "it like 12 EUR/month, or use a heading like \"Price (EUR/month)\"");
    }
}
