#include "node/control/restricted/group_check_cache.h"

#include <stdio.h>

#include "node/control/restricted/context.h"
#include "store/core/ledger/rules.h"
#include "store/core/rules/section.h"
#include "store/util/list.h"

void fc_group_checks_finish(struct fc_group_checks *checks)
{
    free(checks->list);
    *checks = (struct fc_group_checks){0};
}

struct fc_group_check fc_group_check_unrestricted(struct fc_replica *replica,
                                                  const struct fc_hash *participant)
{
    struct fc_feed feed;
    const bool has_feed = fc_replica_feed_kept(replica, participant, &feed) == FC_OK;
    return (struct fc_group_check){.participant = *participant,
                                   .version = has_feed ? feed.version : 0};
}

/* Returns the index of the participant's check, or `checks->count` if there is none. */
static size_t find_index(const struct fc_group_checks *checks, const struct fc_hash *participant)
{
    size_t index = 0;
    while (index < checks->count && !fc_hash_eq(&checks->list[index].participant, participant))
        index++;
    return index;
}

bool fc_group_checks_has(const struct fc_group_checks *checks, const struct fc_group_check *check)
{
    if (!checks)
        return false;
    size_t index = find_index(checks, &check->participant);
    return index < checks->count && checks->list[index].version == check->version &&
           fc_hash_eq(&checks->list[index].roster, &check->roster);
}

void fc_group_checks_add(struct fc_group_checks *checks, const struct fc_group_check *check)
{
    if (!checks)
        return;
    size_t index = find_index(checks, &check->participant);
    if (index < checks->count)
        checks->list[index] = *check;
    else if (fc_list_room_of(checks->list, checks->count))
        checks->list[checks->count++] = *check;
}

enum fc_err fc_restricted_check_allowed(const struct fc_group_context *context)
{
    const struct fc_hash federation = fc_replica_federation(context->replica);
    const struct fc_hash name = fc_key_hash(fc_span_str(FC_RESTRICTED_SECTION));
    const struct fc_ruling ruling =
        fc_ledger_ruling(fc_replica_ledger(context->replica), &federation, &name);
    if (!ruling.held || ruling.rule.kind != FC_RULE_SECTION)
        return FC_OK;

    struct fc_buf manifest = {0};
    enum fc_err err = fc_manifest_write(fc_span_str(fc_restricted_rule_data(true)), &manifest);
    const struct fc_hash forbidding = fc_piece_hash(fc_buf_span(&manifest));
    fc_buf_finish(&manifest);
    if (err == FC_OK && fc_hash_eq(&ruling.held->takedown.commitment, &forbidding)) {
        snprintf(context->text, context->text_bytes,
                 "the federation's rules forbid restricted offers; governors can change that with "
                 "fedcat rules restricted allow");
        err = FC_E_DENIED;
    }
    return err;
}
