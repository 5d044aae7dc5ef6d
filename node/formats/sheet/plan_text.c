/* Renders a plan as the text of a cell. Charges and places are sorted, because a document does not
 * keep their order. */
#include <stdlib.h>

#include "node/formats/sheet/plan.h"
#include "store/util/append.h"

/* Does nothing if the value is NULL. */
static void append_condition(struct fc_buf *list, const char *keyword, const char *value,
                             const char *unit)
{
    if (value)
        fc_buf_format(list, "%s%s%s%s%s", list->len > 0 ? ", " : "", keyword, value,
                      unit ? " " : "", unit ? unit : "");
}

static const char *with_brackets(struct fc_sheet_model *model, const char *text,
                                 struct fc_buf *list)
{
    struct fc_buf out = {};
    const char *conditions = fc_sheet_adopt_buf(model, list);
    fc_buf_text(&out, text);
    if (conditions[0])
        fc_buf_format(&out, " (%s)", conditions);
    return fc_sheet_adopt_buf(model, &out);
}

static const char *price_text(struct fc_sheet_model *model, const struct fc_sheet_charge *charge,
                              const char *currency, bool is_first)
{
    struct fc_sheet_conditions conditions = charge->conditions;
    struct fc_buf text = {};
    fc_buf_text(&text, charge->amount);
    if (charge->max_amount)
        fc_buf_format(&text, " – %s", charge->max_amount);
    conditions.is_lowest &= !charge->max_amount;
    if (currency && !fc_sheet_is_on_request(charge->amount))
        fc_buf_format(&text, " %s", currency);
    if (charge->unit && !fc_sheet_is_on_request(charge->amount))
        fc_buf_format(&text, "%s%s", !is_first && fc_sheet_is_once(charge->unit) ? " " : "/",
                      charge->unit);
    return fc_sheet_with_conditions(model, fc_sheet_adopt_buf(model, &text), conditions);
}

static const char *charge_text(struct fc_sheet_model *model, const struct fc_sheet_charge *charge,
                               const char *currency, bool is_first)
{
    struct fc_buf text = {}, list = {};
    if (charge->name)
        fc_buf_format(&text, "%s: ", charge->name);
    fc_buf_text(&text, price_text(model, charge, currency, is_first));
    append_condition(&list, "over ", charge->min_quantity, charge->quantity_unit);
    append_condition(&list, "up to ", charge->max_quantity, charge->quantity_unit);
    append_condition(&list, "after ", charge->start, nullptr);
    append_condition(&list, charge->start ? "next " : "first ", charge->length, nullptr);
    append_condition(&list, "", fc_sheet_role_name(charge->role), nullptr);
    return with_brackets(model, fc_sheet_adopt_buf(model, &text), &list);
}

static int compare_texts(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

struct shown_charge {
    const char *text;
    int rank;     /* running charges come first, then fees, add-ons and discounts */
    double start; /* of a tier */
};

static int compare_charges(const void *left, const void *right)
{
    const struct shown_charge *a = left, *b = right;
    if (a->rank != b->rank)
        return a->rank - b->rank;
    if (a->start != b->start)
        return a->start < b->start ? -1 : 1;
    return strcmp(a->text, b->text);
}

static void append_charges(struct fc_sheet_model *model, const struct fc_sheet_plan *plan,
                           struct fc_buf *out)
{
    struct shown_charge shown[FC_SHEET_CHARGES_MAX];
    for (size_t i = 0; i < plan->charge_count; i++) {
        const struct fc_sheet_charge *charge = &plan->charges[i];
        const bool is_fee = charge->unit && fc_sheet_is_once(charge->unit);
        shown[i] = (struct shown_charge){
            .text = charge_text(model, charge, plan->currency, i == 0),
            .rank = fc_sheet_role_is_due(charge->role) ? is_fee : (int)charge->role,
            .start = charge->min_quantity ? strtod(charge->min_quantity, nullptr) : INT32_MAX};
    }
    qsort(shown + 1, plan->charge_count - 1, sizeof *shown, compare_charges);
    for (size_t i = 0; i < plan->charge_count; i++)
        fc_buf_format(out, "%s%s", i > 0 ? " + " : "", shown[i].text);
}

const char *fc_sheet_format_plan(struct fc_sheet_model *model, struct fc_sheet_plan *plan,
                                 bool with_name)
{
    struct fc_buf text = {}, list = {};
    if (plan->name && with_name)
        fc_buf_format(&text, "%s: ", plan->name);
    append_charges(model, plan, &text);

    append_condition(&list, "minimum term ", plan->min_term, nullptr);
    append_condition(&list, "from ", plan->valid_from, nullptr);
    append_condition(&list, "until ", plan->valid_until, nullptr);
    qsort((void *)plan->places, plan->place_count, sizeof *plan->places, compare_texts);
    for (size_t i = 0; i < plan->place_count; i++)
        if (i == 0 || strcmp(plan->places[i], plan->places[i - 1]) != 0)
            append_condition(&list, i == 0 ? "in " : "", plan->places[i], nullptr);
    return with_brackets(model, fc_sheet_adopt_buf(model, &text), &list);
}

const char *fc_sheet_plan_text(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                               bool with_name)
{
    struct fc_sheet_plan plan;
    fc_sheet_plan_of(model, node, &plan);
    if (plan.charge_count == 0)
        return "";
    return fc_sheet_format_plan(model, &plan, with_name);
}
