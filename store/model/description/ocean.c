#include "store/model/description/ocean.h"

#include <strings.h>

static const struct fc_stmt_node *node_of(const struct fc_stmt_value *value)
{
    return value ? value->node : nullptr;
}

static const char *text_named(const struct fc_stmt_node *node, const char *name)
{
    const struct fc_stmt_value *value = fc_stmt_values_named(node, name);
    return value ? value->text : nullptr;
}

/* Returns the values of a member that the indexer has added, in either of its two places. */
static const struct fc_stmt_value *indexed_values(const struct fc_stmt_node *asset,
                                                  const char *name)
{
    const struct fc_stmt_node *indexed = node_of(fc_stmt_values_named(asset, "indexedMetadata"));
    const struct fc_stmt_value *values = fc_stmt_values_named(indexed, name);
    return values ? values : fc_stmt_values_named(asset, name);
}

static bool has_state(const struct fc_stmt_node *asset, const char *member, const char *state)
{
    return fc_desc_compare(text_named(node_of(indexed_values(asset, member)), "state"), state) == 0;
}

/* An asset's status is the numeric "state" of its NFT. States 4 (paused) and 5 (unlisted) still
 * count as current. The "purgatory" is Ocean's block list. */
const struct fc_code *fc_ocean_lifecycle(const struct fc_stmt_node *asset)
{
    static const char *const states[][2] = {
        {"1", "retired"}, {"2", "deprecated"}, {"3", "withdrawn"}};
    if (has_state(asset, "purgatory", "true"))
        return fc_code_find(FC_CODES_LIFECYCLE, fc_span_str("withdrawn"));
    for (size_t i = 0; i < sizeof states / sizeof states[0]; i++)
        if (has_state(asset, "nft", states[i][0]))
            return fc_code_find(FC_CODES_LIFECYCLE, fc_span_str(states[i][1]));
    return nullptr;
}

/* A price names its token only by address. A marketplace may add the symbol of one token. */
struct base_token {
    const char *address, *symbol; /* either may be NULL */
};

static struct base_token base_token_of(const struct fc_stmt_node *asset)
{
    const struct fc_stmt_node *details = node_of(fc_stmt_values_named(asset, "accessDetails"));
    const struct fc_stmt_node *token = node_of(fc_stmt_values_named(details, "baseToken"));
    return (struct base_token){text_named(token, "address"), text_named(token, "symbol")};
}

/* Returns the base token's symbol if it is known and the price names no other token. Otherwise
 * returns the generic "tokens". */
static const char *currency_of(const struct fc_stmt_node *price, struct base_token base)
{
    const char *address = text_named(price, "token");
    const bool is_other_token =
        address && (!base.address || strcasecmp(address, base.address) != 0);
    return base.symbol && !is_other_token ? base.symbol : "tokens";
}

/* Charges the budget for a lookup in the node, and returns whether any is left. Looking up a name
 * reads all of a node's properties, and many values may share one node. */
static bool spend_budget_on(struct fc_describer *describer, const struct fc_stmt_node *node)
{
    describer->budget -= 1 + (node ? (int64_t)describer->nodes[node->number].objects.count : 0);
    return describer->budget > 0;
}

/* The indexer writes one item for each service: "stats": [{"prices": [{"price": ..., "token":
 * ...}]}]. */
struct fc_desc_list fc_ocean_service_prices(struct fc_describer *describer)
{
    const struct base_token base = base_token_of(describer->subject->source);
    struct fc_desc_list charges = {};
    for (const struct fc_stmt_value *service = indexed_values(describer->subject->source, "stats");
         service && spend_budget_on(describer, service->node); service = service->next) {
        for (const struct fc_stmt_value *price = fc_stmt_values_named(service->node, "prices");
             price && spend_budget_on(describer, price->node); price = price->next) {
            const struct fc_charge charge = {.amount = text_named(price->node, "price"),
                                             .currency = currency_of(price->node, base)};
            if (charge.amount && charge.amount[0]) {
                describer->budget -= (int64_t)(strlen(charge.amount) + strlen(charge.currency));
                fc_desc_append(describer, &charges, &charge, sizeof charge);
            }
        }
    }
    return charges;
}
