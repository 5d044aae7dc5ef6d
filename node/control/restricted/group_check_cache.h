/* Remembers which participants' groups were found up to date, so that a node need not decrypt all
 * of a participant's groups whenever it publishes.
 *
 * A group is up to date if it is encrypted for exactly the current reading keys of those members
 * who may read. That remains true until the owner's feed or the roster changes, so a check records
 * the state of both. The roster (reader_roster.h) says which participants may read now, and with
 * which keys.
 *
 * The group for which a document is about to be encrypted is always checked, whatever is cached. */
#ifndef FC_NODE_CONTROL_RESTRICTED_GROUP_CHECK_CACHE_H
#define FC_NODE_CONTROL_RESTRICTED_GROUP_CHECK_CACHE_H

#include "store/core/replica/replica.h"

/* The state in which a participant's groups were found up to date. */
struct fc_group_check {
    struct fc_hash participant;
    struct fc_hash roster; /* fc_roster_fingerprint at the time */
    fc_version version;    /* of the participant's feed */
};

/* The cache, with at most one check for each participant. A zeroed struct is an empty cache. */
struct fc_group_checks {
    struct fc_group_check *list;
    size_t count;
};

void fc_group_checks_finish(struct fc_group_checks *checks);

/* Returns a check which records that the current version of the participant's feed has no
 * restricted offers. Its `roster` is zero. Caching such a check saves scanning a feed without
 * groups again. */
struct fc_group_check fc_group_check_unrestricted(struct fc_replica *replica,
                                                  const struct fc_hash *participant);

/* Whether exactly this check is cached. `checks` may be NULL. */
bool fc_group_checks_has(const struct fc_group_checks *checks, const struct fc_group_check *check);

/* Caches a check, replacing the participant's earlier one. Does nothing if `checks` is NULL or
 * memory runs out. */
void fc_group_checks_add(struct fc_group_checks *checks, const struct fc_group_check *check);

#endif
