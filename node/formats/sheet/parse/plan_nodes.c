/* Writes a plan as a schema:Offer. Its first charge is the offer's own price. The others
 * are its price specifications or add-ons. */
#include "node/formats/sheet/durations.h"
#include "node/formats/sheet/plan.h"
#include "store/rdf/graph/names.h"

#define SCHEMA FC_SERVICE_SCHEMA

/* Does nothing if the text is NULL. */
static void add_typed(struct fc_sheet_model *model, struct fc_sheet_node *node,
                      const char *predicate, const char *text, const char *datatype)
{
    if (text)
        fc_sheet_add_statement(model, node, predicate, fc_sheet_literal(text, datatype, ""));
}

static void add_date(struct fc_sheet_model *model, struct fc_sheet_node *node,
                     const char *predicate, const char *date)
{
    add_typed(model, node, predicate, date, date ? fc_local_date_type(date) : "");
}

static void add_duration(struct fc_sheet_model *model, struct fc_sheet_node *node,
                         const char *predicate, const char *duration)
{
    char iso[FC_LOCAL_BYTES];
    if (duration && fc_sheet_duration_to_iso(duration, iso))
        add_typed(model, node, predicate, fc_sheet_copy_text(model, fc_span_str(iso)),
                  FC_XSD "duration");
}

static void add_quantity(struct fc_sheet_model *model, struct fc_sheet_node *node,
                         const char *predicate, const char *min, const char *max, const char *unit)
{
    struct fc_sheet_node *quantity = fc_sheet_node(model, nullptr, SCHEMA "QuantitativeValue");
    add_typed(model, quantity, SCHEMA "minValue", min, FC_XSD "decimal");
    add_typed(model, quantity, SCHEMA "maxValue", max, FC_XSD "decimal");
    fc_sheet_add_text(model, quantity, SCHEMA "unitText", unit);
    fc_sheet_add_statement(model, node, predicate, fc_sheet_link_to(quantity));
}

/* A term that was not understood stays text, which leaves the plan without a price to compare. */
static void add_term(struct fc_sheet_model *model, struct fc_sheet_node *node, const char *term)
{
    char duration[FC_LOCAL_BYTES];
    if (!fc_sheet_read_duration(fc_span_str(term), duration)) {
        fc_sheet_add_text(model, node, SCHEMA "eligibleDuration", term);
        return;
    }
    struct fc_span period = fc_span_str(duration);
    const struct fc_span count = fc_span_take(&period, ' ');
    if (fc_span_ends(period, "s"))
        period.len--;
    add_quantity(model, node, SCHEMA "eligibleDuration", fc_sheet_copy_text(model, count), nullptr,
                 fc_sheet_copy_text(model, period));
}

static void add_charge(struct fc_sheet_model *model, struct fc_sheet_node *node,
                       const struct fc_sheet_charge *charge)
{
    const bool is_number = strcmp(charge->amount, FC_SERVICE_ON_REQUEST) != 0;
    fc_sheet_add_text(model, node, SCHEMA "name", charge->name);
    add_typed(model, node, SCHEMA "price", charge->amount, is_number ? FC_XSD "decimal" : "");
    fc_sheet_set_conditions(model, node, charge->conditions);
    add_typed(model, node, SCHEMA "maxPrice", charge->max_amount, FC_XSD "decimal");
    fc_sheet_add_text(model, node, SCHEMA "unitText", charge->unit);
    if (charge->role != FC_SHEET_OPTIONAL)
        fc_sheet_add_text(model, node, SCHEMA "priceType", fc_sheet_role_name(charge->role));
    if (charge->quantity_unit)
        add_quantity(model, node, SCHEMA "eligibleQuantity", charge->min_quantity,
                     charge->max_quantity, charge->quantity_unit);
    add_duration(model, node, SCHEMA "billingStart", charge->start);
    add_duration(model, node, SCHEMA "billingDuration", charge->length);
}

struct fc_sheet_node *fc_sheet_charge_node(struct fc_sheet_model *model,
                                           const struct fc_sheet_charge *charge)
{
    struct fc_sheet_node *node = fc_sheet_node(
        model, nullptr,
        charge->role == FC_SHEET_OPTIONAL ? SCHEMA "Offer" : SCHEMA "UnitPriceSpecification");
    add_charge(model, node, charge);
    return node;
}

struct fc_sheet_node *fc_sheet_plan_node(struct fc_sheet_model *model,
                                         const struct fc_sheet_plan *plan)
{
    struct fc_sheet_node *node = fc_sheet_node(model, nullptr, SCHEMA "Offer");
    fc_sheet_add_text(model, node, SCHEMA "name", plan->name);
    add_charge(model, node, &plan->charges[0]);
    fc_sheet_add_text(model, node, SCHEMA "priceCurrency", plan->currency);
    add_date(model, node, SCHEMA "validFrom", plan->valid_from);
    add_date(model, node, SCHEMA "validThrough", plan->valid_until);
    if (plan->min_term)
        add_term(model, node, plan->min_term);
    for (size_t i = 0; i < plan->place_count; i++)
        fc_sheet_add_text(model, node, SCHEMA "eligibleRegion", plan->places[i]);
    for (size_t i = 1; i < plan->charge_count; i++) {
        const struct fc_sheet_charge *charge = &plan->charges[i];
        const char *predicate =
            charge->role == FC_SHEET_OPTIONAL ? SCHEMA "addOn" : SCHEMA "priceSpecification";
        fc_sheet_add_statement(model, node, predicate,
                               fc_sheet_link_to(fc_sheet_charge_node(model, charge)));
    }
    return node;
}
