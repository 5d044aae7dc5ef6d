/* Failure detector for hubs. A dial-only node depends on its few outbound links, and a hub that
 * loses power or freezes sends no TCP reset. So the node pings a link that has been quiet for a few
 * seconds, and closes it if nothing at all arrives. See docs/reference/protocol.md, "Pings". */
#ifndef FC_NET_CORE_HUB_FAILURE_DETECTOR_H
#define FC_NET_CORE_HUB_FAILURE_DETECTOR_H

#include "net/session/session.h"

enum {
    FC_PROBE_QUIET_US = 3 * FC_SECOND_US, /* silence before the ping is sent */
    FC_PROBE_WAIT_US = FC_SECOND_US,      /* one wait for the answer, plus a round trip */
    FC_PROBE_WAITS = 3,                   /* waits before the link is closed */
    /* Each recent timeout with a hub doubles the length of the waits, up to this many times. A link
     * that is slower still is left to the regular pings (ping.h). */
    FC_PROBE_DOUBLINGS = 4,
    FC_PROBE_MEMORY_US = 600 * FC_SECOND_US, /* how long a timeout lengthens later waits */
};

/* Whether the ledger lists the node without an endpoint. */
bool fc_probe_dials_only(const struct fc_core *core, const struct fc_key *key);

/* Restarts the timer. Call it when anything arrives on the link. */
void fc_probe_heard(struct fc_core *core, struct fc_session *session);

/* Sends the ping or closes the link, if that is due. */
void fc_probe_run(struct fc_core *core, struct fc_session *session);

#endif
