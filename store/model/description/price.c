/* The price: of the subject, of one of its offers, or of a duty to pay in its policy. */
#include <strings.h>

#include "store/model/description/describer.h"
#include "store/model/document/text.h"

static void fill(const char **member, const char *text)
{
    *member = *member ? *member : text;
}

/* An amount, its currency and its unit come from one offer, never from two. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static bool read_price(struct fc_describer *d, const struct fc_desc_node *node, unsigned levels,
                       struct fc_desc_price *out)
{
    struct fc_desc_objects amounts = fc_desc_all(d, node, FC_PROP_PRICE);
    const enum fc_property *via = FC_PROPS(FC_PROP_PRICE, FC_PROP_OFFER, FC_PROP_PRICING);
    struct fc_desc_price price = {0};
    for (uint32_t i = 0; !price.amount && i < amounts.count; i++) {
        const struct fc_desc_node *money = amounts.items[i].node; /* {"value": 5, "unit": "EUR"} */
        price.amount =
            money ? fc_desc_first(d, money, FC_PROP_VALUE) : fc_desc_text(d, &amounts.items[i]);
        price.currency = fc_desc_first(
            d, money, fc_desc_has(money, FC_PROP_CURRENCY) ? FC_PROP_CURRENCY : FC_PROP_UNIT);
    }
    bool complete = price.amount && fc_desc_has(node, FC_PROP_PRICE_UNIT);
    for (; levels > 0 && !complete && *via; via++) {
        struct fc_desc_objects offers = fc_desc_all(d, node, *via);
        for (uint32_t i = 0; !complete && i < offers.count; i++) {
            struct fc_desc_price inner = {0};
            const struct fc_desc_node *offer = fc_desc_node_of(d, &offers.items[i]);
            if (offer && read_price(d, offer, levels - 1, &inner) &&
                (!price.amount || !inner.amount || strcmp(price.amount, inner.amount) == 0)) {
                price = inner.amount && !price.amount
                            ? (struct fc_desc_price){.amount = inner.amount}
                            : price;
                fill(&price.currency, inner.currency);
                fill(&price.unit, inner.unit);
                complete = inner.amount != NULL;
            }
        }
    }
    const char *currency = fc_desc_first(d, node, FC_PROP_CURRENCY);
    const char *unit = fc_desc_first(d, node, FC_PROP_PRICE_UNIT);
    fill(&price.currency, currency);
    fill(&price.unit, unit);
    *out = price;
    return price.amount || price.currency || price.unit;
}

/* "payAmount" of a duty to pay (ODRL 2.2, section 3.3), with its unit. */
static bool find_payment(struct fc_describer *d, struct fc_desc_node *node, void *ctx)
{
    struct fc_desc_price *price = ctx;
    const char *left = fc_desc_first(d, node, FC_PROP_LEFT_OPERAND);
    if (!left || strcmp(fc_iri_local(left), "payAmount") != 0)
        return false;
    price->amount = fc_desc_first(d, node, FC_PROP_RIGHT_OPERAND);
    fill(&price->currency, fc_desc_first(d, node, FC_PROP_UNIT));
    return price->amount != NULL;
}

static bool find_free(struct fc_describer *d, struct fc_desc_node *node, void *ctx)
{
    enum fc_desc_flag *flag = ctx;
    const char *type = fc_desc_first(d, node, FC_PROP_PRICE_TYPE);
    const char *amount = d->about->price.amount;
    bool costs = amount && strpbrk(amount, "123456789");
    bool is_free = type && strcasecmp(type, "free") == 0;
    if (is_free && costs && node == d->main) { /* Simpl's form requires an amount in any case */
        fc_desc_add_string(
            d, &d->warnings,
            fc_desc_printf(d, "the price type is \"free\", so the price %s is ignored", amount));
        d->about->price = (struct fc_desc_price){.details = d->about->price.details};
        costs = false;
    }
    *flag = is_free && !costs ? FC_DESC_YES : fc_desc_flag(fc_desc_first(d, node, FC_PROP_FREE));
    return *flag != FC_DESC_UNKNOWN;
}

static const char *details_of(struct fc_describer *d)
{
    struct fc_desc_objects objects = fc_desc_all(d, d->main, FC_PROP_PRICING);
    struct fc_desc_list addresses = {0};
    fc_desc_add_addresses(d, &addresses, d->main, FC_PROPS(FC_PROP_PRICING), false);
    if (addresses.count > 0 && objects.count > 0) {
        const char *address = *(const char **)addresses.items;
        if (fc_iri_ok(address) || !fc_desc_has(objects.items[0].node, FC_PROP_URL))
            return address;
    }
    return objects.count > 0 ? fc_desc_first(d, objects.items[0].node, FC_PROP_DESCRIPTION) : NULL;
}

void fc_describe_price(struct fc_describer *d)
{
    struct fc_desc_price *price = &d->about->price;
    read_price(d, d->main, 3, price);
    if (!price->amount) {
        const enum fc_property *via =
            FC_PROPS(FC_PROP_POLICY, FC_PROP_PERMISSION, FC_PROP_OBLIGATION, FC_PROP_CONSTRAINT,
                     FC_PROP_ACTION);
        fc_desc_search(d, d->main, &(struct fc_desc_search){via, find_payment, price, 6, false});
    }
    if (price->currency && fc_iri_ok(price->currency))
        price->currency = fc_iri_local(price->currency);
    if (price->currency &&
        (strcasecmp(price->currency, "Euro") == 0 || strcmp(price->currency, "\u20ac") == 0)) {
        price->currency = "EUR";
    }
    price->details = details_of(d);
    fc_desc_search(
        d, d->main,
        &(struct fc_desc_search){FC_PROPS(FC_PROP_OFFER), find_free, &d->about->free, 2, false});
}
