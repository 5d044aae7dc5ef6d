/* Reads an offer's prices as plans.
 *
 * A charge is one amount, such as 10 EUR a month (charge.c). A plan is a set of charges that are
 * all due, and a buyer chooses one plan. Documents nest their prices under these properties:
 * - FC_PROP_PLAN (schema:offers): each value is an alternative, with prices of its own;
 * - FC_PROP_PRICE_COMPONENT: the values form a bundle, which is one plan;
 * - FC_PROP_OFFER (schema:priceSpecification) and FC_PROP_PRICING: single prices.
 *
 * Single prices do not say how they combine, so they are collected as ungrouped charges. Those of
 * the same type and unit are then taken as alternatives, and the others as adding up. So "50 once",
 * "10 a month" and "100 a year" give two plans, each with the set-up fee.
 *
 * Finally, one charge is chosen as the main charge, which is shown as the offer's price. */
#include <stdlib.h>
#include <strings.h>

#include "store/model/description/describer.h"
#include "store/model/description/ocean.h"
#include "store/model/document/text.h"
#include "store/model/vocabulary/tables.h"

enum { PRICE_LEVELS_MAX = 4 }; /* of offers within offers */

/* The prices found so far: finished plans (struct fc_desc_plan), and loose charges (struct
 * fc_desc_charge). */
struct prices {
    struct fc_desc_list plans;
    struct fc_desc_list ungrouped; /* charges that are not part of a plan yet */
};

/* Adds a plan, unless none of its charges has an amount. */
static void add_plan(struct fc_describer *describer, struct fc_desc_list *plans, const char *name,
                     struct fc_desc_list charges)
{
    const struct fc_desc_plan plan = {name, charges.items, charges.count};
    describer->budget -= charges.count;
    for (uint32_t i = 0; i < plan.count; i++) {
        if (plan.charges[i].amount) {
            fc_desc_append(describer, plans, &plan, sizeof plan);
            return;
        }
    }
}

/* -- grouping charges into plans --------------------------------------------------------------- */

/* Charges are of one kind, and so alternatives, if they have the same type and unit. Those without
 * an amount come last. */
static int compare_kinds(const struct fc_desc_charge *a, const struct fc_desc_charge *b)
{
    if (!a->amount != !b->amount)
        return a->amount ? -1 : 1;
    if (a->type != b->type)
        return (int)a->type - (int)b->type;
    return fc_desc_compare(a->unit, b->unit);
}

/* Orders charges by kind, and the cheapest first. */
static int compare_charges(const void *a, const void *b)
{
    const struct fc_desc_charge *left = a, *right = b;
    const char *const pairs[][2] = {{left->amount, right->amount},
                                    {left->currency, right->currency},
                                    {left->written_unit, right->written_unit},
                                    {left->name, right->name}};
    int order = compare_kinds(left, right);
    if (order == 0)
        order = (int)right->is_number - (int)left->is_number;
    if (order == 0)
        order = (left->value > right->value) - (left->value < right->value);
    for (size_t i = 0; order == 0 && i < sizeof pairs / sizeof pairs[0]; i++)
        order = fc_desc_compare(pairs[i][0], pairs[i][1]);
    return order;
}

/* Turns loose charges into plans called `name`, and appends these to `plans`.
 *
 * The first plan has the cheapest charge of each kind. Every other charge makes one more plan, in
 * which it replaces the charge of its kind. With set-up fees of 50 and 80, and monthly fees of 10
 * and 20, the plans are 50+10, 80+10 and 50+20. Listing all combinations could take exponential
 * time. */
