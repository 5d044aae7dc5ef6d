/* Marks a charge of which a part was not understood, so that a misread price cannot make an offer
 * look cheaper. `cause` is that part of the document, which is then reported as unread. */
#ifndef FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_FLAWS_H
#define FC_STORE_MODEL_DESCRIPTION_PRICES_CHARGE_FLAWS_H

#include "store/model/description/describer.h"

/* For a type, unit, date or quantity. Without it the amount means nothing, so the charge's plan
 * matches no price range and has no monthly cost. */
static inline void fc_desc_void_charge(struct fc_charge *charge, struct fc_desc_object *cause)
{
    charge->conditions.is_void = true;
    cause->unread = FC_UNREAD_PRICE;
}

/* For any other condition, such as "only for students". The amount still counts as a listed price,
 * but the charge's plan has no monthly cost. */
static inline void fc_desc_doubt_charge(struct fc_charge *charge, struct fc_desc_object *cause)
{
    charge->conditions.is_doubtful = true;
    cause->unread = FC_UNREAD_PRICE;
}

#endif
