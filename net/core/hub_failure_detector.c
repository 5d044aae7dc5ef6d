#include "net/core/hub_failure_detector.h"

#include "net/core/ping.h"
#include "net/session/line.h"
#include "net/session/peer.h"

bool fc_probe_dials_only(const struct fc_core *core, const struct fc_key *key)
{
    /* Several participants may claim one node key. For this node, prefer its own operator's
     * claim. */
    const bool is_self = fc_key_eq(key, &core->config.node_key);
    const struct fc_hash operator_id = is_self ? core->config.participant : (struct fc_hash){{0}};
    struct fc_node node;
    return fc_ledger_own_node(fc_replica_ledger(core->config.replica), key, &operator_id, &node) ==
               FC_OK &&
           node.endpoint_count == 0;
}

void fc_probe_heard(struct fc_core *core, struct fc_session *session)
{
    bool watched = core->dials_only && !session->inbound;
    session->probe_at_us = watched ? core->now_us + FC_PROBE_QUIET_US : FC_NEVER;
    session->probe_waits = 0;
}

/* Returns how often the peer has timed out, or 0 if the last time was long ago. A slow line or an
 * overloaded hub looks like a dead one. Each recent timeout therefore doubles the waits, so that
 * such a link is not closed again and again. */
static uint32_t recent_timeouts(const struct fc_core *core, const struct fc_peer *peer)
{
    return core->now_us - peer->timed_out_us < FC_PROBE_MEMORY_US ? peer->timeouts : 0;
}

/* The timeout is a number of short waits rather than one deadline. If this node itself was paused,
 * that uses up only one wait, so it reads what has arrived before it gives up. */
void fc_probe_run(struct fc_core *core, struct fc_session *session)
{
    if (session->state != FC_SESSION_OPEN ||
        !fc_line_times_out(core, session->heard_us, &session->probe_at_us))
        return;
    uint32_t timeouts = recent_timeouts(core, session->peer);
    if (session->probe_waits == FC_PROBE_WAITS) {
        session->peer->timeouts = timeouts < FC_PROBE_DOUBLINGS ? timeouts + 1 : timeouts;
        session->peer->timed_out_us = core->now_us;
        fc_session_close(core, session, FC_GOODBYE_SILENT, "no answer to a ping");
        return;
    }
    /* No ping can be sent while the link's send queue is full (`blocked`). In that case, use the
     * longest waits, which leave time for the hub's own regular ping to arrive. */
    uint32_t doublings = session->blocked ? FC_PROBE_DOUBLINGS : timeouts;
    session->probe_at_us =
        core->now_us + ((uint64_t)FC_PROBE_WAIT_US << doublings) + session->round_trip_us;
    if (session->probe_waits++ == 0 && !session->blocked)
        fc_ping_probe(core, session);
}