static void group_into_plans(struct fc_describer *describer, struct fc_desc_list *ungrouped,
                             const char *name, struct fc_desc_list *plans)
{
    struct fc_desc_list cheapest = {0};
    if (ungrouped->count > 1)
        qsort(ungrouped->items, ungrouped->count, sizeof(struct fc_desc_charge), compare_charges);
    fc_desc_dedup(describer, ungrouped, sizeof(struct fc_desc_charge), compare_charges);

    const struct fc_desc_charge *all = ungrouped->items;
    for (uint32_t i = 0; i < ungrouped->count; i++)
        if (i == 0 || compare_kinds(&all[i - 1], &all[i]) != 0)
            fc_desc_append(describer, &cheapest, &all[i], sizeof *all);
    add_plan(describer, plans, name, cheapest);

    /* `kind` is the index in `cheapest` of the charge that all[i] is an alternative to. */
    for (uint32_t i = 1, kind = 0;
         i < ungrouped->count && describer->budget > 0 && !describer->failed; i++) {
        if (compare_kinds(&all[i - 1], &all[i]) != 0) {
            kind++;
            continue;
        }
        if (!all[i].amount || !cheapest.items)
            continue;
        struct fc_desc_charge *charges = fc_desc_alloc(describer, cheapest.count * sizeof *charges);
        if (charges) {
            memcpy(charges, cheapest.items, cheapest.count * sizeof *charges);
            charges[kind] = all[i];
            add_plan(describer, plans, name,
                     (struct fc_desc_list){.items = charges, .count = cheapest.count});
        }
    }
}

/* -- reading ----------------------------------------------------------------------------------- */

static void add_charge(struct fc_describer *describer, struct fc_desc_list *charges,
                       struct fc_desc_charge charge)
{
    fc_desc_charge_complete(describer, &charge);
    fc_desc_append(describer, charges, &charge, sizeof charge);
    describer->budget -= 4; /* a charge costs as much as four short objects */
}

/* Whether one of the charges has the wanted amount. If the wanted charge has a type, the type and
 * unit must match too, because a monthly price does not repeat a set-up fee of the same amount. */
static bool has_amount(const struct fc_desc_charge *charges, uint32_t count,
                       const struct fc_desc_charge *wanted)
{
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_desc_charge *charge = &charges[i];
        const bool same_kind = wanted->type == FC_CHARGE_UNSTATED ||
                               (charge->type == wanted->type && charge->per == wanted->per);
        if (charge->is_number && charge->value == wanted->value && same_kind)
            return true;
    }
    return false;
}

/* Whether an offer's own price only repeats one of its detailed prices, as it often does. */
static bool is_repeated(struct fc_describer *describer, const struct prices *inner,
                        struct fc_desc_charge node_price)
{
    const struct fc_desc_plan *plans = inner->plans.items;
    fc_desc_charge_complete(describer, &node_price);
    bool repeated = node_price.is_number &&
                    has_amount(inner->ungrouped.items, inner->ungrouped.count, &node_price);
    for (uint32_t i = 0; node_price.is_number && !repeated && i < inner->plans.count; i++)
        repeated = has_amount(plans[i].charges, plans[i].count, &node_price);
    return repeated;
}

static void read_prices(struct fc_describer *describer, const struct fc_desc_node *node,
                        const struct fc_desc_charge *parent_price, unsigned levels,
                        struct prices *out);

/* A price whose status is unknown may be due all the same. Unless it is an alternative, it leaves
 * an empty charge, so that its plan does not look cheaper without it. */
static bool is_current(struct fc_describer *describer, const struct fc_desc_object *link,
                       const struct fc_desc_node *node, struct prices *out)
{
    const struct fc_code *status = fc_desc_status(describer, node, FC_UNREAD_PRICE);
    if (fc_desc_status_is_unknown(status) && link->property != FC_PROP_PLAN)
        add_charge(describer, &out->ungrouped, (struct fc_desc_charge){0});
    return !status;
}

