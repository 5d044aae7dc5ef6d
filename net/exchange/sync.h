/* Anti-entropy: fetches the records that broadcasts have failed to deliver. Each node numbers the
 * records that it accepts in its arrival log, and the sync cursor is this node's position in a
 * peer's log. A sync either reads that log page by page from the cursor, or compares the two nodes'
 * sets of records (compare.h). An audit is such a comparison, made when nothing is known to be
 * missing. */
#ifndef FC_NET_SYNC_H
#define FC_NET_SYNC_H

#include "net/session/session.h"

enum {
    FC_SYNCS_MAX = 4,                   /* peers asked at once */
    FC_SYNC_SLOT_US = 2 * FC_SECOND_US, /* a bootstrap peer waits no longer for its turn */
    FC_SYNC_GAP_ROWS = 1024, /* a longer gap is always worth a comparison, if it may be held */
    FC_AUDIT_US = 120 * FC_SECOND_US, /* the interval between audits; the peers take turns */
    /* For this long after a comparison, this node assumes that it has lost no data. It then skips
     * the audit of a peer whose digests match one of its own past states. */
    FC_AUDIT_TRUST_US = 600 * FC_SECOND_US,
};

/* Sets up a new session's cursor from the peer's HELLO. */
void fc_sync_open(struct fc_core *core, struct fc_session *session);

/* Sends the requests and audits that are due, and closes sessions that have not answered. */
void fc_sync_run(struct fc_core *core);

/* Handles a PAGE of the peer's arrival log. */
void fc_sync_page(struct fc_core *core, struct fc_session *session,
                  const struct fc_wire_page *page);

#endif
