#include "node/state/home/feed_owners.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/recent.h"
#include "store/util/list.h"

bool fc_feed_owners_ledger_changed(const struct fc_ledger *ledger, struct fc_ledger_id *seen)
{
    const struct fc_ledger_id before = *seen;
    *seen = fc_ledger_id(ledger);
    return memcmp(&before, seen, sizeof before) != 0;
}

void fc_feed_owners_finish(struct fc_feed_owners *owners)
{
    fc_hash_table_finish(&owners->table);
    free(owners->ids);
    *owners = (struct fc_feed_owners){0};
}

static uint32_t hash_of_key(const struct fc_participant *member)
{
    return fc_get_be32(member->certificate->certificate.feed_key.b);
}

static enum fc_err add_owner(struct fc_feed_owners *owners, const struct fc_participant *member)
{
    const uint32_t count = owners->table.count;
    if (!fc_list_room(owners->ids, count, owners->id_cap) ||
        fc_hash_table_reserve(&owners->table, 1) != FC_OK)
        return FC_E_NOMEM;
    owners->ids[count] = member->id;
    fc_hash_table_add(&owners->table, hash_of_key(member), count);
    return FC_OK;
}

static enum fc_err rebuild_index(struct fc_feed_owners *owners, const struct fc_ledger *ledger)
{
    const uint32_t count = (uint32_t)fc_ledger_participant_count(ledger);
    fc_hash_table_clear(&owners->table);
    enum fc_err err = fc_hash_table_reserve(&owners->table, count);
    for (uint32_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        err = add_owner(owners, &member);
    }
    return err;
}

/* Adds the feed keys of the participants that have changed since the last call, and advances
 * `owners->seen`. Replaced keys stay in the table, which is harmless because a lookup checks each
 * candidate against the ledger. */
static enum fc_err update_index(struct fc_feed_owners *owners, const struct fc_ledger *ledger)
{
    struct fc_ledger_updates updates;
    enum fc_err err = FC_OK;
    /* Start afresh if the ledger cannot list the participants that have changed. */
    if (!fc_ledger_updates_since(ledger, &owners->seen, &updates))
        return rebuild_index(owners, ledger);

    for (size_t i = 0; i < updates.count && err == FC_OK; i++) {
        struct fc_participant member;
        if (fc_ledger_participant(ledger, &updates.list[i].participant, &member) != FC_OK)
            continue;
        /* If another participant already has a key with this hash, rebuild the index. That keeps
         * the owners of a shared key in order of id. */
        struct fc_hash_probe probe = fc_hash_table_probe(&owners->table, hash_of_key(&member));
        if (!fc_hash_probe_next(&probe))
            err = add_owner(owners, &member);
        else if (!fc_hash_eq(&owners->ids[probe.value], &member.id))
            return rebuild_index(owners, ledger);
    }
    return err;
}

enum fc_err fc_feed_owners_find(struct fc_feed_owners *owners, const struct fc_ledger *ledger,
                                const struct fc_key *key, size_t skip, struct fc_participant *out)
{
    if (update_index(owners, ledger) != FC_OK) {
        fc_feed_owners_finish(owners);
        return FC_E_NOMEM;
    }

    struct fc_hash_probe probe = fc_hash_table_probe(&owners->table, fc_get_be32(key->b));
    while (fc_hash_probe_next(&probe)) {
        if (fc_ledger_participant(ledger, &owners->ids[probe.value], out) != FC_OK)
            continue;
        if (out->revocation || !fc_key_eq(&out->certificate->certificate.feed_key, key))
            continue;
        if (skip == 0)
            return FC_OK;
        skip--;
    }
    return FC_E_MISSING;
}
