/* Vocabularies spread a price's unit over four properties: a unit, a reference quantity, a billing
 * period, and a number of such periods. Each of the first two may hold what is counted, a period,
 * or both. They are joined into one text, such as "100 GB/month". */
#ifndef FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_UNIT_H
#define FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_UNIT_H

#include "store/model/description/describer.h"

/* Sets the written unit if the node states any part of it. Returns whether the node's billing
 * duration is part of that unit, and so is not the length of the contract. */
bool fc_desc_read_charge_unit(struct fc_describer *describer, const struct fc_desc_node *node,
                              struct fc_charge *charge);

#endif
