/* Renewals that wait for governors: `review` offers one for each member whose certificate ends
 * soon, whether or not the member has applied. */
#ifndef FC_NODE_STATE_PENDING_RENEWALS_H
#define FC_NODE_STATE_PENDING_RENEWALS_H

#include "node/state/config/config.h"
#include "store/core/ledger/ledger.h"

/* Whether the member is not revoked, and its certificate expires soon or has expired. */
bool fc_renewal_is_due(const struct fc_participant *member, uint64_t now_ms);

/* Returns the time from which the certificate's renewal is due. */
uint64_t fc_renewal_due_ms(const struct fc_certificate *certificate);

/* Whether a current governor's key is in the home, or was exported from it or used with it. */
bool fc_renewals_have_governor(const struct fc_home *home, const struct fc_ledger *ledger);

/* Whether the settings suggest a governor's node: it forwards pending decisions to other nodes, or
 * lets users review them on its page. */
bool fc_renewals_are_configured(const struct fc_config *config);

#endif
