/* The chain of charters. */
#include "store/core/ledger/priv.h"

static bool follows(const struct slot *slot, const struct slot *last)
{
    const struct fc_charter *charter = &slot->fact->held.charter;
    return last ? fc_hash_eq(&charter->previous, &last->fact->held.record.hash)
                : charter->version == 1;
}

enum fc_err fc_ledger_add_charter(const struct roll *roll, const struct slot *slot,
                                  struct fc_ledger_change *change)
{
    const struct fc_charter *charter = &slot->fact->held.charter;
    enum fc_err err = fc_ledger_charter_signed(roll, &slot->fact->held.record, charter);
    const struct slot *rival = NULL;
    if (err != FC_OK || charter->version == 1)
        return err;
    const struct slot *before = fc_ledger_held_charter(roll, &charter->previous);
    if (fc_roll_excludes(roll, before))
        return FC_E_EXCLUDED;
    if (roll->disputed && before->chain_at == 0 &&
        roll->charters.count - roll->chain.count >= LEDGER_DISPUTED_MAX)
        return FC_E_DISPUTED;
    size_t rivals = 0;
    /* The lowest of them: so that all see the same pair in the end, whichever came when. */
    for (size_t i = 0; i < roll->charters.count; i++) {
        const struct slot *other = roll->charters.list[i];
        if (!follows(other, before))
            continue;
        rivals++;
        if (!rival ||
            fc_hash_cmp(&other->fact->held.record.hash, &rival->fact->held.record.hash) < 0)
            rival = other;
    }
    if (rivals >= LEDGER_RIVALS_MAX)
        return FC_E_AGAIN;
    return rival ? fc_roll_evidence(roll, rival->fact->held.record.bytes,
                                    slot->fact->held.record.bytes, &change->evidence)
                 : FC_OK;
}

bool fc_ledger_rivals(const struct roll *roll, const struct fc_hash *a, const struct fc_hash *b)
{
    const struct slot *x = fc_ledger_held_charter(roll, a), *y = fc_ledger_held_charter(roll, b);
    return x && y && x != y && x->fact->held.charter.version > 1 &&
           fc_hash_eq(&x->fact->held.charter.previous, &y->fact->held.charter.previous);
}

/* Two charters that follow `last` exist, though perhaps only one of them is held. */
static bool in_dispute(const struct roll *roll, const struct slot *last)
{
    for (size_t i = 0; last && i < roll->disputes.count; i++)
        if (fc_hash_eq(&roll->disputes.list[i]->fact->about->previous,
                       &last->fact->held.record.hash))
            return true;
    return false;
}

/* The one successor of `last` (NULL: version 1); NULL where there is none, or rivals unsettled. */
static struct slot *successor(struct roll *roll, const struct slot *last)
{
    struct slot *found = NULL, *chosen = NULL;
    size_t count = 0, pins = 0;
    for (size_t i = 0; i < roll->charters.count; i++) {
        struct slot *slot = roll->charters.list[i];
        if (!follows(slot, last))
            continue;
        found = slot;
        count++;
        if (fc_roll_is_pinned(roll, &slot->fact->held.record.hash)) {
            chosen = slot;
            pins++;
        }
    }
    if (count > 1 || in_dispute(roll, last)) {
        roll->disputed = pins != 1;
        found = pins == 1 ? chosen : NULL;
    }
    if (found && found->fact->held.charter.carried_count > 0 && !found->carry) {
        roll->waiting = true;
        return NULL;
    }
    return found;
}

enum fc_err fc_ledger_rechain(struct roll *roll)
{
    struct slot *last = NULL;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < roll->chain.count; i++)
        roll->chain.list[i]->chain_at = 0;
    roll->chain.count = 0;
    roll->disputed = roll->waiting = false;
    while (err == FC_OK && (last = successor(roll, last))) {
        err = fc_slots_add(&roll->chain, last);
        last->chain_at = roll->chain.count;
    }
    return err;
}

const struct fc_held *fc_ledger_charter(const struct fc_ledger *ledger, bool *disputed)
{
    const struct roll *roll = ledger->roll;
    if (disputed)
        *disputed = roll->disputed;
    size_t count = roll->chain.count;
    return count > 0 ? &roll->chain.list[count - 1]->fact->held : NULL;
}

const struct fc_held *fc_ledger_charter_version(const struct fc_ledger *ledger, uint64_t version)
{
    const struct roll *roll = ledger->roll;
    return version > 0 && version <= roll->chain.count ? &roll->chain.list[version - 1]->fact->held
                                                       : NULL;
}

const struct fc_held *fc_ledger_carry(const struct fc_ledger *ledger, uint64_t version)
{
    const struct roll *roll = ledger->roll;
    bool known = version > 0 && version <= roll->chain.count;
    const struct slot *carry = known ? roll->chain.list[version - 1]->carry : NULL;
    return carry ? &carry->fact->held : NULL;
}
