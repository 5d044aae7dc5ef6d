#include "node/control/rpc/groups/stale_groups.h"

#include <stdlib.h>

#include "node/control/restricted/group_owner.h"
#include "node/control/restricted/reader_roster.h"
#include "node/control/rpc/call.h"
#include "node/state/home/key_problems.h"
#include "node/state/home/key_set.h"
#include "node/state/home/local_members.h"

struct survey {
    const struct fc_group_context *context;
    struct fc_roster roster; /* who may read now */
    struct fc_key_set feed_keys;
    fc_unattended_visitor *visit;
    void *ctx;
};

/* Counts the groups whose readers have changed, or that were encrypted for a reading key that the
 * provider has since replaced. The index's members are the key hashes of the groups' entries. */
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
            if (is_stale || change != FC_ROSTER_SAME)
                (*count)++;
        }
        fc_restricted_group_finish(&group);
    }
    return fc_group_error_is_fatal(err) ? err : FC_OK;
}

/* Reports the provider if its groups are unattended. */
static enum fc_err check_provider(struct survey *survey, const struct fc_hash *participant)
{
    struct fc_participant member;
    struct fc_group_owner owner;
    uint64_t stale_count = 0;
    if (fc_ledger_participant(fc_replica_ledger(survey->context->replica), participant, &member) !=
        FC_OK) {
        return FC_OK;
    }
    const struct fc_certificate *certificate = &member.certificate->certificate;
    const struct fc_keyfile *key = fc_key_set_find(&survey->feed_keys, &certificate->feed_key);
    bool is_sealed = key && key->sealed, can_sign = key && !is_sealed;
    enum fc_err err = fc_group_owner_open(survey->context, participant, &owner);
    bool can_decrypt = owner.has_secret_key && owner.index_err != FC_E_DENIED;

    const bool has_a_key_here = key || can_decrypt;
    const bool can_update = can_sign && can_decrypt;
    if (err == FC_OK && owner.has_index && has_a_key_here && !can_update) {
        err = count_stale(survey, &owner, &stale_count);
        struct fc_unattended_groups groups = {participant, certificate->name,
                                              FC_UNATTENDED_NO_READING_KEY, stale_count};
        if (can_decrypt)
            groups.reason =
                is_sealed ? FC_UNATTENDED_FEED_KEY_SEALED : FC_UNATTENDED_FEED_KEY_ELSEWHERE;
        survey->visit(survey->ctx, &groups);
    }
    fc_group_owner_finish(&owner);
    return err;
}

enum fc_err fc_unattended_groups_each(const struct fc_group_context *context,
                                      fc_unattended_visitor *visit, void *ctx)
{
    struct survey survey = {.context = context,
                            .roster = {.replica = context->replica,
                                       .home = context->home,
                                       .board = context->board,
                                       .now_ms = context->now_ms},
                            .visit = visit,
                            .ctx = ctx};
    const struct fc_ledger *ledger = fc_replica_ledger(context->replica);
    struct fc_local_members members = {};
    enum fc_err err = fc_key_set_load(context->home, FC_KEY_FEED, &survey.feed_keys);
    if (err == FC_OK)
        err = fc_local_members_add(&members, ledger, &survey.feed_keys);
    if (err == FC_OK)
        err = fc_local_members_add_readers(&members, ledger, context->home);
    for (size_t i = 0; i < members.count && err == FC_OK; i++)
        err = check_provider(&survey, &members.list[i].id);
    free(members.list);
    free(survey.feed_keys.list);
    fc_roster_finish(&survey.roster);
    return err;
}

static void put_groups(void *json, const struct fc_unattended_groups *groups)
{
    static const struct {
        const char *code, *text;
    } reasons[] = {
        [FC_UNATTENDED_FEED_KEY_ELSEWHERE] =
            {"feed-key-elsewhere", "its feed key is elsewhere; run fedcat group refresh with it"},
        [FC_UNATTENDED_FEED_KEY_SEALED] =
            {"feed-key-sealed", "its feed key is passphrase-protected; run fedcat group refresh"},
        [FC_UNATTENDED_NO_READING_KEY] =
            {"no-reading-key", "its reading key is not here; run fedcat reading-key import"},
    };
    fc_json_object(json, nullptr);
    fc_json_hash(json, "participant", groups->provider);
    fc_json_span(json, "name", groups->name);
    fc_json_text(json, "reason", reasons[groups->reason].code);
    fc_json_text(json, "message", reasons[groups->reason].text);
    fc_json_uint(json, "out_of_date", groups->stale_count);
    fc_json_end(json);
}

enum fc_err fc_service_stale_groups(struct fc_call *call)
{
    struct fc_json *json = fc_call_json(call);
    const enum fc_err err = fc_call_ready(call);
    fc_json_array(json, "unattended_groups");
    if (err != FC_OK || !call->service->home)
        return err;
    return fc_unattended_groups_each(FC_CALL_GROUP_CONTEXT(call), put_groups, json);
}
