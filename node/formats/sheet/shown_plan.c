/* Reads a published price plan into a struct fc_sheet_plan, which is what an exported cell shows.
 *
 * A cell always shows the plan's name, its price and its first set-up fee. It shows conditions and
 * further charges only if the plan is in "sheet form", the form in which sheets and the web form
 * write it. Other documents thus keep the cells that the exports of earlier releases have.
 *
 * Each function named take_* tries to store one statement in the plan, and returns whether it did.
 * A statement that none of them takes is hidden. When an edited cell replaces the plan, the hidden
 * statements are copied to the new one. */
#include "node/formats/sheet/durations.h"
#include "node/formats/sheet/plan.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/rdf/graph/names.h"

#define SCHEMA FC_SERVICE_SCHEMA

/* Lists for fc_sheet_has_predicate. A cell always shows the properties in the first two. Those in
 * the third are not copied to a new plan that states them itself. */
#define PRICE_NAMES " name price minPrice valueAddedTaxIncluded unitText "
#define PLAN_NAMES  PRICE_NAMES "priceCurrency "
#define REPLACEABLE_NAMES                                                                          \
    " validFrom validThrough eligibleDuration maxPrice eligibleQuantity billingStart "             \
    "billingDuration "

static bool is_schema(const struct fc_sheet_statement *statement, const char *name)
{
    return strncmp(statement->predicate, SCHEMA, strlen(SCHEMA)) == 0 &&
           strcmp(statement->predicate + strlen(SCHEMA), name) == 0;
}

static bool is_decimal(const struct fc_sheet_statement *statement)
{
    return !statement->node && strcmp(statement->datatype, FC_XSD "decimal") == 0;
}

/* Sheet form is recognised by the price: an xsd:decimal, or the text for a price on request. */
static bool has_sheet_form(const struct fc_sheet_node *node)
{
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next)
        if (is_schema(each, "price") || is_schema(each, "minPrice"))
            return is_decimal(each) ||
                   (!each->node && strcmp(each->text, FC_SERVICE_ON_REQUEST) == 0);
    return false;
}

static const char *text_or_null(const struct fc_sheet_node *node, const char *names)
{
    const char *text = fc_sheet_property_text(node, names);
    return text[0] ? text : nullptr;
}

/* Of several values for one property, only the first is taken. */
static bool take_text(const struct fc_sheet_statement *statement, const char **out)
{
    if (*out || statement->node || !statement->text[0])
        return false;
    *out = statement->text;
    return true;
}

struct quantity {
    const char *min, *max, *unit;
};

static bool take_quantity(const struct fc_sheet_statement *link, struct quantity *out)
{
    *out = (struct quantity){};
    if (!link->node)
        return false;
    for (const struct fc_sheet_statement *each = link->node->first; each; each = each->next) {
        const bool is_taken =
            (is_schema(each, "minValue") && is_decimal(each) && take_text(each, &out->min)) ||
            (is_schema(each, "maxValue") && is_decimal(each) && take_text(each, &out->max)) ||
            (is_schema(each, "unitText") && take_text(each, &out->unit));
        if (!is_taken && strcmp(each->predicate, FC_RDF_TYPE) != 0)
            return false;
    }
    return out->unit && (out->min || out->max);
}

static bool take_duration(struct fc_sheet_model *model, const struct fc_sheet_statement *statement,
                          const char **out)
{
    char duration[FC_LOCAL_BYTES];
    if (*out || statement->node || strcmp(statement->datatype, FC_XSD "duration") != 0 ||
        !fc_sheet_duration_from_iso(statement->text, duration))
        return false;
    *out = fc_sheet_copy_text(model, fc_span_str(duration));
    return true;
}

static bool take_charge_condition(struct fc_sheet_model *model,
                                  const struct fc_sheet_statement *each,
                                  struct fc_sheet_charge *charge)
{
    struct quantity quantity;
    if (is_schema(each, "maxPrice"))
        return is_decimal(each) && take_text(each, &charge->max_amount);
    if (is_schema(each, "billingStart"))
        return take_duration(model, each, &charge->start);
    if (is_schema(each, "billingDuration"))
        return take_duration(model, each, &charge->length);
    if (is_schema(each, "priceType") && !each->node && charge->role == FC_SHEET_DUE) {
        charge->role = fc_sheet_role_named(fc_span_str(each->text));
        return charge->role != FC_SHEET_DUE;
    }
    if (!is_schema(each, "eligibleQuantity") || charge->quantity_unit ||
        !take_quantity(each, &quantity))
        return false;
    charge->min_quantity = quantity.min;
    charge->max_quantity = quantity.max;
    charge->quantity_unit = quantity.unit;
    return true;
}

