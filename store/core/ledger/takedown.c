/* Takedowns of a participant's contents: there may be many, and every entry is asked about. */
#include "store/core/ledger/priv.h"
#include "store/util/sorted.h"

static int compare(const struct fc_takedown *takedown, const struct fc_hash *key,
                   const struct fc_hash *commitment)
{
    int order = fc_hash_cmp(&takedown->key, key);
    return order ? order : fc_hash_cmp(&takedown->commitment, commitment);
}

/* The first that is not below. */
static size_t place(const struct party *party, const struct fc_hash *key,
                    const struct fc_hash *commitment)
{
    return fc_lower_bound(i, party->takedowns.count,
                          compare(&party->takedowns.list[i]->fact->held.takedown, key, commitment) <
                              0);
}

size_t fc_party_takedown_place(const struct party *party, const struct slot *slot)
{
    return place(party, &slot->fact->held.takedown.key, &slot->fact->held.takedown.commitment);
}

struct slot *const *fc_party_takedowns_of(const struct party *party, const struct fc_hash *key_hash,
                                          size_t *count)
{
    static const struct fc_hash lowest;
    *count = 0;
    if (!party || party->takedowns.count == 0)
        return NULL;
    const size_t first = place(party, key_hash, &lowest);
    while (first + *count < party->takedowns.count &&
           fc_hash_eq(&party->takedowns.list[first + *count]->fact->held.takedown.key, key_hash))
        ++*count;
    return party->takedowns.list + first;
}

const struct fc_held *fc_ledger_takedown(const struct fc_ledger *ledger,
                                         const struct fc_hash *participant,
                                         const struct fc_hash *key_hash,
                                         const struct fc_hash *commitment)
{
    const struct roll *roll = ledger->roll;
    const struct party *party = fc_ledger_party(roll, participant);
    const struct slot *best = NULL;
    for (size_t i = party ? place(party, key_hash, commitment) : 0;
         party && i < party->takedowns.count; i++) {
        const struct slot *slot = party->takedowns.list[i];
        if (compare(&slot->fact->held.takedown, key_hash, commitment) != 0)
            break;
        if (fc_ledger_every_pin_ends(roll, &slot->fact->held.record.hash))
            continue;
        if (slot->counts && (!best || fc_hash_cmp(&slot->fact->held.record.hash,
                                                  &best->fact->held.record.hash) < 0))
            best = slot;
    }
    return best ? &best->fact->held : NULL;
}
