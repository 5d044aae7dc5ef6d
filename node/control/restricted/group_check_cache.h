/* Remembers whose groups were found up to date, so that a publish need not decrypt all of them. A
 * group is up to date if it is encrypted for exactly the current reading keys of those members who
 * may read. That remains true until the owner's feed or the roster (reader_roster.h) changes, so
 * a check records the state of both.
 *
 * A group that a delta encrypts for is always checked, whatever is remembered here. */
#ifndef FC_NODE_CONTROL_RESTRICTED_GROUP_CHECK_CACHE_H
#define FC_NODE_CONTROL_RESTRICTED_GROUP_CHECK_CACHE_H

#include "store/core/replica/replica.h"

/* The state in which a participant's groups were found up to date. */
struct fc_group_check {
    struct fc_hash participant;
    struct fc_hash roster; /* fc_roster_fingerprint at the time */
    fc_version version;    /* of the participant's feed */
};

struct fc_group_checks { /* all zero is empty */
    struct fc_group_check *list;
    size_t count;
};

void fc_group_checks_finish(struct fc_group_checks *checks);

/* The cache also serves feeds without groups, to remember that a scan found no restricted offers in
 * them. Returns such a check, whose `roster` is zero, for the feed's current version. */
struct fc_group_check fc_group_check_unrestricted(struct fc_replica *replica,
                                                  const struct fc_hash *participant);

/* Whether exactly this check is cached. `checks` may be NULL. */
bool fc_group_checks_has(const struct fc_group_checks *checks, const struct fc_group_check *check);

/* Caches a check, replacing the participant's earlier one. Does nothing if `checks` is NULL or
 * memory runs out. */
void fc_group_checks_add(struct fc_group_checks *checks, const struct fc_group_check *check);

#endif
