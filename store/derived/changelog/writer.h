/* Changelog writer: brings the activity log up to date with the catalogue, asynchronously and in
 * batches, so that publishing and replication never wait for it. Progress is kept in the store. A
 * store without a log gets one, with all existing entries logged as new. */
#ifndef FC_STORE_DERIVED_CHANGELOG_WRITER_H
#define FC_STORE_DERIVED_CHANGELOG_WRITER_H

#include "store/derived/changelog/activity_log.h"

/* The writer's position, which the caller keeps in memory between batches. Zero it to start. If it
 * is lost, some work is repeated.
 *
 * The writer follows the arrivals, the replica's numbered list of accepted records, and reads each
 * feed that they change. To catch other changes, it sometimes scans all feeds (a review) and all
 * keys in the log (a sweep). */
struct fc_changelog_position {
    /* A feed is read either in full, or incrementally: first its puts, then its deletions. */
    enum {
        FC_CHANGELOG_IDLE,
        FC_CHANGELOG_ALL_ENTRIES,
        FC_CHANGELOG_PUTS,
        FC_CHANGELOG_DELETES
    } phase;
    struct fc_hash participant; /* of the feed being read */
    uint64_t arrival;           /* the arrival that triggered the read, or 0 in a full scan */
    uint32_t generation;        /* the feed's generation when the read began */
    /* `version` is the feed's version when the read began. An incremental read covers the changes
     * after version `since`. */
    fc_version version, since;
    /* Encodes whether the participant was revoked when the read began, and after which version. If
     * this changes, the whole feed is read again. */
    uint64_t standing;
    fc_version entry_version; /* with `key_hash`, the last entry examined */
    struct fc_hash key_hash;
    struct fc_hash reviewed; /* the last participant in the scan of all feeds */
    struct fc_hash swept;    /* the last key hash in the scan of all logged keys */
    /* The participant and key hash of the last entry that was rechecked for missing content. */
    struct fc_hash awaited[2];
    uint64_t received_us; /* when the times of receipt (received.h) were last up to date */
};

/* Processes up to about `entries_max` entries, and sets `*more` if work remains. Needs the write
 * transaction. Returns the store's errors. */
FC_MUST_USE enum fc_err fc_changelog_write_batch(struct fc_replica *replica,
                                                 struct fc_changelog_position *position,
                                                 uint64_t now_us, uint32_t entries_max, bool *more);

#endif
