#include "node/control/restricted/checks.h"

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

/* The participant's place in the list; its length if there is none. */
static size_t find(const struct fc_group_checks *checks, const struct fc_hash *participant)
{
    size_t at = 0;
    while (at < checks->count && !fc_hash_eq(&checks->list[at].participant, participant))
        at++;
    return at;
}

bool fc_group_checks_has(const struct fc_group_checks *checks, const struct fc_group_check *check)
{
    if (!checks)
        return false;
    size_t at = find(checks, &check->participant);
    return at < checks->count && checks->list[at].version == check->version &&
           fc_hash_eq(&checks->list[at].roster, &check->roster);
}

void fc_group_checks_add(struct fc_group_checks *checks, const struct fc_group_check *check)
{
    if (!checks)
        return;
    size_t at = find(checks, &check->participant);
    if (at < checks->count)
        checks->list[at] = *check;
    else if (fc_list_room_of(checks->list, checks->count))
        checks->list[checks->count++] = *check;
}
