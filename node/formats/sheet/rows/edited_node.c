#include "node/formats/sheet/rows/edited_node.h"

#include "node/formats/sheet/rows/column_plans.h"
#include "node/formats/sheet/rows/offer_price.h"
#include "node/formats/sheet/rows/price_cells.h"
#include "node/formats/sheet/service.h"

#define PLANS (fc_sheet_fields[FC_COL_PRICE].via)

static size_t count_equal_cells(struct fc_sheet_reading *reading,
                                const struct fc_sheet_property *via,
                                const struct fc_sheet_node *node)
{
    size_t count = 0;
    for (size_t i = 0; i < reading->slot_count; i++) {
        const struct fc_sheet_cell *cell = reading->merged.cells[i];
        const enum fc_sheet_field_id field = reading->slots[i].field;
        if (fc_sheet_fields[field].via != via || !reading->merged.has_column[i])
            continue;
        const char *shown = fc_sheet_render_cell(&reading->model, node, field, "");
        count += strcmp(cell ? cell->text : "", shown) == 0;
    }
    return count;
}

/* Whether this is a plan that the column "Price" cannot describe, because "Other plans" or "Monthly
 * cap" does. A price with a cap has no name. */
static bool is_other_plan(struct fc_sheet_reading *reading, const struct fc_sheet_node *plan)
{
    const struct fc_sheet_cell *others = fc_sheet_cells_of(reading, &reading->merged, FC_COL_PLANS);
    if (fc_sheet_has_column(reading, FC_COL_PLANS))
        return !fc_sheet_may_be_main_plan(&reading->model, others, plan);
    const struct fc_sheet_statement *cap = fc_column_plans_find_cap(reading);
    return (cap && cap->node == plan) || (reading->joined.cap && fc_sheet_label(plan));
}

/* A tie goes to `preferred`, which may be NULL, or else to the first link. */
static struct fc_sheet_statement *find_closest(struct fc_sheet_reading *reading,
                                               const struct fc_sheet_property *via,
                                               const struct fc_sheet_statement *preferred)
{
    struct fc_sheet_statement *best = nullptr;
    size_t best_count = 0;
    for (struct fc_sheet_statement *each = fc_sheet_first_link(reading->model.subject, via); each;
         each = fc_sheet_find_link(each->next, each->predicate)) {
        if (via == PLANS && is_other_plan(reading, each->node))
            continue;
        const size_t count = count_equal_cells(reading, via, each->node);
        if (!best || count > best_count || (count == best_count && each == preferred)) {
            best = each;
            best_count = count;
        }
    }
    return best;
}

struct fc_sheet_statement *fc_sheet_edited_node(struct fc_sheet_reading *reading,
                                                const struct fc_sheet_property *via)
{
    return find_closest(reading, via, nullptr);
}

/* Whether the row replaces all the plans that it could mean, so that a wrong choice loses none. */
static bool states_all_plans(struct fc_sheet_reading *reading)
{
    return fc_sheet_has_several_price_columns(reading) ||
           (fc_sheet_has_column(reading, FC_COL_PRICE) &&
            fc_sheet_has_column(reading, FC_COL_PLANS));
}

/* Plans are stored in an order that changes with their amounts, so their order cannot break a tie.
 * Only the price's unit and currency can. Returns NULL if they do not. */
static struct fc_sheet_statement *break_tie(struct fc_sheet_reading *reading,
                                            struct fc_sheet_statement *closest)
{
    const size_t equal_cells = count_equal_cells(reading, PLANS, closest->node);
    const bool needs_unnamed = !fc_sheet_label(closest->node);
    struct fc_sheet_statement *suited = nullptr;
    size_t tied_count = 0, suited_count = 0;
    for (struct fc_sheet_statement *each = fc_sheet_first_link(reading->model.subject, PLANS); each;
         each = fc_sheet_find_link(each->next, each->predicate)) {
        if ((needs_unnamed && fc_sheet_label(each->node)) || is_other_plan(reading, each->node) ||
            count_equal_cells(reading, PLANS, each->node) != equal_cells)
            continue;
        tied_count++;
        if (fc_sheet_price_suits_plan(reading, each->node)) {
            suited = each;
            suited_count++;
        }
    }
    if (tied_count == 1)
        return closest;
    return suited_count == 1 ? suited : nullptr;
}

struct fc_sheet_statement *fc_sheet_edited_plan(struct fc_sheet_reading *reading,
                                                bool *is_ambiguous)
{
    *is_ambiguous = false;
    if (reading->joined.is_hourly)
        return fc_column_plans_find_rate(&reading->model, "hour");
    if (reading->is_legacy_export)
        return find_closest(reading, PLANS, nullptr);
    struct fc_sheet_statement *main_plan = fc_sheet_main_plan(reading->model.subject);
    struct fc_sheet_statement *closest = find_closest(reading, PLANS, main_plan);
    if (!closest || states_all_plans(reading))
        return closest;
    /* An export with a cap has the hourly plan under "Price", whichever is the main one. */
    if (reading->exported_main_plan && !reading->joined.cap &&
        !is_other_plan(reading, main_plan->node))
        return main_plan;
    struct fc_sheet_statement *chosen = break_tie(reading, closest);
    *is_ambiguous = !chosen;
    return chosen ? chosen : closest;
}
