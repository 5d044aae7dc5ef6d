/* Partly signed records. A decision of the governors, such as a certificate, revocation or
 * takedown, circulates among them until it has enough signatures. This module merges the signatures
 * of two copies, and checks copies that arrive over HTTP. The "pending copy" is the one that this
 * node already keeps in HOME/applications (node/state/home/applications.h). */
#ifndef FC_NODE_STATE_HOME_COSIGNED_H
#define FC_NODE_STATE_HOME_COSIGNED_H

#include "node/state/home/home.h"
#include "store/core/ledger/ledger.h"

/* Appends one record with the signatures of both copies. Errors: FC_E_ARG if they are different
 * records; FC_E_NOMEM. */
enum fc_err fc_cosigned_merge(const struct fc_record *one, const struct fc_record *other,
                              struct fc_buf *out);

/* Whether the record needs no more signatures: the ledger has it, or another decision superseded
 * it. */
bool fc_cosigned_is_settled(const struct fc_ledger *ledger, const struct fc_record *record);

/* Whether the record names the charter in force. Others are obsolete, and anyone could replay
 * them. */
bool fc_cosigned_is_current(const struct fc_ledger *ledger, const struct fc_record *record);

/* Checks a submitted record, which at least one current governor must have signed. Appends the
 * record to `out`, with its valid signatures and those of the pending copy. Stores nothing.
 *
 * Returns FC_E_KNOWN if the record adds no signature, and FC_E_STALE if it does not name the
 * current charter. Returns FC_E_ARG if it is not a decision of the governors, or needs no more
 * signatures. Also fails with FC_E_FORMAT, FC_E_FEDERATION, FC_E_SIGNATURE, FC_E_IO or
 * FC_E_NOMEM. */
enum fc_err fc_cosigned_check(const struct fc_home *home, const struct fc_ledger *ledger,
                              const struct fc_record *record, struct fc_buf *out);

#endif
