#include "store/core/ledger/traits.h"

#include <string.h>

#include "store/core/ledger/priv.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

static unsigned find_traits(const struct party *party)
{
    unsigned traits = 0;
    if (party->revocations.count > 0)
        traits |= FC_TRAIT_REVOCATION;
    if (party->evidence.count > 0)
        traits |= FC_TRAIT_EVIDENCE;
    if (party->has_foreign_keys)
        traits |= FC_TRAIT_FOREIGN_KEYS;
    for (size_t i = 0; i < party->certificates.count; i++) {
        const struct fc_certificate *first = &party->certificates.list[0]->fact->held.certificate;
        const struct fc_certificate *certificate =
            &party->certificates.list[i]->fact->held.certificate;
        if (certificate->incarnation != 1)
            traits |= FC_TRAIT_RECOVERED;
        if (!fc_span_eq(certificate->name, first->name) ||
            !fc_span_eq(certificate->url, first->url))
            traits |= FC_TRAIT_RENAMED;
    }
    return traits;
}

/* Sets `*at` to the participant's place in the list, or to where it would be. */
static bool find_listed(const struct roll *roll, const struct fc_hash *participant, size_t *at)
{
    const struct party_traits *list = roll->traits;
    *at = fc_lower_bound(i, roll->trait_count, fc_hash_cmp(&list[i].id, participant) < 0);
    return *at < roll->trait_count && fc_hash_eq(&list[*at].id, participant);
}

/* Recomputes a participant's traits from its records (`party`). The ledger's state (`roll`) lists
 * only the participants that have, or once had, a trait. */
enum fc_err fc_party_update_traits(struct roll *roll, const struct party *party)
{
    const unsigned traits = find_traits(party);
    size_t at;
    if (!find_listed(roll, &party->id, &at)) {
        if (traits == 0)
            return FC_OK;
        if (!fc_list_room(roll->traits, roll->trait_count, roll->trait_cap))
            return FC_E_NOMEM;
        memmove(roll->traits + at + 1, roll->traits + at,
                (roll->trait_count - at) * sizeof *roll->traits);
        roll->trait_count++;
    }
    roll->traits[at] = (struct party_traits){party->id, traits};
    return FC_OK;
}

unsigned fc_ledger_traits(const struct fc_ledger *ledger, const struct fc_hash *participant)
{
    size_t at;
    return find_listed(ledger->roll, participant, &at) ? ledger->roll->traits[at].traits : 0;
}