/* Adds to `out` the prices of the nodes that `links` point to. `node_price` is the price that the
 * linking node states itself, perhaps without an amount.
 *
 * Details pass in both directions. The nested prices inherit from `node_price`. And a nested node
 * without a price may fill in what `node_price` lacks, as in {"price": 10, "priceSpecification":
 * {"priceCurrency": "EUR"}}. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_nested_prices(struct fc_describer *describer, struct fc_desc_objects links,
                               struct fc_desc_charge *node_price, unsigned levels,
                               struct prices *out)
{
    for (uint32_t i = 0; i < links.count && describer->budget > 0; i++) {
        const enum fc_property property = links.items[i].property;
        const struct fc_desc_node *node = fc_desc_node_of(describer, &links.items[i]);
        const uint32_t count_before = out->plans.count + out->ungrouped.count;
        if (node == describer->subject || !is_current(describer, &links.items[i], node, out))
            continue;

        /* The charges of an alternative are grouped at once, so that they do not combine with those
         * of other alternatives. */
        if (node && levels > 0 && property == FC_PROP_PLAN) {
            /* The alternative appends to the list of plans in `out`, but has its own list of
             * ungrouped charges. */
            struct prices offer = {.plans = out->plans};
            read_prices(describer, node, node_price, levels - 1, &offer);
            if (offer.ungrouped.count > 0)
                group_into_plans(describer, &offer.ungrouped,
                                 fc_desc_first_scalar(describer, node, FC_PROP_TITLE),
                                 &offer.plans);
            out->plans = offer.plans;
        } else if (node && levels > 0) {
            read_prices(describer, node, node_price, levels - 1, out);
        }
        if (out->plans.count + out->ungrouped.count > count_before)
            continue;

        /* The link gave no price. If the linking node has an amount, the target may supply its
         * currency, unit or type. Otherwise the amount is presumably in another document, and an
         * empty charge is added so that the plan does not look fully known. */
        if (node_price->amount && node) {
            const struct fc_desc_charge details = fc_desc_read_charge(describer, node);
            fc_desc_charge_inherit(node_price, &details);
        } else if (!node_price->amount &&
                   (property == FC_PROP_OFFER || property == FC_PROP_PRICE_COMPONENT)) {
            add_charge(describer, &out->ungrouped, (struct fc_desc_charge){0});
        }
    }
}

static void append_all(struct fc_describer *describer, struct fc_desc_list *to, const void *items,
                       uint32_t count, size_t bytes)
{
    for (uint32_t i = 0; i < count; i++)
        fc_desc_append(describer, to, (const char *)items + (i * bytes), bytes);
}

/* Adds to `out` the node's own price and those of the nodes below it. The node inherits the
 * currency of `parent_price`, and also its unit and type unless the parent has a different
 * amount. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static void read_prices(struct fc_describer *describer, const struct fc_desc_node *node,
                        const struct fc_desc_charge *parent_price, unsigned levels,
                        struct prices *out)
{
    struct fc_desc_charge node_price = fc_desc_read_charge(describer, node);
    /* `inner` collects all that this node contributes to `out`. `bundle` collects only its price
     * components, which then become one plan in `inner`. */
    struct prices inner = {0}, bundle = {0};
    const struct fc_desc_charge currency_only = {.currency = parent_price->currency};
    const bool repeats_parent =
        !parent_price->amount || fc_desc_compare(parent_price->amount, node_price.amount) == 0;
    fc_desc_charge_inherit(&node_price, repeats_parent ? parent_price : &currency_only);

    /* The components of a bundle are all due, so they form one plan. If components have plans of
     * their own, their charges join that plan. */
    read_nested_prices(describer, fc_desc_objects_of(describer, node, FC_PROP_PRICE_COMPONENT),
                       &node_price, levels, &bundle);
    const struct fc_desc_plan *nested = bundle.plans.items;
    for (uint32_t i = 0; i < bundle.plans.count; i++)
        append_all(describer, &bundle.ungrouped, nested[i].charges, nested[i].count,
                   sizeof node_price);
    if (bundle.ungrouped.count > 0)
        add_plan(describer, &inner.plans, fc_desc_first_scalar(describer, node, FC_PROP_TITLE),
                 bundle.ungrouped);
    /* A bundle's own price is at best the total of its components, so it is not a further
     * charge. */
    const bool is_bundle = inner.plans.count > 0;

    for (const enum fc_property *property = FC_PROPS(FC_PROP_PLAN, FC_PROP_OFFER, FC_PROP_PRICING);
         *property; property++)
        read_nested_prices(describer, fc_desc_objects_of(describer, node, *property), &node_price,
                           levels, &inner);
    /* Add the node's own price, unless it only sums up or repeats the prices below it. */
    if (node_price.amount && !is_bundle && !is_repeated(describer, &inner, node_price))
        add_charge(describer, &inner.ungrouped, node_price);

    append_all(describer, &out->plans, inner.plans.items, inner.plans.count, sizeof *nested);
    append_all(describer, &out->ungrouped, inner.ungrouped.items, inner.ungrouped.count,
               sizeof node_price);
}

