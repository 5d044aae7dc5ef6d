/* Records on their way from governor to governor: copies put together, and those that came over
 * HTTP, which wait beside the applications (node/state/home/applications.h). */
#ifndef FC_NODE_STATE_HOME_COSIGNED_H
#define FC_NODE_STATE_HOME_COSIGNED_H

#include "node/state/home/home.h"
#include "store/ledger/ledger.h"

/* Appends one record with the signatures of two copies. FC_E_ARG: they are not the same;
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_cosigned_merge(const struct fc_record *one,
                                          const struct fc_record *other, struct fc_buf *out);
/* Whether nobody has to sign it any more: it is held, or another certificate took its place. */
bool fc_cosigned_over(const struct fc_ledger *ledger, const struct fc_record *record);
/* Checks one that was handed in, which a governor in office must have signed, and appends it with
 * the signatures of the copy that waits. FC_E_KNOWN: there is nothing new in it; FC_E_ARG: it is
 * not for governors, or nobody has to sign it any more; FC_E_STALE: it is of another charter than
 * the one in force; FC_E_FORMAT, FC_E_FEDERATION, FC_E_SIGNATURE, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_cosigned_check(const struct fc_home *home,
                                          const struct fc_ledger *ledger,
                                          const struct fc_record *record, struct fc_buf *out);

#endif
