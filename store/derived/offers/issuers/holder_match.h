/* Finds the member that a register's row is about, if the row gives a company number or a website
 * instead of a member's id (protocol.md, "Registers"). */
#ifndef FC_STORE_DERIVED_OFFERS_ISSUERS_HOLDER_MATCH_H
#define FC_STORE_DERIVED_OFFERS_ISSUERS_HOLDER_MATCH_H

#include "store/derived/offers/issuers/identities.h"
#include "store/derived/offers/issuers/register_row.h"

/* Set the first two members, and zero the rest. Neither may change while it is in use. */
struct fc_holder_matcher {
    const struct fc_ledger *ledger;
    const struct fc_identities *identities;
    /* Private: the members by the first word of their name, once a row needs them. */
    struct fc_buf members;
    bool has_members;
};

void fc_holder_matcher_finish(struct fc_holder_matcher *matcher);

/* Sets `*out` to the row's holder, or to zero if no member or more than one matches. Fails only
 * with FC_E_NOMEM. */
enum fc_err fc_holder_match(struct fc_holder_matcher *matcher, const struct fc_register_row *row,
                            struct fc_hash *out);

#endif
