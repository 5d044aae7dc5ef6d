/* Collects an offer's charges, which store/model/price then turns into plans. Documents nest their
 * prices under these properties:
 * - FC_PROP_PLAN (schema:offers): each value is an alternative, and all its charges are due;
 * - FC_PROP_PRICE_COMPONENT: the values form a bundle, and are all due;
 * - FC_PROP_OFFER (schema:priceSpecification) and FC_PROP_PRICING: single prices. Outside a plan or
 *   a bundle they do not say how they combine, and are called loose;
 * - FC_PROP_ADD_ON and FC_PROP_DISCOUNT: prices that are shown, but not due. */
#include <math.h>
#include <strings.h>

#include "store/model/description/ocean.h"
#include "store/model/description/prices/charge.h"
#include "store/model/document/text.h"
#include "store/model/price/pricing.h"
#include "store/model/vocabulary/tables.h"

enum { PRICE_LEVELS_MAX = 4 };            /* of offers within offers */
static constexpr double ROUNDING = 0.005; /* by which a total may differ from its parts */

struct collector {
    struct fc_describer *describer;
    struct fc_desc_list charges; /* struct fc_charge */
    uint32_t groups;
};

/* Where the charges of a node go. */
struct scope {
    struct fc_charge_origin origin;
    bool is_in_bundle;
    unsigned levels; /* that may still be entered */
};

static void add_charge(struct collector *collector, struct fc_charge charge,
                       struct fc_charge_origin origin)
{
    struct fc_describer *describer = collector->describer;
    struct fc_price_conditions *conditions = &charge.conditions;
    describer->failed |= !fc_charge_complete(describer->arena, &charge);
    if (charge.type == FC_CHARGE_ONCE && !charge.unit && conditions->band.basis == FC_BAND_MONTHS)
        conditions->band = (struct fc_price_band){};
    if (conditions->fixed_months > 0 && charge.is_number && !fc_charge_has_cost(&charge) &&
        charge.type != FC_CHARGE_ONCE && conditions->band.basis == FC_BAND_NONE) {
        conditions->band = (struct fc_price_band){FC_BAND_MONTHS, 0, conditions->fixed_months};
        conditions->min_term_months = 0;
    }
    charge.origin = origin;
    charge.origin.position = collector->charges.count;
    fc_desc_append(describer, &collector->charges, &charge, sizeof charge);
    describer->budget -= 4; /* a charge costs as much as four short objects */
}

/* An empty charge stands for an amount that is unknown, so that its plan does not look cheaper
 * without it. */
static void add_unknown_charge(struct collector *collector, const struct fc_charge *parent,
                               struct fc_charge_origin origin)
{
    add_charge(collector, (struct fc_charge){.role = parent->role}, origin);
}

/* Whether a node's own price only repeats one of the charges below it, or is their total. These
 * start at `first`. A monthly price does not repeat a set-up fee of the same amount. */
static bool is_repeated(const struct collector *collector, uint32_t first, struct fc_charge own)
{
    const struct fc_charge *charges = collector->charges.items;
    double total = 0;
    if (first == collector->charges.count ||
        !fc_charge_complete(collector->describer->arena, &own) || !own.is_number)
        return false;
    for (uint32_t i = first; i < collector->charges.count; i++) {
        const struct fc_charge *charge = &charges[i];
        const bool is_same_kind =
            own.type == FC_CHARGE_UNSTATED || (charge->type == own.type && charge->per == own.per);
        if (!fc_charge_is_due(charge) || !charge->is_number)
            continue;
        if (is_same_kind && charge->value == own.value)
            return true;
        total += charge->value;
    }
    return own.type == FC_CHARGE_UNSTATED && total > 0 && fabs(total - own.value) < ROUNDING;
}

/* A price whose status is unknown may be due all the same, unless it is an alternative. */
static bool is_current(struct collector *collector, const struct fc_desc_object *link,
                       const struct fc_desc_node *node, const struct fc_charge *parent,
                       struct scope scope)
{
    struct fc_describer *describer = collector->describer;
    const struct fc_code *status = fc_desc_status(describer, node, FC_UNREAD_PRICE);
    if (fc_desc_status_is_unknown(status) && link->property != FC_PROP_PLAN)
        add_unknown_charge(collector, parent, scope.origin);
    else if (status && !fc_desc_status_is_unknown(status))
        fc_desc_add_string(describer, &describer->warnings,
                           fc_desc_printf(describer,
                                          "a price is left out, because its status is %s",
                                          status->code));
    return !status;
}

