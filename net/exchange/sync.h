/* Anti-entropy: requests missing records from peers, by comparison or page by page from the sync
 * cursor (this node's position in the peer's arrival log). */
#ifndef FC_NET_SYNC_H
#define FC_NET_SYNC_H

#include "net/session/session.h"

enum {
    FC_SYNCS_MAX = 4,                       /* peers asked at once */
    FC_SYNC_SLOT_US = 2 * FC_SECOND_US,     /* a bootstrap peer waits no longer for its turn */
    FC_AUDIT_US = 120 * FC_SECOND_US,       /* between comparisons with successive neighbours */
    FC_AUDIT_TRUST_US = 600 * FC_SECOND_US, /* after one, our own history is assumed complete */
};

/* Sets up a new session's cursor from the peer's HELLO. */
void fc_sync_open(struct fc_core *core, struct fc_session *session);

/* Sends the requests and audits that are due, and closes sessions that have not answered. */
void fc_sync_run(struct fc_core *core);

/* Handles a PAGE of the peer's arrival log. */
void fc_sync_page(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_page *page);

#endif
