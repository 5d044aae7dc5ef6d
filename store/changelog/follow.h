/* Keeping the activity log in step with the catalogue: a part at a time, behind it, so that nobody
 * who publishes or takes in waits for it. What it notes in the store says how far it is; a store
 * that has no such log yet gets one, with all that is there as new. */
#ifndef FC_STORE_CHANGELOG_FOLLOW_H
#define FC_STORE_CHANGELOG_FOLLOW_H

#include "store/changelog/log.h"

/* Where it stands in what it is at; all zero: at the beginning. Lost, it does some work again. */
struct fc_activity_place {
    enum { FC_ACTIVITY_IDLE, FC_ACTIVITY_WHOLE, FC_ACTIVITY_PUTS, FC_ACTIVITY_DELETES } at;
    struct fc_hash participant; /* of the feed that is read */
    uint64_t arrival;           /* that made it be read; 0: a review */
    uint32_t generation;        /* of the feed then, */
    fc_version version, since;  /* its head, and up to where it was read before */
    uint64_t standing;
    fc_version entry_version; /* the last entry looked at */
    struct fc_hash key_hash;
    struct fc_hash reviewed;   /* the last feed */
    struct fc_hash swept;      /* the last key */
    struct fc_hash awaited[2]; /* the last entry whose content was not here */
};

/* [w] Looks at up to about `entries_max` entries. *more: there is more to do at once. Store errors.
 */
FC_MUST_USE enum fc_err fc_activity_follow(struct fc_replica *replica,
                                           struct fc_activity_place *place, uint64_t now_us,
                                           uint32_t entries_max, bool *more);

#endif
