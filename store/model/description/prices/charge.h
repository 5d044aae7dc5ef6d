/* Reads what one node of a document says about a charge (store/model/price/charge.h). What is not
 * understood is marked as unread, and makes the charge void or doubtful. */
#ifndef FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_H
#define FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_H

#include "store/model/description/describer.h"

/* Reads the node's own price, whose amount may be missing, and its conditions. `parent` is the
 * price of the node above, from which it inherits. */
struct fc_charge fc_desc_read_charge(struct fc_describer *describer,
                                     const struct fc_desc_node *node,
                                     const struct fc_charge *parent);

/* Gives a charge the currency, unit and type of another, where it has none. */
void fc_desc_charge_inherit(struct fc_charge *charge, const struct fc_charge *from);

static inline void fc_desc_void_charge(struct fc_charge *charge, struct fc_desc_object *cause)
{
    charge->conditions.is_void = true;
    cause->unread = FC_UNREAD_PRICE;
}

/* -- charge_unit.c ----------------------------------------------------------------------------- */

/* A literal, or a node such as {"minValue": 12, "unitCode": "MON"}. Any text may be NULL. */
struct fc_desc_quantity {
    struct fc_desc_object *object; /* NULL if the property is absent */
    const char *value, *min, *max, *unit;
    bool is_unclear; /* it has other members or none of these, or there are several */
};

struct fc_desc_quantity fc_desc_read_quantity(struct fc_describer *describer,
                                              struct fc_desc_objects objects);

/* Sets the written unit, such as "100 GB/month", if the node states any part of it. Returns whether
 * the node's billing duration is part of that, and not the length of the contract. */
bool fc_desc_read_charge_unit(struct fc_describer *describer, const struct fc_desc_node *node,
                              struct fc_charge *charge);

/* -- charge_conditions.c ----------------------------------------------------------------------- */

/* Adds the node's conditions to those that the charge has inherited. Its unit must be set. */
void fc_desc_read_conditions(struct fc_describer *describer, const struct fc_desc_node *node,
                             struct fc_charge *charge, bool has_used_duration);

#endif
