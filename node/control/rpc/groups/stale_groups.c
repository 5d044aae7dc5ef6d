#include "node/control/rpc/groups/stale_groups.h"

#include <stdlib.h>

#include "node/control/restricted/eligible_readers.h"
#include "node/control/restricted/owner.h"
#include "node/control/rpc/call.h"
#include "node/state/home/key_problems.h"

struct survey {
    struct fc_call *call;
    struct fc_roster roster;
    struct fc_buf providers; /* of struct fc_hash */
    struct fc_key_set feed_keys;
    struct fc_buf items;
    uint32_t count;
};

static enum fc_err add_provider(void *ctx, const struct fc_hash *participant,
                                const struct fc_entry *entry)
{
    (void)entry;
    fc_buf_append(ctx, participant, sizeof *participant);
    return fc_buf_check(ctx);
}

static enum fc_err count_stale(struct survey *survey, struct fc_group_owner *owner, uint64_t *count)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < owner->index.member_count && !fc_group_error_is_fatal(err); i++) {
        struct fc_restricted_group group;
        enum fc_roster_change change = FC_ROSTER_SAME;
        bool is_stale;
        err = fc_group_owner_load(owner, &owner->index.members[i].participant, &group, &is_stale);
        if (err == FC_OK) {
            err = fc_roster_update(&survey->roster, &owner->participant, &group, &change);
            *count += is_stale || change != FC_ROSTER_SAME;
        }
        fc_restricted_group_finish(&group);
    }
    return fc_group_error_is_fatal(err) ? err : FC_OK;
}

static enum fc_err examine(struct survey *survey, const struct fc_hash *participant)
{
    struct fc_participant member;
    struct fc_group_owner owner;
    uint64_t stale_count = 0;
    if (fc_ledger_participant(fc_replica_ledger(survey->call->replica), participant, &member) !=
        FC_OK) {
        return FC_OK;
    }
    const struct fc_certificate *certificate = &member.certificate->certificate;
    const struct fc_keyfile *key = fc_key_set_find(&survey->feed_keys, &certificate->feed_key);
    bool is_sealed = key && key->sealed, signs = key && !is_sealed;
    enum fc_err err = fc_group_owner_open(FC_CALL_GROUP_CONTEXT(survey->call), participant, &owner);
    bool opens = owner.has_key && owner.locked != FC_E_DENIED;
    if (err == FC_OK && (signs ? !opens : is_sealed || opens)) {
        err = count_stale(survey, &owner, &stale_count);
        fc_pack_array(&survey->items, 4);
        fc_message_put_hash(&survey->items, participant);
        fc_pack_str(&survey->items, certificate->name);
        fc_pack_uint(&survey->items, !opens      ? FC_UNATTENDED_NO_READING_KEY
                                     : is_sealed ? FC_UNATTENDED_FEED_KEY_SEALED
                                                 : FC_UNATTENDED_FEED_KEY_ELSEWHERE);
        fc_pack_uint(&survey->items, stale_count);
        survey->count++;
    }
    fc_group_owner_finish(&owner);
    return err;
}

enum fc_err fc_service_stale_groups(struct fc_call *call)
{
    struct survey survey = {
        .call = call,
        .roster = {.replica = call->replica, .home = call->service->home, .now_ms = call->now_ms}};
    enum fc_err err = fc_call_ready(call);
    if (err == FC_OK && call->service->home)
        err = fc_group_indexes(call->replica, add_provider, &survey.providers);
    if (err == FC_OK && survey.providers.len > 0)
        err = fc_key_set_load(call->service->home, FC_KEY_FEED, &survey.feed_keys);
    for (size_t at = 0; at < survey.providers.len && err == FC_OK; at += sizeof(struct fc_hash))
        err = examine(&survey, (const void *)(survey.providers.data + at));
    fc_pack_array(&call->body, survey.count);
    fc_buf_append(&call->body, survey.items.data, survey.items.len);
    err = err == FC_OK ? fc_buf_check(&survey.items) : err;
    fc_buf_finish(&survey.providers);
    free(survey.feed_keys.list);
    fc_buf_finish(&survey.items);
    fc_roster_finish(&survey.roster);
    return err;
}
