/* Reads what one node of a document says about a charge (store/model/price/charge.h). What is not
 * understood is marked as unread, and makes the charge void or doubtful (charge_flaws.h). */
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

#endif
