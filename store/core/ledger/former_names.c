#include "store/core/ledger/former_names.h"

#include "store/core/ledger/priv.h"
#include "store/core/ledger/traits.h"

bool fc_ledger_next_former_name(const struct fc_ledger *ledger, const struct fc_hash *participant,
                                size_t *cursor, struct fc_span *name)
{
    if (!(fc_ledger_traits(ledger, participant) & FC_TRAIT_RENAMED))
        return false;
    const struct party *party = fc_ledger_party(ledger->roll, participant);
    if (!party || !party->certificate)
        return false;

    const struct fc_span current = party->certificate->fact->held.certificate.name;
    while (*cursor < party->certificates.count) {
        const struct slot *slot = party->certificates.list[party->certificates.count - ++*cursor];
        const struct fc_certificate *certificate = &slot->fact->held.certificate;
        /* A certificate that does not count may be a retired key's, which could give any name. */
        if (slot->counts && fc_party_lined(party, certificate) &&
            !fc_span_eq(certificate->name, current)) {
            *name = certificate->name;
            return true;
        }
    }
    return false;
}