/* Adds the "payAmount" of a duty to pay (ODRL 2.2, section 3.3) to the charges at `ctx`. */
static bool find_payment(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    const char *left = fc_desc_first_scalar(describer, node, FC_PROP_LEFT_OPERAND);
    if (!left || strcmp(fc_iri_local(left), "payAmount") != 0)
        return false;
    struct fc_desc_charge charge = {
        .amount = fc_desc_first_scalar(describer, node, FC_PROP_RIGHT_OPERAND),
        .currency = fc_desc_first_scalar(describer, describer->subject, FC_PROP_CURRENCY)};
    if (!charge.currency)
        charge.currency = fc_desc_first_scalar(describer, node, FC_PROP_UNIT);
    if (charge.amount)
        add_charge(describer, ctx, charge);
    return charge.amount != NULL;
}

/* Reads the plans from the first source that has any price: the offer's price properties, the data
 * of Ocean Protocol's indexer, or a duty to pay in its ODRL policy. */
static struct fc_desc_list read_plans(struct fc_describer *describer)
{
    struct prices prices = {0};
    read_prices(describer, describer->subject, &(struct fc_desc_charge){0}, PRICE_LEVELS_MAX,
                &prices);

    if (prices.plans.count + prices.ungrouped.count == 0 &&
        describer->dialect == &fc_vocabulary_ocean) {
        const struct fc_desc_list listed = fc_ocean_service_prices(describer);
        const struct fc_desc_charge *charges = listed.items;
        for (uint32_t i = 0; i < listed.count; i++)
            add_charge(describer, &prices.ungrouped, charges[i]);
    }
    if (prices.plans.count + prices.ungrouped.count == 0 &&
        fc_desc_has(describer->subject, FC_PROP_POLICY)) {
        const enum fc_property *via =
            FC_PROPS(FC_PROP_POLICY, FC_PROP_PERMISSION, FC_PROP_OBLIGATION, FC_PROP_CONSTRAINT,
                     FC_PROP_ACTION);
        const struct fc_desc_search search = {.via = via,
                                              .read = find_payment,
                                              .ctx = &prices.ungrouped,
                                              .hops = 6,
                                              .find_all = true};
        fc_desc_search(describer, describer->subject, &search);
    }

    if (prices.ungrouped.count > 0)
        group_into_plans(describer, &prices.ungrouped, NULL, &prices.plans);
    return prices.plans;
}

/* -- the main charge --------------------------------------------------------------------------- */

/* Ranks a charge as the one to show for the offer; lower is better. There are four bands: numbers
 * in plans whose amounts are all known, numbers in other plans, texts such as "on request", and
 * zeros. Within a band of numbers, monthly prices lead, followed by the types below, and euros
 * break a tie. */
static unsigned rank_of(const struct fc_desc_charge *charge, bool in_known_plan)
{
    static const unsigned by_type[] = {[FC_CHARGE_RECURRING] = 1,
                                       [FC_CHARGE_USAGE] = 2,
                                       [FC_CHARGE_UNSTATED] = 3,
                                       [FC_CHARGE_ONCE] = 4};
    enum { INCOMPLETE = 16, TEXT = 32, ZERO = 48 }; /* the first rank of each later band */
    if (!charge->is_number)
        return TEXT;
    const unsigned type = charge->per == FC_PER_MONTH ? 0 : by_type[charge->type];
    const bool is_euro = fc_desc_compare(charge->currency, "EUR") == 0;
    const unsigned rank = (2 * type) + (is_euro ? 0 : 1);
    if (charge->value == 0)
        return ZERO + rank;
    return in_known_plan ? rank : INCOMPLETE + rank;
}

/* Returns the charge of the best rank, and among those the cheapest. Returns NULL if none can be
 * shown. */
static const struct fc_desc_charge *main_charge_of(struct fc_desc_plans plans)
{
    const struct fc_desc_charge *best = NULL;
    unsigned best_rank = 0;
    for (uint32_t i = 0; i < plans.count; i++) {
        const bool is_known = fc_desc_plan_is_known(&plans.items[i]);
        for (uint32_t k = 0; k < plans.items[i].count; k++) {
            const struct fc_desc_charge *charge = &plans.items[i].charges[k];
            const unsigned rank = rank_of(charge, is_known);
            /* A zero would mislead if the plan's other amounts are unknown. */
            if (!charge->amount || (charge->is_number && charge->value == 0 && !is_known))
                continue;
            if (!best || rank < best_rank || (rank == best_rank && charge->value < best->value)) {
                best = charge;
                best_rank = rank;
            }
        }
    }
    return best;
}

