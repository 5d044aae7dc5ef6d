/* Retries the received records that could not be accepted yet (net/session/pending.h). */
#ifndef FC_NET_EXCHANGE_RETRY_PENDING_H
#define FC_NET_EXCHANGE_RETRY_PENDING_H

#include "net/session/session.h"

/* Retries the pending record at this position; it is put back if it must still wait. Returns false
 * if the session was closed. */
bool fc_retry_pending_record(struct fc_core *core, struct fc_session *session, uint32_t at);

/* Retries every pending record that depends on a record that was missing. Repeats that for as long
 * as it resolves any. */
void fc_retry_unknown(struct fc_core *core);

/* Retries future-dated heads whose time has come, and requests announced records that are
 * overdue. */
void fc_retry_due(struct fc_core *core);

/* Drops the session's orphans after FC_ORPHAN_US. An orphan is a record that still depends on a
 * missing one when everything that the peer has was fetched. This needs no timer, because pings
 * wake every session. */
void fc_retry_drop_orphans(struct fc_core *core, struct fc_session *session);

#endif
