/* Parses set-up fees, and price plans such as "Pro: 500 EUR/month + 100 EUR once". A plan is a
 * schema:Offer with a price, and its fee is a price specification of that offer.
 *
 * One plan, the main plan, has its own columns ("Price", "Currency" and so on), which show no name.
 * All others are listed by name in the column "Other plans". */
#include "node/formats/sheet/partial_match.h"
#include "node/formats/sheet/service.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

enum { NAME_COLONS = 3 }; /* after which a plan's price is looked for */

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
    return fc_sheet_normalise_unit(text, unit);
}

bool fc_sheet_parse_unit(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    char unit[FC_LOCAL_BYTES];
    if (fc_sheet_normalise_unit(fc_span_str(item->text), unit))
        *value =
            fc_sheet_literal(fc_sheet_copy_text(&item->reading->model, fc_span_str(unit)), "", "");
    else
        *remainder = fc_sheet_remainder(fc_span_str(item->text), is_unit);
    return true;
}

/* Returns the standard form of a plan's unit. For an unknown one, it warns and returns the text. */
static const char *read_plan_unit(const struct fc_sheet_item *item, const char *text)
{
    char unit[FC_LOCAL_BYTES];
    const bool is_known = fc_sheet_normalise_unit(fc_span_str(text), unit);
    if (!is_known)
        fc_sheet_report(item->reading, item->cell, "unclear_value", true,
                        "\"%.80s\" is not a known unit, and is kept as text: " FC_SHEET_UNIT_REMEDY,
                        text);
    return fc_sheet_copy_text(&item->reading->model, fc_span_str(is_known ? unit : text));
}

/* A price or a set-up fee. In an array `charges[2]`, element 0 is the price and element 1 is the
 * fee, which is zeroed if there is none. */
struct charge {
    struct fc_sheet_statement amount; /* a decimal, or "on request" without a datatype */
    struct fc_sheet_price parts;
};

/* Parses one charge, such as "500 EUR/month" or "on request". Returns false after reporting an
 * error. */
static bool read_charge(const struct fc_sheet_item *item, const char *text, struct charge *out)
{
    *out = (struct charge){.amount = fc_sheet_literal(FC_SERVICE_ON_REQUEST, "", "")};
    if (fc_sheet_is_on_request(text))
        return true;
    (void)fc_sheet_split_price(fc_span_str(text), &out->parts);
    if (out->parts.conditions.tax == FC_SHEET_TAX_UNSTATED)
        out->parts.conditions.tax = item->cell->column->note.tax;
    out->amount.datatype = FC_XSD "decimal";
    out->amount.text = fc_sheet_parse_date_or_number(item->reading, item->cell, FC_COL_PRICE, text);
    return out->amount.text != NULL;
}

/* Returns what follows the amount and its words. A text that does not start with an amount has no
 * remainder: reading it is an error. */
static struct fc_span remainder_of(const char *charge)
{
    const struct fc_span remainder = fc_sheet_price_remainder(fc_span_str(charge));
    return remainder.len < strlen(charge) ? remainder : fc_span_str("");
}

static void add_amount(struct fc_sheet_model *model, struct fc_sheet_node *node,
                       const struct charge *charge)
{
    fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "price", charge->amount);
    fc_sheet_set_conditions(model, node, charge->parts.conditions);
}

static struct fc_sheet_statement new_fee(struct fc_sheet_model *model, const struct charge *charge)
{
    struct fc_sheet_node *node =
        fc_sheet_node(model, NULL, fc_sheet_fields[FC_COL_SETUP_FEE].property.range);
    add_amount(model, node, charge);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "unitText", FC_SERVICE_ONCE);
    return fc_sheet_link_to(node);
}

/* Parses the price or the set-up fee of the main plan. Their currency, and the price's unit and
 * conditions, are ignored here, because offer_price.c stores those on the plan. */
