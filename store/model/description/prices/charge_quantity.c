#include "store/model/description/prices/charge_quantity.h"

static void read_members(struct fc_describer *describer, const struct fc_desc_node *node,
                         struct fc_desc_quantity *quantity)
{
    for (uint32_t i = 0; i < node->objects.count && fc_desc_spend_budget(describer); i++) {
        struct fc_desc_object *member = &node->objects.items[i];
        const enum fc_property property = member->property;
        const char **text = nullptr;
        if (property == FC_PROP_VALUE)
            text = &quantity->value;
        else if (property == FC_PROP_MINIMUM)
            text = &quantity->min;
        else if (property == FC_PROP_MAXIMUM)
            text = &quantity->max;
        else if (property == FC_PROP_PRICE_UNIT || property == FC_PROP_UNIT)
            text = &quantity->unit;
        else if (property == FC_PROP_OTHER)
            quantity->is_unclear = true;
        if (text && !*text)
            *text = fc_desc_scalar(describer, member);
    }
    if (!quantity->value && !quantity->min && !quantity->max && !quantity->unit) {
        quantity->value = fc_desc_id(node); /* of a unit that the document also describes */
        quantity->is_unclear = !quantity->value;
    }
}

struct fc_desc_quantity fc_desc_read_quantity(struct fc_describer *describer,
                                              struct fc_desc_objects objects)
{
    if (objects.count == 0)
        return (struct fc_desc_quantity){};
    struct fc_desc_quantity quantity = {.object = &objects.items[0]};
    const struct fc_desc_node *node = fc_desc_node_of(describer, quantity.object);
    if (node) {
        read_members(describer, node, &quantity);
    } else {
        quantity.value = fc_desc_scalar(describer, quantity.object);
        if (!quantity.value)
            quantity.object = nullptr;
    }
    /* Of two values of one property, either could be meant. */
    if (objects.count > 1 && objects.items[1].name == objects.items[0].name) {
        quantity.is_unclear = true;
        quantity.object = &objects.items[0];
    }
    return quantity;
}