static struct fc_sheet_charge price_of(const struct fc_sheet_node *node)
{
    return (struct fc_sheet_charge){.amount = fc_sheet_amount_of(node),
                                    .unit = text_or_null(node, " unitText "),
                                    .conditions = fc_sheet_conditions_of(node)};
}

/* A further charge is shown whole or not at all. */
static bool take_charge(struct fc_sheet_model *model, const struct fc_sheet_statement *link,
                        struct fc_sheet_plan *plan)
{
    if (!link->node || !has_sheet_form(link->node) || plan->charge_count == FC_SHEET_CHARGES_MAX)
        return false;
    struct fc_sheet_charge charge = price_of(link->node);
    charge.name = text_or_null(link->node, " name ");
    charge.role = is_schema(link, "addOn") ? FC_SHEET_OPTIONAL : FC_SHEET_DUE;
    for (const struct fc_sheet_statement *each = link->node->first; each; each = each->next)
        if (strcmp(each->predicate, FC_RDF_TYPE) != 0 &&
            !fc_sheet_has_predicate(each, PRICE_NAMES) &&
            !take_charge_condition(model, each, &charge))
            return false;
    if (!charge.unit)
        return false;
    plan->charges[plan->charge_count++] = charge;
    return true;
}

static bool take_min_term(struct fc_sheet_model *model, const struct fc_sheet_statement *statement,
                          struct fc_sheet_plan *plan)
{
    struct quantity quantity;
    char typed[FC_LOCAL_BYTES], duration[FC_LOCAL_BYTES];
    if (!statement->node)
        return take_text(statement, &plan->min_term);
    if (plan->min_term || !take_quantity(statement, &quantity) || quantity.max)
        return false;
    (void)snprintf(typed, sizeof typed, "%s %s", quantity.min, quantity.unit);
    if (fc_sheet_read_duration(fc_span_str(typed), duration))
        plan->min_term = fc_sheet_copy_text(model, fc_span_str(duration));
    return plan->min_term != nullptr;
}

static bool take_place(const struct fc_sheet_statement *statement, struct fc_sheet_plan *plan)
{
    if (statement->node || plan->place_count == FC_SHEET_PLACES_MAX ||
        !fc_sheet_read_site(fc_span_str(statement->text)).country)
        return false;
    plan->places[plan->place_count++] = statement->text;
    return true;
}

static bool take_condition(struct fc_sheet_model *model, const struct fc_sheet_statement *each,
                           struct fc_sheet_plan *plan)
{
    if (is_schema(each, "validFrom"))
        return take_text(each, &plan->valid_from);
    if (is_schema(each, "validThrough"))
        return take_text(each, &plan->valid_until);
    if (is_schema(each, "eligibleDuration"))
        return take_min_term(model, each, plan);
    if (is_schema(each, "priceSpecification") || is_schema(each, "addOn"))
        return take_charge(model, each, plan);
    if (is_schema(each, "eligibleRegion"))
        return take_place(each, plan);
    return take_charge_condition(model, each, &plan->charges[0]);
}

/* Whether a set-up fee follows the first charge, which is the plan's own price. */
static bool has_fee(const struct fc_sheet_plan *plan)
{
    for (size_t i = 1; i < plan->charge_count; i++)
        if (plan->charges[i].role == FC_SHEET_DUE && fc_sheet_is_once(plan->charges[i].unit))
            return true;
    return false;
}

static bool take_fee(const struct fc_sheet_statement *link, struct fc_sheet_plan *plan)
{
    if (!fc_sheet_has_predicate(link, " priceSpecification ") ||
        !fc_sheet_render_fee(link->node)[0] || plan->charge_count == FC_SHEET_CHARGES_MAX ||
        has_fee(plan))
        return false;
    plan->charges[plan->charge_count] = price_of(link->node);
    plan->charges[plan->charge_count++].unit = FC_SERVICE_ONCE;
    return true;
}