bool fc_sheet_parse_price(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                          struct fc_span *remainder)
{
    struct charge charge;
    *remainder = remainder_of(item->text);
    if (remainder->len > 0)
        return true;
    if (!read_charge(item, item->text, &charge))
        return false;
    if (item->field == FC_COL_PRICE) {
        *value = charge.amount;
        return true;
    }
    if (charge.parts.unit[0] && !fc_sheet_is_once(charge.parts.unit)) {
        fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                        "a set-up fee is due once, but \"%.60s\" has a unit: remove the unit, or "
                        "move this to the column for the price",
                        item->text);
        return false;
    }
    *value = new_fee(&item->reading->model, &charge);
    return true;
}

bool fc_sheet_price_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    const struct charge charge = {.amount = fc_sheet_literal(item->text, "", "")};
    *value = item->field == FC_COL_PRICE ? charge.amount : new_fee(&item->reading->model, &charge);
    return true;
}

static bool is_nonzero_amount(const struct charge *charge)
{
    return charge->amount.datatype && charge->amount.datatype[0] &&
           strcmp(charge->amount.text, "0") != 0;
}

/* Returns the one currency of a plan's price and fee. It is the one that either of them names, or
 * else that of the main plan. Returns "" if neither names one and both are free or on request.
 * Returns NULL after reporting that the currency is missing or that the two differ. */
static const char *currency_of(const struct fc_sheet_item *item, const struct charge charges[2])
{
    struct fc_sheet_model *model = &item->reading->model;
    const char *price_currency = charges[0].parts.currency,
               *fee_currency = charges[1].parts.currency;
    const char *currency = price_currency[0] ? price_currency : fee_currency;
    if (!currency[0] && !is_nonzero_amount(&charges[0]) && !is_nonzero_amount(&charges[1]))
        return "";
    if (!currency[0])
        currency = fc_sheet_property_text(model->main_plan, " priceCurrency ");
    if (currency[0] && (!fee_currency[0] || strcmp(currency, fee_currency) == 0))
        return fc_sheet_copy_text(model, fc_span_str(currency));
    fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                    "the plan \"%.80s\" needs one currency: write it like " FC_SHEET_PLAN_EXAMPLE,
                    item->text);
    return NULL;
}

/* The parts of "NAME: CHARGE + CHARGE". */
struct plan_text {
    const char *name;       /* "" if there is none */
    const char *prices;     /* all that follows the name */
    const char *charges[2]; /* the second may be NULL */
};

/* Returns the colon after a plan's name, or NULL. A name may contain colons, so it is the first one
 * that a price follows, or else the last one outside brackets. */
static const char *find_colon(const char *text)
{
    const char *colon = NULL;
    bool is_in_brackets = false;
    size_t tries = 0;
    const char *last_bracket = strrchr(text, ')');
    for (const char *at = text; *at; at++) {
        if (*at == '(' || *at == ')')
            is_in_brackets = *at == '(';
        if (*at != ':' || (is_in_brackets && last_bracket && at < last_bracket))
            continue;
        colon = at;
        if (++tries > NAME_COLONS)
            continue;
        const struct fc_span rest = fc_ascii_strip(fc_span_str(at + 1));
        if (fc_sheet_price_remainder(rest).len < rest.len)
            break;
    }
    return colon;
}

static struct plan_text split_plan(const struct fc_sheet_item *item)
{
    struct fc_sheet_model *model = &item->reading->model;
    const char *colon = find_colon(item->text);
    struct plan_text plan = {.name = "", .prices = item->text};
    if (colon) {
        plan.name = fc_sheet_copy_text(
            model, fc_ascii_trim(fc_span(item->text, (size_t)(colon - item->text))));
        plan.prices = colon + 1 + strspn(colon + 1, " ");
    }
    /* The plus of "+ VAT" belongs to the charge before it, so try that charge's remainder. */
    const char *plus = strstr(plan.prices, " + ");
    const struct fc_span remainder = fc_sheet_price_remainder(fc_span_str(plan.prices));
    if (remainder.len == 0)
        plus = NULL;
    else if (remainder.len < strlen(plan.prices) && fc_span_has_at(remainder, 0, "+ "))
        plus = (const char *)remainder.data - 1;
    plan.charges[0] = plan.prices;
    if (plus) {
        plan.charges[0] = fc_sheet_copy_text(
            model, fc_ascii_strip(fc_span(plan.prices, (size_t)(plus - plan.prices))));
        plan.charges[1] = plus + strlen(" + ");
    }
    return plan;
}

