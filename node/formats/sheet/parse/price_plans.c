/* Parses the items of the columns for prices. A plan is a schema:Offer with a price, and its fee is
 * a price specification of that offer.
 *
 * One plan, the main plan, has its own columns ("Price", "Currency" and so on), which show no name.
 * All others are listed in the column "Other plans", as plan.h describes. */
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/words/partial_match.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/rdf/graph/names.h"

/* Whether an item starts with "NAME:". */
static bool has_plan_name(const char *item, struct fc_span name)
{
    return fc_span_begins(fc_span_str(item), name) &&
           item[name.len + strspn(item + name.len, " ")] == ':';
}

/* Whether the column "Price" may describe this plan of the published entry. `others` are the cells
 * of "Other plans". A plan without a name always qualifies. A named plan qualifies only if the
 * entry has no unnamed plan, and `others` does not list it. */
bool fc_sheet_may_be_main_plan(struct fc_sheet_model *model, const struct fc_sheet_cell *others,
                               const struct fc_sheet_node *plan)
{
    const struct fc_sheet_statement *label = fc_sheet_label(plan);
    if (!label)
        return true;
    if (!fc_sheet_label(fc_sheet_main_plan(model->subject)->node))
        return false; /* a plan without a name takes precedence */

    /* Count the plans with this name, less those that are listed under "Other plans". */
    const struct fc_span name = fc_span_str(label->text);
    size_t unlisted = 0;
    for (const struct fc_sheet_statement *each = model->subject->first; each; each = each->next)
        if (each->node && fc_sheet_has_predicate(each, " offers ") &&
            strcmp(fc_sheet_text_of(each), label->text) == 0)
            unlisted++;
    for (; others; others = others->next) {
        struct fc_sheet_items items = fc_sheet_items(FC_COL_PLANS, others->text);
        while (unlisted > 0) {
            const char *item = fc_sheet_next_item(model, &items);
            if (!item)
                break;
            if (has_plan_name(item, name))
                unlisted--;
        }
    }
    return unlisted > 0;
}

static bool is_unit(struct fc_span text)
{
    char unit[FC_LOCAL_BYTES];
    return fc_sheet_normalise_counted_unit(text, unit);
}

bool fc_sheet_parse_unit(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    char unit[FC_LOCAL_BYTES];
    if (fc_sheet_normalise_counted_unit(fc_span_str(item->text), unit))
        *value =
            fc_sheet_literal(fc_sheet_copy_text(&item->reading->model, fc_span_str(unit)), "", "");
    else
        *remainder = fc_sheet_remainder(fc_span_str(item->text), is_unit);
    return true;
}

/* Returns what follows the amount and its words. A text that does not start with an amount has no
 * remainder: reading it is an error. */
static struct fc_span remainder_of(const char *charge)
{
    const struct fc_span remainder = fc_sheet_price_remainder(fc_span_str(charge));
    return remainder.len < strlen(charge) ? remainder : fc_span_str("");
}

static struct fc_sheet_statement new_fee(struct fc_sheet_model *model,
                                         struct fc_sheet_statement amount,
                                         struct fc_sheet_conditions conditions)
{
    struct fc_sheet_node *node =
        fc_sheet_node(model, nullptr, fc_sheet_fields[FC_COL_SETUP_FEE].property.range);
    fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "price", amount);
    fc_sheet_set_conditions(model, node, conditions);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "unitText", FC_SERVICE_ONCE);
    return fc_sheet_link_to(node);
}

/* Parses the price or the set-up fee of the main plan. Their currency, and the price's unit and
 * conditions, are ignored here, because offer_price.c stores those on the plan. */
bool fc_sheet_parse_price(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                          struct fc_span *remainder)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_price price = {};
    *remainder = remainder_of(item->text);
    if (remainder->len > 0 && item->field == FC_COL_PRICE) {
        struct fc_sheet_plan plan = {};
        const struct fc_span unread = fc_sheet_split_plan(model, item->text, &plan);
        *remainder = unread.len > 0 ? unread : *remainder;
    }
    if (remainder->len > 0)
        return true;

    *value = fc_sheet_literal(FC_SERVICE_ON_REQUEST, "", "");
    if (!fc_sheet_is_on_request(item->text)) {
        (void)fc_sheet_split_price(fc_span_str(item->text), &price);
        *value = fc_sheet_literal(
            fc_sheet_parse_date_or_number(item->reading, item->cell, FC_COL_PRICE, item->text),
            FC_XSD "decimal", "");
    }
    if (!value->text || item->field == FC_COL_PRICE)
        return value->text != nullptr;
    if (price.unit[0] && !fc_sheet_is_once(price.unit)) {
        fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                        "a set-up fee is due once, but \"%.60s\" has a unit: remove the unit, or "
                        "move this to the column for the price",
                        item->text);
        return false;
    }
    if (price.conditions.tax == FC_SHEET_TAX_UNSTATED)
        price.conditions.tax = item->cell->column->note.tax;
    *value = new_fee(model, *value, price.conditions);
    return true;
}

