/* Reads the conditions of a charge. They are stated on its own node or on those above it, and all
 * of them hold. On the offer itself, dates and places describe the offer and not its price. */
#ifndef FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_CONDITIONS_H
#define FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_CONDITIONS_H

#include "store/model/description/describer.h"

/* Adds the node's conditions to those that the charge has inherited. Its unit must be set, and
 * `is_duration_in_unit` is what fc_desc_read_charge_unit returned for the same node. */
void fc_desc_read_conditions(struct fc_describer *describer, const struct fc_desc_node *node,
                             struct fc_charge *charge, bool is_duration_in_unit);

#endif
