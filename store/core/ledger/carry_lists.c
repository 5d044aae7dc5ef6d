/* Carry lists. When the governors sign a new charter, they list the hashes of the earlier decisions
 * (certificates, revocations and takedowns) that stay in force. A decision is in force, or
 * "counts", only if every later charter lists it. Retired governors therefore cannot add decisions
 * under their old charter. The list is a separate record, and the charter commits to it by its
 * length and Merkle root.
 *
 * The roll is the ledger's state. A slot is a stored record, whose parsed form is `fact->held`. A
 * party holds one participant's records.
 *
 * The chain is the sequence of accepted charters. A charter's `chain_at` is its position there,
 * counted from 1, or 0 if it is not in the chain. Two charters with the same predecessor are
 * rivals. The chain stops before them, and the roll is `disputed`, until this node chooses one of
 * them with a pin (pins.h). */
#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/util/merkle.h"
#include "store/util/sorted.h"

static bool commits_to(const struct fc_charter *charter, const struct fc_carry *carry)
{
    if (charter->carried_count == 0 || carry->version != charter->version ||
        carry->count != charter->carried_count)
        return false;
    struct fc_hash root = fc_merkle_root(carry->hashes);
    return fc_hash_eq(&root, &charter->carried);
}

/* Links a new charter to its carry list, or a new carry list to the charters that commit to it. */
void fc_ledger_match(struct roll *roll, struct slot *slot)
{
    if (slot->fact->held.record.type == FC_RECORD_CHARTER) {
        for (size_t i = 0; i < roll->carries.count && !slot->carry; i++)
            if (commits_to(&slot->fact->held.charter, &roll->carries.list[i]->fact->held.carry))
                slot->carry = roll->carries.list[i];
    } else if (slot->fact->held.record.type == FC_RECORD_CARRY) {
        for (size_t i = 0; i < roll->charters.count; i++)
            if (commits_to(&roll->charters.list[i]->fact->held.charter, &slot->fact->held.carry))
                roll->charters.list[i]->carry = slot;
    }
}

/* Checks whether a carry list may be added. It has no signature, so anyone can write one: only a
 * charter that commits to it makes it genuine. Returns FC_E_UNKNOWN if no stored charter does, and
 * FC_E_EXCLUDED if pins have ruled out all that do. */
enum fc_err fc_ledger_add_carry(const struct roll *roll, const struct slot *slot)
{
    enum fc_err err = FC_E_UNKNOWN;
    for (size_t i = 0; i < roll->charters.count && err != FC_OK; i++) {
        const struct slot *charter = roll->charters.list[i];
        if (commits_to(&charter->fact->held.charter, &slot->fact->held.carry))
            err = fc_roll_excludes(roll, charter) ? FC_E_EXCLUDED : FC_OK;
    }
    return err;
}

bool fc_ledger_commits_to(const struct fc_ledger *ledger, const struct fc_carry *carry)
{
    const struct slots *charters = &ledger->roll->charters;
    for (size_t i = 0; i < charters->count; i++)
        if (commits_to(&charters->list[i]->fact->held.charter, carry))
            return true;
    return false;
}

bool fc_carry_contains(struct fc_span hashes, const struct fc_hash *hash)
{
    size_t count = hashes.len / 32;
    size_t at = fc_lower_bound(i, count, memcmp(hashes.data + 32 * i, hash->b, 32) < 0);
    return at < count && memcmp(hashes.data + 32 * at, hash->b, 32) == 0;
}

static bool is_carried(const struct slot *carry, const struct fc_hash *record)
{
    return fc_carry_contains(carry->fact->held.carry.hashes, record);
}

/* Whether a record signed under `charter` is in force: that charter must be in the chain, and every
 * later charter must carry the record. */
bool fc_ledger_counts(const struct roll *roll, const struct fc_hash *charter,
                      const struct fc_hash *record)
{
    const struct slot *issued_under = fc_ledger_held_charter(roll, charter);
    if (!issued_under || issued_under->chain_at == 0)
        return false;
    /* `chain_at` counts from 1, so as an index it selects the next charter. */
    for (size_t later = issued_under->chain_at; later < roll->chain.count; later++) {
        const struct slot *carry = roll->chain.list[later]->carry;
        if (!carry || !is_carried(carry, record))
            return false;
    }
    return true;
}

/* Whether the charters that descend from `from` drop the record. They form a tree, because rivals
 * branch. A branch drops the record if any charter on it does not carry it. With `by_all`, every
 * branch must drop the record; otherwise one is enough. For example, if rival A carries the record
 * and rival B does not, the result is true only without `by_all`. Returns false if `from` has no
 * successor. */
static bool is_omitted_after(const struct roll *roll, const struct slot *from,
                             const struct fc_hash *record, bool by_all)
{
    bool has_successor = false;
    for (size_t i = 0; i < roll->charters.count; i++) {
        const struct slot *next = roll->charters.list[i];
        if (!fc_hash_eq(&next->fact->held.charter.previous, &from->fact->held.record.hash))
            continue;
        has_successor = true;
        bool omitted = !next->carry || !is_carried(next->carry, record) ||
                       is_omitted_after(roll, next, record, by_all);
        if (by_all && !omitted)
            return false;
        if (!by_all && omitted)
            return true;
    }
    return has_successor && by_all;
}

/* Whether there is a dispute, and at least one way to resolve it takes the record out of force. */
bool fc_ledger_pin_may_end(const struct roll *roll, const struct fc_hash *record)
{
    return roll->disputed &&
           is_omitted_after(roll, roll->chain.list[roll->chain.count - 1], record, false);
}

/* Whether there is a dispute, and every way to resolve it takes the record out of force. */
bool fc_ledger_every_pin_ends(const struct roll *roll, const struct fc_hash *record)
{
    return roll->disputed &&
           is_omitted_after(roll, roll->chain.list[roll->chain.count - 1], record, true);
}

/* Whether resolving the dispute could end the participant's membership.
 *
 * `g` is the serial number that governors give to each of a participant's certificates. A
 * revocation covers all certificates up to its own `g`. `r` is 0 if governors signed the
 * certificate, and positive if the participant signed it to replace its feed key. */
bool fc_ledger_pin_may_expel(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    const struct roll *roll = ledger->roll;
    const struct party *party = roll->disputed ? fc_ledger_party(roll, participant) : nullptr;
    if (!party || !party->certificate)
        return false;

    /* A pin may bring a revocation into force that was signed under one of the rivals. */
    for (size_t i = 0; i < party->revocations.count; i++) {
        const struct fc_held *held = &party->revocations.list[i]->fact->held;
        const struct slot *issued_under = fc_ledger_held_charter(roll, &held->governed.charter);
        if (issued_under && issued_under->chain_at == 0 &&
            held->revocation.g >= party->certificate->fact->held.certificate.g)
            return true;
    }

    /* Otherwise the participant is safe if every pin keeps a governors' certificate with the
     * current `g`. One with a lower `g` is not enough, because it may be revoked. */
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct slot *slot = party->certificates.list[i];
        const struct fc_held *held = &slot->fact->held;
        if (slot->counts && held->certificate.r == 0 &&
            held->certificate.g == party->certificate->fact->held.certificate.g &&
            !fc_ledger_pin_may_end(roll, &held->record.hash))
            return false;
    }
    return true;
}
