#include "node/control/restricted/group_check_cache.h"

#include "store/util/list.h"

void fc_group_checks_finish(struct fc_group_checks *checks)
{
    free(checks->list);
    *checks = (struct fc_group_checks){};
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
