/* Reads a quantity as it is written, for both the unit and the conditions of a charge. */
#ifndef FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_QUANTITY_H
#define FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_QUANTITY_H

#include "store/model/description/describer.h"

/* A literal, or a node such as {"minValue": 12, "unitCode": "MON"}. Any text may be NULL. */
struct fc_desc_quantity {
    struct fc_desc_object *object; /* NULL if the property is absent; never if it is unclear */
    const char *value, *min, *max, *unit;
    bool is_unclear; /* it has other members or none of these, or there are several */
};

struct fc_desc_quantity fc_desc_read_quantity(struct fc_describer *describer,
                                              struct fc_desc_objects objects);

#endif
