#include "sim/run/governance_invariants.h"

#include "sim/world/abuse.h"
#include "store/core/ledger/decisions/numbers.h"
#include "store/core/ledger/imposed.h"

/* Checks one certificate of the ledger. Returns the violation, or NULL. */
static const char *check_certificate(const struct fc_world *world, const struct fc_ledger *ledger,
                                     const struct fc_held *held)
{
    bool disputed;
    /* Retired governors must not be able to exhaust `g`, the number that orders a participant's
     * certificates. This is only checked if the node has a charter, and no rival disputes it. */
    if (fc_ledger_charter(ledger, &disputed) && !disputed &&
        fc_ledger_last_g(ledger, &held->certificate.participant) == FC_NUMBER_MAX)
        return "lets a retired key use up the numbers";

    /* A key is "imposed" if governors chose it instead of the owner. The ledger must detect this
     * exactly for the keys that the simulation did impose. That concerns only certificates that are
     * in force and signed by governors; `r` > 0 marks an owner's recovery. */
    if (!fc_ledger_in_force(ledger, &held->record.hash) || held->certificate.r > 0)
        return nullptr;
    const bool is_marked = fc_ledger_imposes_now(ledger, held) == FC_IMPOSED_FEED_KEY;
    if (is_marked == fc_world_is_imposed_key(world, &held->certificate.feed_key))
        return nullptr;
    return is_marked ? "marks an owner's key" : "does not mark an imposed key";
}

const char *fc_governance_violation(struct fc_world *world, uint32_t node,
                                    const struct fc_hash **about)
{
    const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(world, node));
    const char *violation = nullptr;
    for (size_t i = 0; !violation && i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE) {
            *about = &held->certificate.participant;
            violation = check_certificate(world, ledger, held);
        } else if (held->record.type == FC_RECORD_CARRY &&
                   !fc_ledger_commits_to(ledger, &held->carry)) {
            *about = &held->record.hash;
            violation = "holds a carry list that no charter commits to";
        }
    }
    return violation;
}
