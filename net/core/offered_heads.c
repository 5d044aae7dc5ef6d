#include "net/core/offered_heads.h"

#include "net/exchange/forks.h"
#include "net/session/pending.h"

/* Only a head of the current incarnation counts, because the others were signed with other keys. */
static bool is_later_than_stored(const struct fc_core *core, const struct fc_pending *offered)
{
    struct fc_replica *replica = core->config.replica;
    struct fc_participant owner;
    struct fc_feed stored;
    if (fc_ledger_participant(fc_replica_ledger(replica), &offered->participant, &owner) != FC_OK ||
        fc_version_incarnation(offered->version) != owner.certificate->certificate.incarnation)
        return false;
    return fc_replica_feed_kept(replica, &offered->participant, &stored) != FC_OK ||
           stored.version < offered->version;
}

enum fc_err fc_offered_heads_check(const struct fc_core *core, const struct fc_hash *participant)
{
    if (fc_forks_version(core, participant) != 0)
        return FC_E_CONTESTED;
    for (uint32_t i = 0; i < core->session_count; i++) {
        const struct fc_session *session = core->sessions[i];
        for (uint32_t j = 0; j < session->pending_count; j++) {
            const struct fc_pending *pending = &session->pending[j];
            /* Only these two kinds have had their signature verified. */
            const bool is_verified = pending->wait == FC_WAIT_LOAD || pending->wait == FC_WAIT_TIME;
            if (is_verified && fc_hash_eq(&pending->participant, participant) &&
                is_later_than_stored(core, pending))
                return pending->wait == FC_WAIT_TIME ? FC_E_FUTURE : FC_E_AGAIN;
        }
    }
    return FC_OK;
}
