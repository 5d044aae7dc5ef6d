#include "node/state/home/heartbeat_due.h"

/* Returns whether peers may lack part of the feed until it gets a new head. `certificate` is the
 * owner's current certificate. There are two cases:
 *
 * 1. Nothing has been signed since the feed key was replaced. Peers then lack the whole feed.
 *
 * 2. The last head names a certificate (`feed->certificate`) that is no longer in force, although
 * the current one is. This happens when a change of charter drops a renewal. The feed
 * has no proofs until then. */
static bool needs_new_head(const struct fc_ledger *ledger, const struct fc_held *certificate,
                           const struct fc_feed *feed)
{
    return fc_version_incarnation(feed->version) < certificate->certificate.incarnation ||
           (fc_ledger_in_force(ledger, &certificate->record.hash) &&
            !fc_ledger_in_force(ledger, &feed->certificate));
}

bool fc_heartbeat_is_due(struct fc_replica *replica, const struct fc_participant *owner,
                         uint64_t now_ms)
{
    uint64_t heartbeat_ms = owner->certificate->certificate.heartbeat_ms;
    struct fc_feed feed;
    if (owner->contested || heartbeat_ms == 0)
        return false;
    enum fc_err err = fc_replica_feed_kept(replica, &owner->id, &feed);
    if (err != FC_OK)
        return err == FC_E_MISSING; /* a feed without any head gets its first */
    return needs_new_head(fc_replica_ledger(replica), owner->certificate, &feed) ||
           now_ms >= feed.time_ms + heartbeat_ms;
}
