/* From priv.h: the roll is the ledger's state, and a slot is a stored record. The chain is the
 * sequence of accepted charters. A charter's `chain_at` is its version if it is in the chain, and
 * otherwise 0. The roll is `waiting` if the next charter lacks its carry list. */
#include "store/core/ledger/pins.h"

#include "store/core/ledger/priv.h"

bool fc_roll_is_pinned(const struct roll *roll, const struct fc_hash *charter)
{
    for (size_t i = 0; i < roll->pin_count; i++)
        if (fc_hash_eq(&roll->pins[i], charter))
            return true;
    return false;
}

bool fc_ledger_is_pinned(const struct fc_ledger *ledger, const struct fc_hash *charter)
{
    return fc_roll_is_pinned(ledger->roll, charter);
}

static const struct slot *predecessor(const struct roll *roll, const struct slot *charter)
{
    return fc_ledger_held_charter(roll, &charter->fact->held.charter.previous);
}

/* The pinned charter that follows `previous`; NULL if there is none. */
static const struct slot *pinned_successor(const struct roll *roll, const struct fc_hash *previous)
{
    for (size_t i = 0; i < roll->pin_count; i++) {
        const struct slot *pinned = fc_ledger_held_charter(roll, &roll->pins[i]);
        if (fc_hash_eq(&pinned->fact->held.charter.previous, previous))
            return pinned;
    }
    return nullptr;
}

/* Whether a pin chose a rival of this charter, or of one of its ancestors outside the chain. */
bool fc_roll_excludes(const struct roll *roll, const struct slot *charter)
{
    for (; charter && charter->chain_at == 0; charter = predecessor(roll, charter)) {
        const struct slot *chosen = pinned_successor(roll, &charter->fact->held.charter.previous);
        if (chosen && chosen != charter)
            return true;
    }
    return false;
}

uint64_t fc_ledger_settled_version(const struct fc_ledger *ledger)
{
    const struct slots *chain = &ledger->roll->chain;
    /* The first charter needs no pin. */
    size_t settled = chain->count > 0;
    while (settled < chain->count &&
           fc_roll_is_pinned(ledger->roll, &chain->list[settled]->fact->held.record.hash))
        settled++;
    return settled;
}

bool fc_ledger_lacks_pinned_list(const struct fc_ledger *ledger)
{
    const struct roll *roll = ledger->roll;
    return roll->waiting && roll->chain.count > 0 &&
           pinned_successor(roll, &roll->chain.list[roll->chain.count - 1]->fact->held.record.hash);
}

uint32_t fc_ledger_rival_count(const struct fc_ledger *ledger, const struct fc_held *charter,
                               struct fc_hash *rival)
{
    const struct roll *roll = ledger->roll;
    uint32_t count = 0;
    for (size_t i = 0; i < roll->charters.count; i++) {
        const struct fc_held *other = &roll->charters.list[i]->fact->held;
        if (other != charter && fc_hash_eq(&other->charter.previous, &charter->charter.previous)) {
            *rival = other->record.hash;
            count++;
        }
    }

    /* Add the rivals that are known only from evidence. Each dispute names two charters (`records`)
     * and their common predecessor. */
    for (size_t i = 0; i < roll->disputes.count; i++) {
        const struct about *conflict = roll->disputes.list[i]->fact->about;
        for (int k = 0; k < 2 && fc_hash_eq(&conflict->previous, &charter->charter.previous); k++) {
            if (!fc_ledger_slot(roll, &conflict->records[k])) {
                *rival = conflict->records[k];
                count++;
            }
        }
    }
    return count;
}

uint64_t fc_ledger_chain_version(const struct fc_ledger *ledger, const struct fc_hash *charter)
{
    const struct slot *slot = fc_ledger_held_charter(ledger->roll, charter);
    while (slot && slot->chain_at == 0)
        slot = predecessor(ledger->roll, slot);
    return slot ? slot->chain_at : 0;
}

bool fc_ledger_is_in_chain(const struct fc_ledger *ledger, const struct fc_hash *charter)
{
    const struct slot *slot = fc_ledger_held_charter(ledger->roll, charter);
    return slot && slot->chain_at > 0;
}
