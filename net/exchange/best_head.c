#include "net/exchange/best_head.h"

#include <inttypes.h>

#include "store/core/ledger/frozen.h"

/* Whether a head with the same or a lower version could replace the stored head, if there is one.
 * That is so if the feed is frozen or was rolled back (fc_frozen_by), unless the revocation names
 * exactly the stored head as the last valid one (fc_frozen_names). */
static bool may_lose_to_older(struct fc_core *core, const struct fc_hash *participant)
{
    struct fc_freeze freeze;
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed_kept(core->config.replica, participant, &feed);
    if (fc_core_store_failed(core, err))
        return false;
    if (err != FC_OK)
        feed = (struct fc_feed){};
    return fc_frozen_by(fc_replica_ledger(core->config.replica), participant, feed.version,
                        &freeze) &&
           !fc_frozen_names(&freeze, &feed.head_hash);
}

/* Whether the certificate may end a period in which the participant's heads were refused. They are
 * refused while it is revoked, and while two of its recoveries conflict. A recovery is a
 * certificate by which the participant replaces its own feed key. */
static bool may_readmit(const struct fc_ledger *ledger, const struct fc_certificate *certificate)
{
    /* `g` numbers the certificates that the governors issue to a participant, from 1. `r` is 0 in
     * those, and above 0 in a recovery. Neither a first certificate nor a recovery can readmit
     * anyone. */
    if (certificate->g == 1 || certificate->r != 0)
        return false;
    /* Look for an earlier revocation or recovery of the same participant. `g` is the serial number
     * of the governors' certificate that each refers to. */
    size_t count = fc_ledger_record_count(ledger);
    for (size_t i = 0; i < count; i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_REVOCATION && held->revocation.g < certificate->g &&
            fc_hash_eq(&held->revocation.participant, &certificate->participant))
            return true;
        if (held->record.type == FC_RECORD_CERTIFICATE && held->certificate.r != 0 &&
            held->certificate.g < certificate->g &&
            fc_hash_eq(&held->certificate.participant, &certificate->participant))
            return true;
    }
    return false;
}

void fc_best_head_on_governance_record(struct fc_core *core, const struct fc_arrival *arrival)
{
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const struct fc_held *held = fc_ledger_find(ledger, &arrival->hash);
    if (!held)
        return;
    bool changed;
    if (arrival->type == FC_RECORD_REVOCATION)
        changed = may_lose_to_older(core, &held->revocation.participant);
    else
        changed = may_lose_to_older(core, &held->certificate.participant) ||
                  may_readmit(ledger, &held->certificate);
    if (!changed)
        return;

    /* Clear the history of this node's past states. It serves to skip the comparison with a peer
     * that is in one of them, but such a peer may now hold the better head. */
    fc_history_finish(&core->history);
    core->freezes++; /* makes the comparisons in progress run again */
    for (uint32_t i = 0; i < core->session_count; i++) {
        core->sessions[i]->sync.audit = true; /* requests a full comparison */
        fc_session_wake(core->sessions[i]);
    }
}

bool fc_best_head_may_replace_newer(const struct fc_core *core, const struct fc_arrival *arrival)
{
    struct fc_participant member;
    if (arrival->type != FC_RECORD_HEAD ||
        fc_ledger_participant(fc_replica_ledger(core->config.replica), &arrival->subject,
                              &member) != FC_OK)
        return false;
    /* The member is revoked, or the head was signed before its latest key replacement. */
    return member.revocation ||
           fc_version_incarnation(arrival->version) < member.certificate->certificate.incarnation;
}

bool fc_best_head_may_be_better(struct fc_core *core, const struct fc_participant *participant,
                                fc_version version)
{
    const struct fc_certificate *certificate = &participant->certificate->certificate;
    const struct fc_held *revocation = participant->revocation;
    struct fc_freeze freeze;
    struct fc_feed feed;

    /* A removed feed takes no heads, and one under its first certificate was never rolled back. */
    if (revocation && revocation->revocation.mode == FC_REVOKE_REMOVE)
        return false;
    if (!revocation && certificate->g == 1 && certificate->incarnation == 1)
        return false;

    enum fc_err err = fc_replica_feed(core->config.replica, &participant->id, &feed);
    if (fc_core_store_failed(core, err))
        return false;
    if (err != FC_OK || feed.version == 0)
        return true;
    /* If the feed is neither frozen nor rolled back, the higher version wins as usual. */
    if (!fc_frozen_by(fc_replica_ledger(core->config.replica), &participant->id, feed.version,
                      &freeze))
        return version > feed.version;
    /* The head that the revocation names by its hash ranks best. A peer's announcement gives only a
     * version, so assume that a head at the last valid version is that head. */
    bool named = version == freeze.last_valid && !fc_hash_is_zero(&freeze.last_head);
    return fc_frozen_prefers(
        &freeze, (struct fc_frozen_head){version, named},
        (struct fc_frozen_head){feed.version, fc_frozen_names(&freeze, &feed.head_hash)});
}

/* Returns the last version up to `before` that is still part of the feed at `after`. A new
 * incarnation keeps the sequence numbers up to its certificate's `floor`. For example, moving from
 * 1.9 to 2.8 with a floor of 7 keeps 1.7. */
static fc_version last_surviving_version(const struct fc_ledger *ledger,
                                         const struct fc_hash *participant, fc_version before,
                                         fc_version after)
{
    const uint16_t from = fc_version_incarnation(before), to = fc_version_incarnation(after);
    fc_version kept = after < before ? after : before;
    for (size_t i = 0; from < to && i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        const struct fc_certificate *next = &held->certificate;
        if (held->record.type == FC_RECORD_CERTIFICATE &&
            fc_hash_eq(&next->participant, participant) && next->incarnation > from &&
            next->incarnation <= to && next->floor < fc_version_seq(kept) &&
            fc_ledger_in_force(ledger, &held->record.hash))
            kept = fc_version_make(from, next->floor);
    }
    return kept;
}

void fc_best_head_moved(struct fc_core *core, const struct fc_hash *participant, fc_version before,
                        fc_version after)
{
    if (before == 0) /* a new feed has nothing to lose */
        return;
    const struct fc_ledger *ledger = fc_replica_ledger(core->config.replica);
    const fc_version kept = last_surviving_version(ledger, participant, before, after);
    struct fc_participant member;
    if (kept == before || fc_ledger_participant(ledger, participant, &member) != FC_OK)
        return;
    const struct fc_span name = member.certificate->certificate.name;
    core->rollbacks++;
    fc_effects_log(core->effects, FC_LOG_WARNING,
                   "feed %s (%.*s) rolled back from version %u.%" PRIu64 " to %u.%" PRIu64
                   " by %s: the changes in between are lost",
                   fc_short_hash(participant).text, (int)name.len, (const char *)name.data,
                   fc_version_incarnation(before), fc_version_seq(before),
                   fc_version_incarnation(kept), fc_version_seq(kept),
                   member.revocation ? "a freeze" : "a key replacement");
}