/* Free plans first, then by their main charges: the lowest monthly price leads. */
static int compare_plans(const void *a, const void *b)
{
    const struct fc_desc_plan *left = a, *right = b;
    const struct fc_desc_charge *first = main_charge_of((struct fc_desc_plans){left, 1});
    const struct fc_desc_charge *second = main_charge_of((struct fc_desc_plans){right, 1});
    int order = (int)fc_desc_plan_is_free(right) - (int)fc_desc_plan_is_free(left);
    if (order != 0)
        return order;
    if (!first || !second)
        return (first == NULL) - (second == NULL); /* plans without a main charge last */
    order = (int)rank_of(first, fc_desc_plan_is_known(left)) -
            (int)rank_of(second, fc_desc_plan_is_known(right));
    order = order != 0 ? order : compare_charges(first, second);
    return order != 0 ? order : fc_desc_compare(left->name, right->name);
}

static struct fc_desc_plans sort_plans(struct fc_desc_list plans)
{
    if (plans.count > 1)
        qsort(plans.items, plans.count, sizeof(struct fc_desc_plan), compare_plans);
    return (struct fc_desc_plans){plans.items, plans.count};
}

/* A callback for fc_desc_search. It sets the flag at `ctx` to whether the node calls itself free of
 * charge, and returns false if the node does not say.
 *
 * A node can say so with the price type "free", or with a flag such as schema:isAccessibleForFree.
 * That price type may contradict a non-zero main charge. On the offer itself the type wins, and all
 * plans are dropped with a warning. On a nested node the type is ignored. */
static bool apply_free_flag(struct fc_describer *describer, struct fc_desc_node *node, void *ctx)
{
    struct fc_description *about = describer->result;
    enum fc_desc_flag *flag = ctx;
    const char *type = fc_desc_first_scalar(describer, node, FC_PROP_PRICE_TYPE);
    const char *amount = about->main_charge ? about->main_charge->amount : NULL;
    bool has_cost = amount && strpbrk(amount, "123456789");
    bool is_free = type && strcasecmp(type, "free") == 0;
    /* Simpl's form requires an amount even for a free offer. */
    if (is_free && has_cost && node == describer->subject) {
        fc_desc_add_string(describer, &describer->warnings,
                           fc_desc_printf(describer,
                                          "the price type is \"free\", so the price %s is ignored",
                                          amount));
        about->plans = (struct fc_desc_plans){0};
        about->main_charge = NULL;
        has_cost = false;
    }
    if (is_free && !has_cost)
        *flag = FC_DESC_YES;
    else
        *flag = fc_desc_flag(fc_desc_first_scalar(describer, node, FC_PROP_FREE));
    return *flag != FC_DESC_UNKNOWN;
}

/* Returns the URL or text of the pricing information, or NULL. */
static const char *details_of(struct fc_describer *describer)
{
    struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PRICING);
    struct fc_desc_list addresses = {0};
    fc_desc_add_addresses(describer, &addresses, describer->subject, FC_PROPS(FC_PROP_PRICING),
                          false);
    if (objects.count == 0)
        return NULL;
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
             FC_PROPS(FC_PROP_PRICE, FC_PROP_PRICE_TYPE, FC_PROP_PRICE_COMPONENT, FC_PROP_PLAN,
                      FC_PROP_OFFER, FC_PROP_PRICING, FC_PROP_FREE, FC_PROP_POLICY);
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
    about->plans = sort_plans(read_plans(describer));
    about->main_charge = main_charge_of(about->plans);
    /* Find out whether the offer, or else one of its plans, calls itself free. This can discard the
     * plans that were just read. */
    const struct fc_desc_search search = {.via = FC_PROPS(FC_PROP_PLAN, FC_PROP_OFFER),
                                          .read = apply_free_flag,
                                          .ctx = &about->free,
                                          .hops = 2};
    fc_desc_search(describer, describer->subject, &search);

    const struct fc_desc_charge *charge = about->main_charge;
    if (charge)
        about->price =
            (struct fc_desc_price){charge->amount, charge->currency, charge->written_unit, NULL};
    about->price.details = details_of(describer);
}