static struct scope new_group(struct collector *collector, const struct fc_desc_node *node,
                              struct scope scope)
{
    scope.origin = (struct fc_charge_origin){
        .group = ++collector->groups,
        .plan_name = fc_desc_first_scalar(collector->describer, node, FC_PROP_TITLE)};
    return scope;
}

static void read_node(struct collector *collector, const struct fc_desc_node *node,
                      const struct fc_charge *parent, struct scope scope);

/* A nested node without an amount may give the details of the price above it, as in {"price": 10,
 * "priceSpecification": {"priceCurrency": "EUR"}}. */
static void take_details(struct fc_describer *describer, const struct fc_desc_node *node,
                         struct fc_charge *price)
{
    struct fc_charge parent = *price;
    parent.amount = nullptr;
    const struct fc_charge details = fc_desc_read_charge(describer, node, &parent);
    fc_desc_charge_inherit(price, &details);
    price->role = details.role;
    price->conditions = details.conditions;
}

/* Adds the charges behind one property of `holder`, whose own price may be without an amount. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_links(struct collector *collector, const struct fc_desc_node *holder,
                       enum fc_property property, struct fc_charge *price, struct scope scope)
{
    struct fc_describer *describer = collector->describer;
    const struct fc_desc_objects links = fc_desc_objects_of(describer, holder, property);
    for (uint32_t i = 0; i < links.count && describer->budget > 0; i++) {
        const struct fc_desc_node *node = fc_desc_node_of(describer, &links.items[i]);
        const uint32_t count_before = collector->charges.count;
        if (node == describer->subject ||
            !is_current(collector, &links.items[i], node, price, scope))
            continue;
        if (node && scope.levels > 0) {
            const bool is_alternative =
                property == FC_PROP_PLAN && !scope.is_in_bundle && fc_charge_is_due(price);
            struct scope inner = is_alternative ? new_group(collector, node, scope) : scope;
            inner.levels--;
            read_node(collector, node, price, inner);
        }
        if (collector->charges.count > count_before || !fc_charge_is_due(price))
            continue;
        /* The link gave no price. Unless it has details, the amount is in another document. */
        if (price->amount && node && scope.levels > 0 && property != FC_PROP_PRICE_COMPONENT)
            take_details(describer, node, price);
        else if ((property == FC_PROP_OFFER && (!price->amount || node)) ||
                 property == FC_PROP_PRICE_COMPONENT)
            add_unknown_charge(collector, price, scope.origin);
    }
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_extras(struct collector *collector, const struct fc_desc_node *node,
                        const struct fc_charge *price, struct scope scope)
{
    if (!fc_desc_has(node, FC_PROP_ADD_ON) && !fc_desc_has(node, FC_PROP_DISCOUNT))
        return;
    struct fc_charge shared = {.role = FC_CHARGE_OPTIONAL,
                               .currency = price->currency,
                               .conditions.tax = price->conditions.tax};
    read_links(collector, node, FC_PROP_ADD_ON, &shared, scope);
    shared.role = FC_CHARGE_DISCOUNT;
    read_links(collector, node, FC_PROP_DISCOUNT, &shared, scope);
}

static bool has_amount_from(const struct collector *collector, uint32_t first)
{
    const struct fc_charge *charges = collector->charges.items;
    for (uint32_t i = first; i < collector->charges.count; i++)
        if (charges[i].amount && charges[i].role != FC_CHARGE_DISCOUNT)
            return true;
    return false;
}

