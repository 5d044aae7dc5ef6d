/* The list of movers, and where each stands in the new federation. */
#include "node/cmd/node/move/internal.h"

#include "node/governance/identity.h"
#include "store/util/list.h"

struct fc_mover *fc_mover_add(struct fc_move *move, const struct fc_hash *old_id)
{
    struct fc_participant member;
    for (size_t i = 0; i < move->mover_count; i++)
        if (fc_hash_eq(&move->movers[i].old_id, old_id))
            return &move->movers[i];
    if (!fc_list_room_of(move->movers, move->mover_count))
        return nullptr;

    struct fc_mover *mover = &move->movers[move->mover_count++];
    *mover = (struct fc_mover){.old_id = *old_id, .id = *old_id};
    if (fc_ledger_participant(move->origin.ledger, old_id, &member) == FC_OK) {
        const struct fc_span name = member.certificate->certificate.name;
        (void)snprintf(mover->name, sizeof mover->name, "%.*s", (int)name.len,
                       (const char *)name.data);
    }
    return mover;
}

bool fc_mover_find_key(const struct fc_home *home, const struct fc_key *key,
                       char name[FC_HOME_NAME_BYTES_MAX + 1])
{
    char **names = nullptr;
    size_t count = 0;
    bool is_found = false;
    if (fc_home_keys(home, "feed", &names, &count) != FC_OK)
        return false;
    for (size_t i = 0; i < count && !is_found; i++) {
        const struct fc_key held = fc_identity_key(home, "feed", names[i]);
        is_found = fc_key_eq(&held, key);
        if (is_found)
            (void)snprintf(name, FC_HOME_NAME_BYTES_MAX + 1, "%s", names[i]);
    }
    fc_home_names_free(names, count);
    return is_found;
}

/* The home never has the first feed key, so a key that is found here means that the recovery
 * stands. */
void fc_mover_check_member(const struct fc_home *home, const struct fc_ledger *ledger,
                           struct fc_mover *mover)
{
    struct fc_participant member;
    if (fc_ledger_participant(ledger, &mover->id, &member) != FC_OK)
        return;
    mover->state = FC_MOVER_BLOCKED;
    if (member.revocation)
        mover->problem = "the new federation's governors have revoked it";
    else if (member.unsettled)
        mover->problem = "its admission depends on a disputed charter; see fedcat charter show";
    else if (member.recovery_frozen)
        mover->problem = "two of its recoveries conflict; ask the governors to renew it";
    else if (!fc_mover_find_key(home, &member.certificate->certificate.feed_key, mover->key_name))
        mover->problem =
            "it is a member with a feed key that is not in this home; to take the feed "
            "over, run fedcat repair --recovery KEY";
    else
        mover->state = FC_MOVER_ADMITTED;
}