/* Whether the charge is simply due, with no range, tier or period of billing. */
static bool is_plain(const struct fc_sheet_charge *charge)
{
    return !charge->max_amount && charge->role == FC_SHEET_DUE && !charge->quantity_unit &&
           !charge->start && !charge->length;
}

bool fc_sheet_plan_fits_columns_with_term(const struct fc_sheet_plan *plan)
{
    if (plan->valid_from || plan->valid_until || plan->place_count > 0 ||
        !is_plain(&plan->charges[0]))
        return false;
    if (plan->charge_count <= 1)
        return true;
    return plan->charge_count == 2 && has_fee(plan) && is_plain(&plan->charges[1]);
}

static bool fits_columns(const struct fc_sheet_plan *plan)
{
    return !plan->min_term && fc_sheet_plan_fits_columns_with_term(plan);
}

static void copy_hidden_statement(struct fc_sheet_model *model,
                                  const struct fc_sheet_statement *hidden,
                                  struct fc_sheet_node *new_plan)
{
    if (fc_sheet_find_statement(new_plan->first, hidden->predicate) &&
        fc_sheet_has_predicate(hidden, REPLACEABLE_NAMES))
        return;
    /* A place that was taken from the plan's name or text is taken from there again. */
    if (model->origin == FC_ORIGIN_SHEET && is_schema(hidden, "eligibleRegion"))
        return;
    fc_sheet_add_statement(model, new_plan, hidden->predicate, *hidden);
}

/* Fills `plan` from `node`. Unless `new_plan` is NULL, the hidden statements are copied to it. */
static void read_plan(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                      struct fc_sheet_plan *plan, struct fc_sheet_node *new_plan)
{
    const struct fc_sheet_statement *label = fc_sheet_label(node);
    const bool shows_conditions = has_sheet_form(node);
    *plan = (struct fc_sheet_plan){.name = label ? label->text : nullptr,
                                   .currency = text_or_null(node, " priceCurrency "),
                                   .charges = {price_of(node)},
                                   .charge_count = fc_sheet_amount_of(node)[0] ? 1 : 0};
    if (plan->charge_count == 0)
        return;
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next) {
        const bool is_shown = fc_sheet_has_predicate(each, PLAN_NAMES) ||
                              (shows_conditions && take_condition(model, each, plan)) ||
                              take_fee(each, plan);
        if (new_plan && !is_shown)
            copy_hidden_statement(model, each, new_plan);
    }
    /* A fee that fits the column "Set-up fee" is shown without its name. */
    if (plan->charge_count == 2 && fits_columns(plan))
        plan->charges[1] = (struct fc_sheet_charge){.amount = plan->charges[1].amount,
                                                    .unit = FC_SERVICE_ONCE,
                                                    .conditions = plan->charges[1].conditions};
}

void fc_sheet_plan_of(struct fc_sheet_model *model, const struct fc_sheet_node *node,
                      struct fc_sheet_plan *out)
{
    read_plan(model, node, out, nullptr);
}

/* Whether the plan states anything that read_plan could take for a condition or a further charge.
 */
static bool has_more_than_a_price(const struct fc_sheet_node *node)
{
    for (const struct fc_sheet_statement *each = node->first; each; each = each->next)
        if (strcmp(each->predicate, FC_RDF_TYPE) != 0 && !fc_sheet_has_predicate(each, PLAN_NAMES))
            return true;
    return false;
}

bool fc_sheet_plan_fits_columns(struct fc_sheet_model *model, const struct fc_sheet_node *node)
{
    struct fc_sheet_plan plan;
    if (!node || !has_more_than_a_price(node) || !has_sheet_form(node))
        return true;
    read_plan(model, node, &plan, nullptr);
    return fits_columns(&plan);
}

void fc_sheet_copy_hidden_plan(struct fc_sheet_model *model, const struct fc_sheet_node *old,
                               struct fc_sheet_node *added)
{
    struct fc_sheet_plan plan;
    read_plan(model, old, &plan, added);
}