/* A bundle that costs more than its components together has one that is not stated. */
static void check_total(struct collector *collector, uint32_t first, struct fc_charge total)
{
    struct fc_charge *charges = collector->charges.items;
    if (!total.amount || !fc_charge_complete(collector->describer->arena, &total))
        return;
    for (uint32_t i = first; i < collector->charges.count; i++) {
        if (charges[i].per != total.per ||
            fc_price_unit_scale(&charges[i].parts) != fc_price_unit_scale(&total.parts))
            return;
        total.value -= charges[i].value;
    }
    charges[first].conditions.is_doubtful |= total.value > ROUNDING;
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_node(struct collector *collector, const struct fc_desc_node *node,
                      const struct fc_charge *parent, struct scope scope)
{
    struct fc_charge price = fc_desc_read_charge(collector->describer, node, parent);
    const uint32_t first = collector->charges.count;
    struct scope bundle = scope;
    if (fc_desc_has(node, FC_PROP_PRICE_COMPONENT) && scope.origin.is_loose) {
        bundle = new_group(collector, node, scope);
        price.conditions.option = nullptr; /* it describes the plan, and is no choice within it */
    }
    bundle.is_in_bundle = true;
    read_links(collector, node, FC_PROP_PRICE_COMPONENT, &price, bundle);
    /* A bundle's own price is at best the total of its components, so it is no further charge. */
    const bool is_bundle = has_amount_from(collector, first);
    if (is_bundle)
        check_total(collector, first, price);
    else if (price.amount)
        collector->charges.count = first;

    read_links(collector, node, FC_PROP_PLAN, &price, scope);
    read_links(collector, node, FC_PROP_OFFER, &price, scope);
    read_links(collector, node, FC_PROP_PRICING, &price, scope);
    if (price.amount && !is_bundle && !is_repeated(collector, first, price))
        add_charge(collector, price, scope.origin);
    read_extras(collector, node, &price, is_bundle ? bundle : scope);
}

/* Adds the "payAmount" of a duty to pay (ODRL 2.2, section 3.3) to the collector at `ctx`. */
static bool find_payment(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    const char *left = fc_desc_first_scalar(describer, node, FC_PROP_LEFT_OPERAND);
    if (!left || strcmp(fc_iri_local(left), "payAmount") != 0)
        return false;
    struct fc_charge charge = {
        .amount = fc_desc_first_scalar(describer, node, FC_PROP_RIGHT_OPERAND),
        .currency = fc_desc_first_scalar(describer, describer->subject, FC_PROP_CURRENCY)};
    if (!charge.currency)
        charge.currency = fc_desc_first_scalar(describer, node, FC_PROP_UNIT);
    if (charge.amount)
        add_charge(ctx, charge, (struct fc_charge_origin){.is_loose = true});
    return charge.amount != nullptr;
}

/* Reads the charges from the first source that has any: the offer's price properties, the data of
 * Ocean Protocol's indexer, or a duty to pay in its ODRL policy. */
static struct fc_desc_list read_charges(struct fc_describer *describer)
{
    struct collector collector = {.describer = describer};
    const struct fc_charge_origin loose = {.is_loose = true};
    const bool is_plan = fc_stmt_has_type_named(describer->subject->source, "Offer");
    read_node(&collector, describer->subject, &(struct fc_charge){},
              (struct scope){.origin.is_loose = !is_plan, .levels = PRICE_LEVELS_MAX});

    if (collector.charges.count == 0 && describer->dialect == &fc_vocabulary_ocean) {
        const struct fc_desc_list listed = fc_ocean_service_prices(describer);
        const struct fc_charge *charges = listed.items;
        for (uint32_t i = 0; i < listed.count; i++)
            add_charge(&collector, charges[i], loose);
    }
    if (collector.charges.count == 0 && fc_desc_has(describer->subject, FC_PROP_POLICY)) {
        const enum fc_property *via =
            FC_PROPS(FC_PROP_POLICY, FC_PROP_PERMISSION, FC_PROP_OBLIGATION, FC_PROP_CONSTRAINT,
                     FC_PROP_ACTION);
        const struct fc_desc_search search = {
            .via = via, .read = find_payment, .ctx = &collector, .hops = 6, .find_all = true};
        fc_desc_search(describer, describer->subject, &search);
    }
    return collector.charges;
}

/* -- the offer's plans ------------------------------------------------------------------------- */

static bool is_in_category(const struct fc_description *about, const char *code)
{
    for (uint32_t i = 0; i < about->categories.count; i++) {
        const struct fc_code *category = about->categories.items[i].code;
        if (strcmp(category->code, code) == 0 || fc_desc_compare(category->family, code) == 0)
            return true;
    }
    return false;
}

static void form_plans(struct fc_describer *describer, struct fc_desc_list charges)
{
    struct fc_description *about = describer->result;
    struct fc_pricing pricing = {
        .arena = describer->arena,
        .work = FC_PRICING_WORK_BASE + ((int64_t)charges.count * FC_PRICING_WORK_PER_CHARGE),
        .sells_storage = (is_in_category(about, "storage") || is_in_category(about, "backup")) &&
                         !is_in_category(about, "compute"),
        .is_over_limit = describer->budget <= 0}; /* some charges may be unread */
    const uint32_t count = fc_price_merge_charges(&pricing, charges.items, charges.count);
    about->plans = fc_price_form_plans(&pricing, charges.items, count);
    about->prices = fc_price_form_periods(&pricing, about->plans);
    describer->failed |= pricing.failed;
    if (pricing.is_over_limit)
        fc_desc_add_string(describer, &describer->warnings,
                           "its prices have too many dates, places or options, so no price filter "
                           "finds it; publish an offer for each size or place, without old prices");
}

static const char *first_cost(struct fc_desc_list charges)
{
    const struct fc_charge *items = charges.items;
    for (uint32_t i = 0; i < charges.count; i++)
        if (fc_charge_is_due(&items[i]) && items[i].amount &&
            (strpbrk(items[i].amount, "123456789") || fc_charge_has_cost(&items[i])))
            return items[i].amount;
    return nullptr;
}

static bool has_free_type(struct fc_describer *describer, const struct fc_desc_node *node)
{
    const char *type = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_TYPE);
    return type && strcasecmp(type, "free") == 0;
}