bool fc_sheet_price_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    *value = fc_sheet_literal(item->text, "", "");
    if (item->field == FC_COL_SETUP_FEE)
        *value = new_fee(&item->reading->model, *value, (struct fc_sheet_conditions){});
    return true;
}

/* A plan's name may say what its price is. "Finland" is its place, and "Discount" is no plan. */
static struct fc_span read_name(struct fc_sheet_plan *plan)
{
    const struct fc_span name = fc_span_str(plan->name);
    const char *country = name.len > 3 ? fc_sheet_find_country(name) : nullptr;
    if (plan->place_count == 0 && fc_sheet_names_place(name))
        plan->places[plan->place_count++] = country ? country : plan->name;
    return fc_sheet_role_is_due(fc_sheet_role_named(name)) ? fc_span_str("") : name;
}

/* Without a column "Price", a later import would take a plan without a name for the main one. */
static bool check_name(const struct fc_sheet_item *item, const char *name)
{
    if (name || fc_sheet_has_column(item->reading, FC_COL_PRICE))
        return true;
    fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                    "the plan \"%.80s\" has no name: write it like " FC_SHEET_PLAN_EXAMPLE,
                    item->text);
    return false;
}

bool fc_sheet_parse_plan(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct fc_sheet_note *note = &item->cell->column->note;
    struct fc_sheet_plan plan = {};
    const char *charges = fc_sheet_split_plan_name(model, item->text, &plan.name);
    *remainder = fc_sheet_split_plan(model, charges, &plan);
    if (!check_name(item, plan.name))
        return false;
    if (fc_sheet_price_remainder(fc_span_str(charges)).len == strlen(charges) &&
        !strpbrk(charges, "0123456789")) {
        fc_sheet_report(item->reading, item->cell, "invalid_number", false,
                        "the plan \"%.80s\" has no price: write it like " FC_SHEET_PLAN_EXAMPLE,
                        item->text);
        return false;
    }
    if (plan.name && fc_sheet_is_once(plan.name)) {
        fc_sheet_report(
            item->reading, item->cell, "unclear_value", false,
            "\"%.80s\" is a fee and not a plan: move it to the column \"Set-up fee\", or "
            "add it to a plan like " FC_SHEET_PLAN_EXAMPLE,
            item->text);
        return false;
    }
    if (remainder->len == 0 && plan.name)
        *remainder = read_name(&plan);
    if (remainder->len > 0)
        return true;
    if (!plan.charges[0].unit && note->unit[0] &&
        strcmp(plan.charges[0].amount, FC_SERVICE_ON_REQUEST) != 0)
        plan.charges[0].unit = note->unit;
    const char *currency = fc_sheet_property_text(model->main_plan, " priceCurrency ");
    if (!fc_sheet_resolve_plan(item, &plan, note->currency[0] ? note->currency : currency,
                               note->tax))
        return false;
    *value = fc_sheet_link_to(fc_sheet_plan_node(model, &plan));
    return true;
}

/* The plan keeps its place, which may be the most expensive one. The word "unclear" keeps the
 * amount of "Discount: 5" from being read as a price. */
bool fc_sheet_plan_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    struct fc_sheet_model *model = &item->reading->model;
    struct fc_sheet_node *node = fc_sheet_node(model, nullptr, FC_SERVICE_SCHEMA "Offer");
    const char *name, *charges = fc_sheet_split_plan_name(model, item->text, &name);
    if (!check_name(item, name))
        return false;
    if (fc_sheet_price_remainder(fc_span_str(charges)).len == 0)
        charges = fc_sheet_mark_unclear(model, charges);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "name", name);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "price", charges);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "eligibleRegion",
                      fc_sheet_possible_place(model, name, charges));
    *value = fc_sheet_link_to(node);
    return true;
}
