/* Partly signed records that circulate among governors: merging copies, and checking those received
 * over HTTP, which are stored with the applications (node/state/home/applications.h). */
#ifndef FC_NODE_STATE_HOME_COSIGNED_H
#define FC_NODE_STATE_HOME_COSIGNED_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

/* Appends one record with the signatures of both copies. Errors: FC_E_ARG if they are different
 * records; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_cosigned_merge(const struct fc_record *one,
                                          const struct fc_record *other, struct fc_buf *out);

/* Whether the record needs no more signatures: the ledger has it, or another decision superseded
 * it. */
bool fc_cosigned_is_settled(const struct fc_ledger *ledger, const struct fc_record *record);

/* Whether the record names the charter in force. Others are obsolete, and anyone could replay
 * them. */
bool fc_cosigned_is_current(const struct fc_ledger *ledger, const struct fc_record *record);

/* Checks a submitted record, which a current governor must have signed, and appends it merged with
 * the pending copy's signatures. Errors: FC_E_KNOWN if it adds nothing; FC_E_ARG if it is not for
 * governors or needs no more signatures; FC_E_STALE if it is not under the current charter;
 * FC_E_FORMAT, FC_E_FEDERATION, FC_E_SIGNATURE, FC_E_IO, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_cosigned_check(const struct fc_home *home,
                                          const struct fc_ledger *ledger,
                                          const struct fc_record *record, struct fc_buf *out);

#endif