/* A callback for fc_desc_search. It notes whether the node calls itself free of charge, by a flag
 * such as schema:isAccessibleForFree or by its price type. Returns false if it does not say. */
static bool read_free_flag(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    struct fc_description *about = ctx;
    if (has_free_type(describer, node) && !about->has_cost)
        about->free = FC_DESC_YES;
    else
        about->free = fc_desc_flag(fc_desc_first_scalar(describer, node, FC_PROP_FREE));
    return about->free != FC_DESC_UNKNOWN;
}

/* Returns the URL or text of the pricing information, or NULL. */
static const char *read_pricing(struct fc_describer *describer)
{
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PRICING);
    struct fc_desc_list addresses = {};
    fc_desc_add_addresses(describer, &addresses, describer->subject, FC_PROPS(FC_PROP_PRICING),
                          false);
    if (objects.count == 0)
        return nullptr;
    if (addresses.count > 0) {
        const char *address = *(const char **)addresses.items;
        /* If a URL member holds something other than a URL, the description is used instead. */
        if (fc_iri_ok(address) || !fc_desc_has(objects.items[0].node, FC_PROP_URL))
            return address;
    }
    return fc_desc_first_scalar(describer, objects.items[0].node, FC_PROP_DESCRIPTION);
}

static bool mentions_price(const struct fc_desc_node *node)
{
    for (const enum fc_property *property =
             FC_PROPS(FC_PROP_PRICE, FC_PROP_MAX_PRICE, FC_PROP_PRICE_TYPE, FC_PROP_PRICE_COMPONENT,
                      FC_PROP_PLAN, FC_PROP_OFFER, FC_PROP_PRICING, FC_PROP_FREE, FC_PROP_POLICY);
         *property; property++)
        if (fc_desc_has(node, *property))
            return true;
    return false;
}

void fc_describe_price(struct fc_describer *describer)
{
    struct fc_description *about = describer->result;
    if (!mentions_price(describer->subject) && describer->dialect != &fc_vocabulary_ocean)
        return;
    const struct fc_desc_list charges = read_charges(describer);
    const char *cost = first_cost(charges);
    /* Simpl's form requires an amount even for a free offer. */
    if (cost && has_free_type(describer, describer->subject)) {
        fc_desc_add_string(describer, &describer->warnings,
                           fc_desc_printf(describer,
                                          "the price type is \"free\", so the price %s is ignored",
                                          cost));
    } else if (charges.count > 0 && !describer->failed) {
        about->has_cost = cost != nullptr;
        form_plans(describer, charges);
    }
    const struct fc_desc_search search = {.via = FC_PROPS(FC_PROP_PLAN, FC_PROP_OFFER),
                                          .read = read_free_flag,
                                          .ctx = about,
                                          .hops = 2};
    fc_desc_search(describer, describer->subject, &search);
    about->pricing = read_pricing(describer);
}
