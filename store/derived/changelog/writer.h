/* Changelog writer: brings the activity log up to date with the catalogue, asynchronously and in
 * batches, so that publishing and replication never wait for it. Progress is kept in the store. A
 * store without a log gets one, with all existing entries logged as new. */
#ifndef FC_STORE_DERIVED_CHANGELOG_WRITER_H
#define FC_STORE_DERIVED_CHANGELOG_WRITER_H

#include "store/derived/changelog/log.h"

/* Position in the current scan; all zero: at the start. If it is lost, some work is repeated. */
struct fc_activity_place {
    enum { FC_ACTIVITY_IDLE, FC_ACTIVITY_WHOLE, FC_ACTIVITY_PUTS, FC_ACTIVITY_DELETES } at;
    struct fc_hash participant; /* of the feed being read */
    uint64_t arrival;           /* that triggered the read; 0: a full scan */
    uint32_t generation;        /* the feed's state at that time, */
    fc_version version, since;  /* its head, and the version read previously */
    uint64_t standing;
    fc_version entry_version; /* the last entry examined */
    struct fc_hash key_hash;
    struct fc_hash reviewed;   /* the last feed */
    struct fc_hash swept;      /* the last key */
    struct fc_hash awaited[2]; /* the last entry whose content was missing */
    uint64_t received_us;      /* when all decisions last had their times of receipt */
};

/* Processes up to about `entries_max` entries, and sets `*more` if work remains. Needs the write
 * transaction. Returns the store's errors. */
FC_MUST_USE enum fc_err fc_activity_follow(struct fc_replica *replica,
                                           struct fc_activity_place *place, uint64_t now_us,
                                           uint32_t entries_max, bool *more);

#endif