/* Reads the price and then, if there is one, the fee. They may be written in either order. */
static bool read_charges(const struct fc_sheet_item *item, const struct plan_text *plan,
                         struct charge charges[2])
{
    if (!read_charge(item, plan->charges[0], &charges[0]))
        return false;
    if (!plan->charges[1])
        return true;
    if (!read_charge(item, plan->charges[1], &charges[1]))
        return false;

    if (fc_sheet_is_once(charges[0].parts.unit) && !fc_sheet_is_once(charges[1].parts.unit)) {
        const struct charge fee = charges[0];
        charges[0] = charges[1];
        charges[1] = fee;
    }
    /* The second charge must be due once, or be "on request", which has no datatype. */
    if (fc_sheet_is_once(charges[1].parts.unit) || !charges[1].amount.datatype[0])
        return true;
    fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                    "only a set-up fee can be added to the price in \"%.80s\": write it like %s",
                    item->text, FC_SHEET_PLAN_EXAMPLE);
    return false;
}

/* Makes the plan's node. Returns NULL after reporting that it has no name, which is required
 * because a plan without one would be taken for the main plan. */
static struct fc_sheet_node *new_plan(const struct fc_sheet_item *item,
                                      const struct plan_text *plan)
{
    struct fc_sheet_model *model = &item->reading->model;
    if (!plan->name[0]) {
        fc_sheet_report(item->reading, item->cell, "unclear_value", false,
                        "the plan \"%.80s\" has no name: write it like " FC_SHEET_PLAN_EXAMPLE,
                        item->text);
        return NULL;
    }
    struct fc_sheet_node *node = fc_sheet_node(model, NULL, FC_SERVICE_SCHEMA "Offer");
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "name", plan->name);
    return node;
}

bool fc_sheet_parse_plan(const struct fc_sheet_item *item, struct fc_sheet_statement *value,
                         struct fc_span *remainder)
{
    struct fc_sheet_model *model = &item->reading->model;
    const struct plan_text plan = split_plan(item);
    struct charge charges[2] = {0};
    struct fc_sheet_node *node = new_plan(item, &plan);
    if (!node)
        return false;
    *remainder = remainder_of(plan.charges[0]);
    if (remainder->len == 0 && plan.charges[1])
        *remainder = remainder_of(plan.charges[1]);
    if (remainder->len > 0)
        return true;
    const char *currency = read_charges(item, &plan, charges) ? currency_of(item, charges) : NULL;
    if (!currency)
        return false;

    add_amount(model, node, &charges[0]);
    fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "priceCurrency", currency);
    if (charges[0].parts.unit[0])
        fc_sheet_add_text(model, node, FC_SERVICE_SCHEMA "unitText",
                          read_plan_unit(item, charges[0].parts.unit));
    if (charges[1].amount.text)
        fc_sheet_add_statement(model, node, FC_SERVICE_SCHEMA "priceSpecification",
                               new_fee(model, &charges[1]));
    *value = fc_sheet_link_to(node);
    return true;
}

bool fc_sheet_plan_as_text(const struct fc_sheet_item *item, struct fc_sheet_statement *value)
{
    const struct plan_text plan = split_plan(item);
    struct fc_sheet_node *node = new_plan(item, &plan);
    if (!node)
        return false;
    fc_sheet_add_text(&item->reading->model, node, FC_SERVICE_SCHEMA "price", plan.prices);
    *value = fc_sheet_link_to(node);
    return true;
}
