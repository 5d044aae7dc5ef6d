/* Failure detector for hubs. A dial-only node depends on its few outbound links, and a hub that
 * loses power or freezes sends no TCP reset. So the node pings a link that has been quiet for a few
 * seconds, and closes it if nothing at all arrives. See docs/reference/protocol.md, "Pings". */
#ifndef FC_NET_CORE_HUB_FAILURE_DETECTOR_H
#define FC_NET_CORE_HUB_FAILURE_DETECTOR_H

#include "net/session/session.h"

enum {
    FC_PROBE_QUIET_US = 3 * FC_SECOND_US, /* without a message, before the ping */
    FC_PROBE_WAIT_US = FC_SECOND_US,      /* for the answer, plus a round trip, */
    FC_PROBE_WAITS = 3,                   /* this many times */
    FC_PROBE_DOUBLINGS = 4,               /* of the waits; beyond that, regular pings decide */
    FC_PROBE_MEMORY_US = 600 * FC_SECOND_US,
};

/* Whether the ledger lists the node without an endpoint. */
bool fc_probe_dials_only(const struct fc_core *core, const struct fc_key *key);
/* A message has arrived on the link. */
void fc_probe_heard(struct fc_core *core, struct fc_session *session);
void fc_probe_run(struct fc_core *core, struct fc_session *session);

#endif
