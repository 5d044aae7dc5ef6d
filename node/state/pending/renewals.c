#include "node/state/pending/renewals.h"

#include <stdlib.h>

#include "node/state/home/certificate_expiry.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"
#include "node/state/home/marks.h"

bool fc_renewal_is_due(const struct fc_participant *member, uint64_t now_ms)
{
    return !member->revocation &&
           fc_expiry_soon(member->certificate->certificate.not_after_ms, now_ms);
}

uint64_t fc_renewal_due_ms(const struct fc_certificate *certificate)
{
    const uint64_t period_ms = FC_EXPIRY_SOON_DAYS * 86400ULL * 1000;
    /* A certificate whose whole life is shorter than the warning period is due from its start. */
    const bool was_short = certificate->not_after_ms < certificate->not_before_ms + period_ms;
    return was_short ? certificate->not_before_ms : certificate->not_after_ms - period_ms;
}

bool fc_renewals_have_governor(const struct fc_home *home, const struct fc_ledger *ledger)
{
    const struct fc_held *charter = fc_ledger_charter(ledger, nullptr);
    struct fc_key_set keys = {};
    bool found = false;
    if (charter && fc_key_set_load(home, FC_KEY_GOVERNOR, &keys) != FC_OK)
        keys.count = 0;
    for (uint32_t i = 0; charter && i < charter->charter.governor_count && !found; i++) {
        const struct fc_key *key = &charter->charter.governors[i].key;
        found = fc_key_set_find(&keys, key) ||
                fc_mark_find(home, FC_MARK_EXPORTED, key->b) == FC_OK ||
                fc_mark_find(home, FC_MARK_GOVERNS, key->b) == FC_OK;
    }
    free(keys.list);
    return found;
}

bool fc_renewals_are_configured(const struct fc_config *config)
{
    return config->governance.forward_to_count > 0 || config->http.sign_in.review;
}
